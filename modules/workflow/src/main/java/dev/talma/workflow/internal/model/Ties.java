package dev.talma.workflow.internal.model;

import dev.talma.durable.ActorId;
import dev.talma.plumbing.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// What a workflow knows of the workflows and actors that have started it. It outlasts restarts.
///
/// @param parents the first workflows whose child this one is, by their ids
/// @param holders the workflows that keep this one from its deletion, by their ids. They have not
///   stored its result, or need its name to reach its fork
/// @param told the starters that have heard of an end
/// @param lives the lives of the actors that have started it, by [Life#actor()]
public record Ties(
    Map<String, String> parents,
    Map<String, String> holders,
    List<Recipient.Starter> told,
    Map<String, Life> lives) {

  public static final Ties NONE = new Ties(Map.of(), Map.of(), List.of(), Map.of());

  private static final int MOST_PARENTS = 10;

  /// Limits the lives of actors that want no outcome.
  private static final int MAX_LIVES = 100;

  public Ties {
    parents = Map.copyOf(parents);

    holders = Map.copyOf(holders);
    told = List.copyOf(told);
    lives = Map.copyOf(lives);
  }

  /// {@return these ties, after an accepted start by a durable actor}
  public Ties startedBy(Life life, boolean wantsOutcome) {
    Life known = lives.get(life.actor());
    if (known == null ? !wantsOutcome && lives.size() >= MAX_LIVES : !known.id().isEmpty()) {
      return this;
    }
    Map<String, Life> more = new HashMap<>(lives);
    more.put(life.actor(), life);
    return new Ties(parents, holders, told, more);
  }

  /// {@return the life in which an actor has started the workflow; empty if that is not known}
  public Optional<Life> lifeOf(ActorId actor) {
    return Optional.ofNullable(lives.get(Life.hashOf(actor)));
  }

  /// Whether the workflow was started by the same name in another life.
  public boolean hasOtherLife(Life life) {
    return lives.getOrDefault(life.actor(), life).differsFrom(life);
  }

  /// {@return the ties of a workflow that starts over}
  public Ties onlyLives() {
    return new Ties(Map.of(), Map.of(), List.of(), lives);
  }

  public Ties startedBy(Command.Caller caller) {
    Map<String, String> more = new HashMap<>(parents);
    if (caller.isParent() && more.size() < MOST_PARENTS) {
      more.put(caller.id(), caller.workflow());
    }
    Map<String, String> moreHolders = new HashMap<>(holders);
    moreHolders.put(caller.id(), caller.workflow());
    return new Ties(more, moreHolders, told, lives);
  }

  /// {@return these ties, without some holders}
  ///
  /// @param letsGo takes the id and the name of a holder
  public Ties releasedBy(BiPredicate<String, String> letsGo) {
    Map<String, String> left = new HashMap<>(holders);
    left.entrySet().removeIf(it -> letsGo.test(it.getKey(), it.getValue()));
    return new Ties(parents, left, told, lives);
  }

  public Ties withHolders(Map<String, String> value) {
    return new Ties(parents, value, told, lives);
  }

  public Ties heldByParents() {
    Map<String, String> more = new HashMap<>(holders);
    more.putAll(parents);

    return withHolders(more);
  }

  public Ties withoutTold() {
    return new Ties(parents, holders, List.of(), lives);
  }

  /// {@return these ties, with the starters among some recipients}
  public Ties havingTold(List<Recipient> recipients) {
    Stream<Recipient.Starter> starters =
        recipients.stream()
            .filter(Recipient.Starter.class::isInstance)
            .map(Recipient.Starter.class::cast);
    return new Ties(
        parents, holders, Stream.concat(told.stream(), starters).distinct().toList(), lives);
  }
}
