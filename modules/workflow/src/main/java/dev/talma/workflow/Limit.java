package dev.talma.workflow;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.jdbc.Instances;
import dev.talma.plumbing.OutputGuard;
import dev.talma.workflow.internal.limit.LimitActor;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.LimitCommand;
import dev.talma.workflow.internal.model.LimitRules;
import dev.talma.workflow.internal.model.LimitUse;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// Bounds how many steps or workflows run at once, and how many begin in a time, in the whole
/// cluster. Register [#actors()] in `withTypes`, and pass the limit to [StepOptions#withLimit] or
/// [WorkflowType#withLimit].
///
/// The bounds of the limit in `withTypes` count. If a step or a workflow has the same limit with a
/// lower or a further bound, the workflow is stuck.
///
/// *Ordering*: a higher priority goes first. Within one priority, the keys take turns, and each key
/// keeps its order. Waiting workflows are in the store, and not in memory.
///
/// *Failure*: a crash, a cancellation or an abandoned workflow leaks no permit.
///
/// *Threading*: immutable.
public final class Limit {
  private final ActorType<LimitCommand> actors;
  private final LimitRules rules;
  private final String key;
  private final int priority;

  /// The status of a limit.
  ///
  /// @param running the number of permits in use
  /// @param waiting the length of the backlog. A cancelled workflow counts until its turn
  /// @param bounds the current bounds, for people
  public record Status(int running, long waiting, String bounds) {}

  private Limit(ActorType<LimitCommand> actors, LimitRules rules, String key, int priority) {
    this.actors = actors;
    this.rules = rules;
    this.key = key;
    this.priority = priority;
  }

  /// {@return a limit without bounds}
  ///
  /// @param name the name, as for an [ActorType]; no other type has the same name
  /// @throws IllegalArgumentException if the name is not legal
  public static Limit of(String name) {
    return new Limit(LimitActor.type(name, LimitRules.NONE), LimitRules.NONE, "", 0);
  }

  private Limit with(LimitRules changed) {
    return new Limit(LimitActor.type(name(), changed), changed, key, priority);
  }

  /// {@return a copy that limits how many steps or workflows run at once in the cluster} By
  /// default, that number is unlimited. A second call replaces the first.
  ///
  /// @param count the greatest number; 0 lets nothing begin
  public Limit withMaxRunning(int count) {
    return with(
        new LimitRules(
            Optional.of(count), rules.runningPerKey(), rules.rate(), rules.ratePerKey()));
  }

  /// {@return a copy that limits how many steps or workflows with the same [#key] run at once} By
  /// default, that number is unlimited. A second call replaces the first.
  ///
  /// @param count the greatest number; 0 lets nothing begin
  public Limit withMaxRunningPerKey(int count) {
    return with(
        new LimitRules(rules.running(), Optional.of(count), rules.rate(), rules.ratePerKey()));
  }

  /// {@return a copy that limits how many steps or workflows begin within a time, as a rate limit}
  /// By default, that number is unlimited. A second call replaces the first.
  ///
  /// @param count the greatest number; positive
  /// @param time the length of the sliding window
  public Limit withRate(int count, Duration time) {
    return with(
        new LimitRules(
            rules.running(),
            rules.runningPerKey(),
            Optional.of(new LimitRules.Rate(count, time)),
            rules.ratePerKey()));
  }

  /// {@return a copy that limits how many steps or workflows with the same [#key] begin within a
  /// time} By default, that number is unlimited. A second call replaces the first.
  ///
  /// @param count the greatest number; positive
  /// @param time the length of the sliding window
  public Limit withRatePerKey(int count, Duration time) {
    return with(
        new LimitRules(
            rules.running(),
            rules.runningPerKey(),
            rules.rate(),
            Optional.of(new LimitRules.Rate(count, time))));
  }

  /// {@return the same limit, for the work of one key} Work without a key has the empty key.
  ///
  /// @param value any string, such as the id of a tenant
  public Limit key(String value) {
    return new Limit(actors, rules, Objects.requireNonNull(value, "the key"), priority);
  }

  /// {@return the same limit, for work with a priority}
  ///
  /// @param value a higher number goes first; the default is 0
  public Limit priority(int value) {
    return new Limit(actors, rules, key, value);
  }

  /// {@return the name of the limit}
  public String name() {
    return actors.name();
  }

  /// {@return the type of the actor that grants the permits} Pass the result to `withTypes` to
  /// register this limit with its current settings.
  public ActorType<?> actors() {
    return actors;
  }

  /// Gives a running system the bounds of this object, as in
  /// `PAYMENTS.withMaxRunning(20).applyTo(system)`. They hold until the next change, or until a
  /// deploy declares other bounds than before. Running work continues.
  ///
  /// @param system the system, or a node of a cluster
  /// @throws IllegalStateException if the system has no limit with this name
  public void applyTo(ActorSystem system) {
    var change = new LimitCommand.ChangeLimit(rules);
    var limit = new ActorId(name(), LimitActor.NAME);
    Command.Answer _ =
        OutputGuard.current().once(system, limit, "", change, () -> ask(system, change));
  }

  /// {@return the status of the limit}
  ///
  /// @param system the system, or a node of a cluster
  /// @throws IllegalStateException if the system has no limit with this name
  public Status status(ActorSystem system) {
    return ask(system, new LimitCommand.ShowLimit());
  }

  private <T> T ask(ActorSystem system, Request<LimitCommand, T> request) {
    return Instances.askThroughTakeover(system, () -> LimitActor.of(system, name()).ask(request));
  }

  /// {@return the name and the bounds}
  @Override
  public String toString() {
    return "Limit " + name() + ": " + rules;
  }

  LimitUse use() {
    return new LimitUse(name(), rules, key, priority);
  }
}
