package dev.talma.workflow.internal.decide;

import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Extras;
import dev.talma.workflow.internal.model.Frontier.Next;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Recipient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides on restarts and forks. A refused request changes nothing.
record Reruns(
    WorkflowState state,
    FunctionScheduler function,
    ParallelScheduler parallel,
    Recipients recipients,
    Lifecycle lifecycle) {
  /// What a rerun would do.
  ///
  /// @param place how many entries stand before the first step that runs again
  private record Plan(Fork fork, int place, Keys keys) {}

  private Lineage lineage() {
    return state.extras().lineage();
  }

  private static Command.Rerun requestOf(Command message) {
    return switch (message) {
      case Command.RestartNow(String id) -> Command.Rerun.of(id, Optional.empty());
      case Command.ForkAs fork -> Command.Rerun.of(fork.name(), Optional.of(fork));
      default -> (Command.Rerun) message;
    };
  }

  @SuppressWarnings("unchecked") // all three requests have this reply
  private void answer(Command message, Optional<String> refusal) {
    state.reply((Request<Command, Command.Answer>) message, new Command.Answer(refusal));
  }

  /// Restarts or forks the workflow, or says what that would do.
  void rerun(Event.MayBegin event) {
    Command message = event.message();
    Command.Rerun request = requestOf(message);
    Optional<String> name = request.fork().map(Command.ForkAs::name);
    boolean isRepeat =
        name.isPresent()
            ? lineage().fork().equals(name)
            : lineage().restart().equals(Optional.of(request.id()));
    if (isRepeat && !request.isPreview()) {
      answer(message, Optional.empty());
      return;
    }
    Optional<String> obstacle = obstacle(request);
    if (obstacle.isPresent()) {
      answer(message, obstacle.map(why -> refused(request, why)));
      return;
    }
    Plan plan = plan(request);
    Optional<String> refusal = plan.keys.refusal(plan.place).map(why -> refused(request, why));
    if (request.isPreview()) {
      answer(message, Optional.of(preview(refusal, plan.keys.preview(plan.place))));
    } else if (refusal.isPresent()) {
      answer(message, refusal);
    } else if (name.isEmpty()) {
      restart(plan, request.id(), event.trace());
      answer(message, Optional.empty());
    } else if (name.get().equals(state.rules.workflow().name())) {
      answer(message, Optional.of(refused(request, "a fork needs another name")));
    } else {
      state.emit(new Action.ReserveFork(name.get(), message));
    }
  }

  void reserved(Event.ForkReserved answer) {
    Command.Rerun request = requestOf(answer.request());
    if (answer.refusal().isEmpty()) {
      handOver(request.fork().orElseThrow().name(), plan(request));
    }
    answer(answer.request(), answer.refusal().map(why -> refused(request, why)));
  }

  // --- the plan

  private Fork fork() {
    return new Fork(List.copyOf(state.history.entries()));
  }

  private Optional<Integer> place(Fork fork, Command.Rerun request) {
    return request.fork().isEmpty()
        ? Optional.of(1)
        : fork.placeOf(
            request.fork().get().step(), state.progress().pending().map(Pending::toCall));
  }

  private Plan plan(Command.Rerun request) {
    Fork fork = fork();
    List<Effect> effects =
        Effect.of(
            fork.journal(),
            state.withFrontier(),
            lineage(),
            it -> state.rules.values().failure(it).isFinal());
    var keys = new Keys(fork, effects, lineage(), request, fork.hasEnding() && hasFinishedUndos());
    return new Plan(fork, place(fork, request).orElseThrow(), keys);
  }

  /// {@return the first steps since the last pivot whose effects may stand, in words}
  List<String> standing() {
    return plan(Command.Rerun.of("", Optional.empty())).keys.standing();
  }

  private boolean hasFinishedUndos() {
    return state.phase() == Phase.FAILED || state.phase() == Phase.CANCELLED;
  }

  /// {@return why no step of the workflow may run again}
  private Optional<String> obstacle(Command.Rerun request) {
    if (state.phase() == Phase.NOT_STARTED) {
      return Optional.of("there is no such workflow");
    }
    if (function.isRunning() || parallel.isRunning()) {
      return Optional.of("it is running. Wait until it pauses, or cancel it first");
    }
    Fork fork = fork();
    boolean isBeforeUndos =
        state.isAt(Call.UNDO_OF_CHILDREN)
            && fork.journal().stream().noneMatch(it -> it.call().kind() == Kind.UNDO)
            && state.history.has(Encoded.TOO_LATE);
    if (fork.hasEnding() && !hasFinishedUndos() && !isBeforeUndos) {
      return Optional.of("its undos have not finished");
    }
    if (lineage().fork().isPresent()) {
      return Optional.of(
          "its fork \"" + PlainText.of(lineage().fork().get()) + "\" has taken its place");
    }
    if (state.phase() == Phase.DONE && request.fork().isEmpty()) {
      return Optional.of("it is done. A fork would keep its result");
    }
    Optional<Integer> place = place(fork, request);
    return place.isEmpty()
        ? request.fork().map(it -> "it has no step \"" + PlainText.of(it.step()) + "\"")
        : fork.refusal(place.get());
  }

  private String refused(Command.Rerun request, String why) {
    String verb = request.isPreview() ? "cannot be" : "was not";
    String what = request.fork().isPresent() ? "forked" : "restarted";
    return "The workflow %s %s %s: %s".formatted(state.rules.name(), verb, what, why);
  }

  private String preview(Optional<String> refusal, List<String> steps) {
    String first =
        refusal.orElse(
            steps.isEmpty()
                ? "No step that %s has made would run again".formatted(state.rules.name())
                : "These steps of %s would run again".formatted(state.rules.name()));
    return Stream.concat(Stream.of(first), steps.stream()).collect(Collectors.joining("\n"));
  }

  // --- the new run

  /// The new run knows the effects of the earlier ones (laws 2 and 3).
  private Lineage nextLineage(Plan plan) {
    boolean hasBegunNext =
        state.progress().pending().isPresent() || state.frontier().next() != Next.NOT_BEGUN;
    return plan.keys.lineage(state.rules.workflow().name(), state.withFrontier(), hasBegunNext);
  }

  private void restart(Plan plan, String request, Map<String, String> trace) {
    Progress before = state.progress();
    Lineage next = nextLineage(plan).withRestart(request);
    state.emit(new Action.Notice.Restarted(state.status()));
    function.freeThread();
    state.clearJournal();
    plan.fork.kept(plan.place, before.id()).forEach(state::append);
    lifecycle.begin(before.id(), trace, before.recipients(), next);
  }

  /// One commit ends this workflow and stores the messages that begin the fork. So never both run.
  private void handOver(String name, Plan plan) {
    Progress before = state.progress();
    ActorId self = state.rules.workflow();
    String fork = self.type() + ":" + name;
    for (Entry entry : plan.fork.kept(plan.place, before.id())) {
      state.emit(new Action.Send(fork, new Command.Inherit(entry)));
    }
    Lineage next = nextLineage(plan).withOrigin(self.name());
    List<Recipient> waiting = before.isOpen() ? before.recipients() : List.of();
    state.emit(new Action.Send(fork, new Command.Forked(before.id(), next, waiting)));
    state.changeExtras(it -> it.withLineage(it.lineage().withFork(name)));
    if (before.isOpen()) {
      function.freeThread();
      state.change(it -> it.with(List.<Recipient>of()));
      lifecycle.finish(End.without(Phase.ABANDONED, "it goes on as " + state.rules.nameOf(name)));
    }
    state.emit(new Action.Notice.Forked(state.rules.nameOf(name), plan.place + 1));
    state.emit(new Action.AwaitFork(name)); // so the caller finds it started
  }

  /// Passes on what is meant for the work of this workflow. {@return false if it has no fork}
  boolean forwards(Command message) {
    boolean follows =
        message instanceof Command.Cancel
            || message instanceof Command.ShowCancellation
            || message instanceof Command.Deliver
            || message instanceof Command.Watch
            || message instanceof Command.ShowPivot
            || message instanceof Command.ShowBlockers
            || (message instanceof Command.AwaitEnd && state.phase() == Phase.ABANDONED);
    Optional<String> fork = lineage().fork().filter(_ -> follows);
    fork.ifPresent(name -> state.emit(new Action.Forward(message, name)));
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
    lifecycle.begin(forked.id(), trace, forked.recipients(), forked.lineage());
    state.history.entries().stream().filter(Entry::isStart).forEach(recipients::tellChild);
  }
}
