package dev.talma.workflow.internal.decide;

import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.fork.ForkPlan;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Extras;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.Ties;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// Decides on forks. A rejected request changes nothing.
record ForkDecider(
    WorkflowState state,
    FunctionScheduler function,
    ParallelScheduler parallel,
    CompletionNotifier completionNotifier,
    LifecycleDecider lifecycle) {
  private Lineage lineage() {
    return state.extras().lineage();
  }

  private static Command.ForkAs forkIn(Command message) {
    return message instanceof Command.Rerun it ? it.fork().orElseThrow() : (Command.ForkAs) message;
  }

  @SuppressWarnings("unchecked") // both requests have this reply
  private void answer(Command message, Optional<String> rejection) {
    state.reply((Request<Command, Command.Answer>) message, new Command.Answer(rejection));
  }

  void asked(Command message) {
    Command.ForkAs fork = forkIn(message);
    if (lineage().fork().equals(Optional.of(fork.name()))) {
      answer(message, Optional.empty());
    } else {
      boolean isOverride = message instanceof Command.Rerun it && it.isOverride();
      obstacle()
          .or(() -> rejection(fork, isOverride))
          .ifPresentOrElse(
              why -> answer(message, Optional.of(rejected(why))),
              () -> state.emit(new MachineAction.ReserveFork(fork.name(), message)));
    }
  }

  void reserved(MachineEvent.ForkReserved answer) {
    Command.ForkAs fork = forkIn(answer.request());
    if (answer.refusal().isEmpty()) {
      ForkPlan plan = plan();
      handOver(fork.name(), plan, plan.placeOf(fork.step()).orElseThrow());
    }
    answer(answer.request(), answer.refusal().map(this::rejected));
  }

  private Optional<String> rejection(Command.ForkAs fork, boolean isOverride) {
    ForkPlan plan = plan();
    Optional<Integer> place = plan.placeOf(fork.step());
    if (place.isEmpty()) {
      return Optional.of("it has no step \"" + PlainText.of(fork.step()) + "\"");
    }
    ForkPlan.Barrier barrier = plan.barrier();
    if (place.get() < barrier.place()) {
      return Optional.of(
          "a fork cannot go back over %s, because it could lose an undo, or repeat work that stands or was undone. %s"
              .formatted(barrier.words(), alternative(plan)));
    } else if (fork.name().equals(state.rules.workflow().name())) {
      return Optional.of("a fork needs another name");
    }
    return Optional.of(
            "its steps from there on would run again with their old keys, so a service may treat a step with other data as a repeat. Check that, and repeat the request with an override")
        .filter(_ -> !isOverride);
  }

  private String alternative(ForkPlan plan) {
    OptionalInt first = plan.possiblePlaces().findFirst();
    if (first.isPresent()) {
      return "Fork it from the entry #%d of its timeline, or from a later one"
          .formatted(first.getAsInt() + 1);
    } else if (!state.isOpen()) {
      return state.phase() == Phase.DONE ? "Start a new workflow" : "Let it start over";
    }
    return state.journalCache.isPastPivot()
        ? "Retry it, or finish it by hand and abandon it"
        : "Retry it, or cancel it and let it start over";
  }

  private ForkPlan plan() {
    return new ForkPlan(
        state.journalCache.entries(),
        state.withFrontier(),
        it -> state.rules.values().failure(it).isFinal());
  }

  /// {@return the numbers of the entries from which a fork can continue}
  List<Integer> forkPoints() {
    return obstacle().isPresent()
        ? List.of()
        : plan().possiblePlaces().mapToObj(it -> it + 1).toList();
  }

  /// {@return why no step of the workflow may run again}
  private Optional<String> obstacle() {
    if (state.phase() == Phase.NOT_STARTED) {
      return Optional.of("there is no such workflow");
    } else if (function.isRunning() || parallel.isRunning()) {
      return Optional.of("it is running. Wait until it pauses");
    } else if (lineage().fork().isPresent()) {
      return Optional.of(
          "its fork \"" + PlainText.of(lineage().fork().get()) + "\" has taken its place");
    } else if (lineage().successor().isPresent()) {
      return lineage().successor().map(it -> "it has started over as " + state.rules.nameOf(it));
    } else if (state.phase() == Phase.ABANDONED) {
      return Optional.of(
          "it was abandoned, so nothing says which of its steps and undos have had an effect. Start a new workflow");
    } else if (state.journalCache.hasEnding() && state.isOpen()) {
      return Optional.of("its undos have not finished");
    } else if (state.phase() == Phase.CANCELLED
        || (state.progress().isCancelled() && !state.journalCache.isPastPivot())) {
      return Optional.of(
          "a fork would forget its cancellation. When the workflow is CANCELLED, let it start over");
    } else if (!state.isOpen() && !state.progress().ties().parents().isEmpty()) {
      return Optional.of("it has ended, and its parent would not get the new result");
    }
    return Optional.empty();
  }

  private String rejected(String why) {
    return "The workflow %s was not forked: %s".formatted(state.rules.name(), why);
  }

  // --- the new run

  /// {@return the state, with the recipients of the new run} A starter that has got a result gets no
  /// second one, because the steps that stand have no second effect.
  private Progress forNewRun() {
    return state.isOpen() || state.phase() == Phase.DONE
        ? state.progress()
        : CompletionNotifier.tellingAgain(state.progress());
  }

  /// One commit ends this workflow and stores the messages that begin the fork. So never both run.
  private void handOver(String name, ForkPlan plan, int place) {
    Progress before = forNewRun();
    ActorId self = state.rules.workflow();
    String fork = self.type() + ":" + name;
    for (Entry entry : plan.kept(place)) {
      state.emit(new MachineAction.Send(fork, new Command.Inherit(entry)));
    }
    Lineage next = plan.lineage(self.name(), place).following(lineage());
    List<Recipient> waiting = state.phase() == Phase.DONE ? List.of() : before.recipients();
    state.emit(
        new MachineAction.Send(
            fork, new Command.Forked(before.id(), next, waiting, Optional.of(before.ties()))));
    new RetentionDecider(state).hold(state.progress().ties().havingTold(waiting).heldByParents());
    state.changeExtras(it -> it.withLineage(it.lineage().withFork(name)));
    if (before.isOpen()) {
      function.freeThread();
      state.change(it -> it.with(List.<Recipient>of()));
      lifecycle.finish(End.without(Phase.ABANDONED, "it goes on as " + state.rules.nameOf(name)));
    }
    state.emit(new MachineAction.Notice.Forked(state.rules.nameOf(name), place + 1));
    state.emit(new MachineAction.AwaitFork(name)); // so the caller finds it started
  }

  /// Passes on what is meant for the work of this workflow. {@return false if it has no fork}
  boolean forwards(Command message) {
    boolean follows =
        message instanceof Command.Cancel
            || message instanceof Command.ShowCancellation
            || message instanceof Command.Deliver
            || message instanceof Command.Watch
            || message instanceof Command.Ended
            || message instanceof Command.ShowPivot
            || message instanceof Command.ShowBlockers
            || (message instanceof Command.AwaitEnd && state.phase() == Phase.ABANDONED);
    Optional<String> fork = lineage().fork().filter(_ -> follows);
    fork.ifPresent(name -> state.emit(new MachineAction.Forward(message, name)));
    return fork.isPresent();
  }

  // --- in the fork

  /// {@return the refusal}
  Optional<String> reserve(String origin) {
    if (state.phase() != Phase.NOT_STARTED || !lineage().origin().orElse(origin).equals(origin)) {
      return Optional.of("the name of " + state.rules.name() + " is taken");
    }
    state.changeExtras(_ -> Extras.NONE.withLineage(Lineage.NONE.withOrigin(origin)));
    return Optional.empty();
  }

  void forked(Command.Forked forked, Map<String, String> trace) {
    lifecycle.begin(
        forked.id(), trace, forked.recipients(), forked.ties().orElse(Ties.NONE), forked.lineage());
    state.journalCache.entries().stream()
        .filter(Entry::isStart)
        .forEach(completionNotifier::tellChild);
  }
}
