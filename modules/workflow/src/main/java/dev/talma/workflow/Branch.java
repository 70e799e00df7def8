package dev.talma.workflow;

import dev.talma.Actor;
import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.Frontier.Finishing;
import dev.talma.workflow.Frontier.Next;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/// An open parallel step, as its keeper knows it.
///
/// *Threading*: the keeper.
final class Branch {
  private static final String PREFIX = "step ";

  final int number;
  final String label;
  Pending pending;
  Next next;

  /// Why no attempt is made now; empty if one runs or is due.
  Optional<WorkflowStatus> pause;

  Optional<Finishing> finishing;

  /// The limit for which the step is queued.
  Optional<Permit.Wanted> wanted;

  boolean isCancelled;
  volatile @Nullable Child child;

  /// What the state has on a parallel step that has waited. The journal has the other ones.
  record Stored(
      Pending pending,
      Next next,
      Optional<WorkflowStatus> pause,
      Optional<Finishing> finishing,
      Optional<Permit.Wanted> wanted) {}

  /// The code of a parallel step, from an execution of the function.
  ///
  /// @param logContext the MDC of the function
  /// @param attempts makes an attempt, and returns the outcome of the step or ends the run
  record Code(Map<String, String> logContext, Function<Flow, Encoded> attempts) {
    /// {@return the actor of one attempt}
    Actor<Run.Signal> runner(Link.Start start, Run run, String label, boolean isPastPivot) {
      return (mailbox, ctx) ->
          Runner.perform(
              start,
              new Link(start, run, mailbox, ctx),
              ctx,
              (link, instruments) -> {
                logContext.forEach(MDC::put);
                var calls = new Calls(start.self(), start.progress().id(), link);
                calls.isPastPivot = isPastPivot;
                Encoded outcome = attempts.apply(new Flow(calls, instruments));
                link.add(calls.entry(new Call(Kind.ENDED, label), outcome));
              });
    }
  }

  Branch(int number, Stored stored) {
    this.number = number;
    this.label = label(number, stored.pending.toCall().name());
    this.pending = stored.pending;
    this.next = stored.next;
    this.pause = stored.pause;
    this.finishing = stored.finishing;
    this.wanted = stored.wanted;
  }

  /// {@return the name of a parallel step in the entries of its end and its cancellation} The name
  /// of a workflow's type has no space, so no workflow has this name.
  ///
  /// @param number counts the parallel steps of the workflow, from 1
  static String label(int number, String name) {
    return PREFIX + number + " " + name;
  }

  static boolean isLabel(String name) {
    return name.startsWith(PREFIX);
  }

  /// {@return empty if the journal implies all of it} A step without a pause may begin at any time.
  Optional<Stored> stored() {
    return Optional.of(
            new Stored(pending, pause.isPresent() ? next : Next.BEGUN, pause, finishing, wanted))
        .filter(_ -> pause.isPresent() || pending.failure().isPresent());
  }

  WorkflowStatus status() {
    return pause.orElseGet(() -> WorkflowStatus.of(Phase.RUNNING, "the " + pending.toCall()));
  }

  boolean isQueued() {
    return pause.filter(it -> it.phase() == Phase.WAITING && it.until().isEmpty()).isPresent();
  }

  /// {@return when the pause ends by itself}
  Optional<Instant> until() {
    return finishing.map(Finishing::until).or(() -> pause.flatMap(WorkflowStatus::until));
  }

  /// Lets the next attempt begin.
  void wake(Instant now) {
    pause = Optional.empty();
    finishing = Optional.empty();
    wanted = Optional.empty();
    pending = pending.with(Optional.of(now));
  }

  /// {@return the end of a cancelled step}
  Entry cancelled(Instant now) {
    return new Entry(
        new Call(Kind.ENDED, label),
        next == Next.NOT_BEGUN ? Encoded.CANCELLED_BEFORE : Encoded.CANCELLED,
        Optional.of(Timing.of(pending.since().orElse(now), now, pending.attempts())));
  }
}
