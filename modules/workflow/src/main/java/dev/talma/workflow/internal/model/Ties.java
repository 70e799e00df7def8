package dev.talma.workflow.internal.model;

import dev.talma.durable.ActorId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// What a workflow knows of the workflows and actors that have started it. It outlasts restarts.
///
/// @param parents the first workflows whose child this one is, by their ids
/// @param holders the workflows that keep this one from its deletion, by their ids. They have not
///   stored its result, or need its name to reach its fork
/// @param told the starters that have heard of an end
public record Ties(
    Map<String, String> parents, Map<String, String> holders, List<Recipient.Starter> told) {

  public static final Ties NONE = new Ties(Map.of(), Map.of(), List.of());

  private static final int MOST_PARENTS = 10;

  public Ties {
    parents = Map.copyOf(parents);

    holders = Map.copyOf(holders);
    told = List.copyOf(told);
  }

  public Ties startedBy(Command.Caller caller) {
    Map<String, String> more = new HashMap<>(parents);
    if (caller.isParent() && more.size() < MOST_PARENTS) {
      more.put(caller.id(), caller.workflow());
    }
    Map<String, String> moreHolders = new HashMap<>(holders);
    moreHolders.put(caller.id(), caller.workflow());
    return new Ties(more, moreHolders, told);
  }

  /// {@return these ties, without some holders}
  ///
  /// @param letsGo takes the id and the name of a holder
  public Ties releasedBy(BiPredicate<String, String> letsGo) {
    Map<String, String> left = new HashMap<>(holders);
    left.entrySet().removeIf(it -> letsGo.test(it.getKey(), it.getValue()));
    return new Ties(parents, left, told);
  }

  public Ties withHolders(Map<String, String> value) {
    return new Ties(parents, value, told);
  }

  public Ties heldByParents() {
    Map<String, String> more = new HashMap<>(holders);
    more.putAll(parents);

    return withHolders(more);
  }

  /// Whether an actor was sent an outcome, in whatever message.
  public boolean hasTold(ActorId actor) {
    return told.stream().anyMatch(it -> it.actor().equals(actor));
  }

  public Ties withoutTold() {
    return new Ties(parents, holders, List.of());
  }

  /// {@return these ties, with the starters among some recipients}
  public Ties havingTold(List<Recipient> recipients) {
    Stream<Recipient.Starter> starters =
        recipients.stream()
            .filter(Recipient.Starter.class::isInstance)
            .map(Recipient.Starter.class::cast);
    return new Ties(parents, holders, Stream.concat(told.stream(), starters).distinct().toList());
  }
}
