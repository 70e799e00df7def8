package dev.talma.workflow.internal.decide;

import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Extras;
import dev.talma.workflow.internal.model.Forecast;
import dev.talma.workflow.internal.model.Frontier.Next;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.Ties;
import dev.talma.workflow.internal.rerun.Effect;
import dev.talma.workflow.internal.rerun.Fork;
import dev.talma.workflow.internal.rerun.Keys;
import dev.talma.workflow.internal.rerun.Previews;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides on restarts and forks. A refused request changes nothing.
record RerunDecider(
    WorkflowState state,
    FunctionScheduler function,
    ParallelScheduler parallel,
    CompletionNotifier completionNotifier,
    LifecycleDecider lifecycle) {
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
  void rerun(MachineEvent.MayBegin event) {
    List<String> above = state.isOpen() ? List.of() : parents();
    List<String> below = new ArrayList<>(failedStarts(state.journalCache.entries()));
    below.addAll(state.journalCache.openChildren(state.progress().id()));
    if (above.isEmpty() && below.isEmpty()) {
      rerun(event, Map.of());
    } else {
      state.emit(new MachineAction.AskWorkflows(above, below, Optional.of(event)));
    }
  }

  /// @param answers how the ancestors of an ended workflow stand, and the failed or open workflows
  ///   that it has started
  void rerun(MachineEvent.MayBegin event, Map<String, Command.Standing> answers) {
    List<String> failed = failedStarts(state.journalCache.entries());
    var below = new DescendantRerunCheck(answers);
    state.mended = failed.stream().filter(below::isMended).collect(Collectors.toSet());
    Map<String, Command.Standing> parents = new HashMap<>(answers);
    failed.forEach(it -> below.from(it).forEach(parents::remove));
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
    Optional<String> obstacle =
        new RerunConstraints(state)
            .strictness(request)
            .or(this::obstacle)
            .or(() -> obstacleAtStep(request, answers));
    if (obstacle.isPresent()) {
      answer(message, obstacle.map(why -> refused(request, why)));
      return;
    }
    Plan plan = plan(request);
    List<Forecast.Question> questions =
        parents().stream()
            .filter(it -> !state.isOpen() && !request.standing().contains(it))
            .flatMap(it -> new ChildRerunCheck(parents).question(firstName(), it).stream())
            .toList();
    List<Forecast.Question> children = new ArrayList<>(outdatedFailures(plan, request));
    failed.stream()
        .filter(it -> !request.standing().contains(it))
        .forEach(
            it ->
                below
                    .refusal(it)
                    .ifPresent(why -> children.add(new Forecast.Question(it, why, false))));
    Optional<String> refusal =
        plan.keys
            .refusal()
            .or(() -> children.stream().findFirst().map(Forecast.Question::text))
            .or(
                () ->
                    questions.stream()
                        .findFirst()
                        .map(it -> "Talma cannot know whether it is still needed by " + it))
            .map(why -> refused(request, why));
    if (request.isPreview()) {
      List<String> lines = new ArrayList<>(plan.keys.preview());
      children.forEach(it -> lines.add(Forecast.OPEN + it));
      questions.forEach(it -> lines.add(Forecast.OPEN + it));
      lines.addAll(new ChildRerunCheck(parents).advice());
      state.reply(
          request,
          Previews.of(
              state.rules.name(),
              refusal,
              lines,
              Stream.of(plan.keys.open(), children, questions).flatMap(List::stream).toList()));
    } else if (refusal.isPresent()) {
      answer(message, refusal);
    } else if (name.isEmpty()) {
      restart(plan, request.id(), event.trace());
      answer(message, Optional.empty());
    } else if (name.get().equals(state.rules.workflow().name())) {
      answer(message, Optional.of(refused(request, "a fork needs another name")));
    } else {
      state.emit(new MachineAction.ReserveFork(name.get(), message));
    }
  }

  void reserved(MachineEvent.ForkReserved answer) {
    Command.Rerun request = requestOf(answer.request());
    if (answer.refusal().isEmpty()) {
      handOver(request.fork().orElseThrow().name(), plan(request));
    }
    answer(answer.request(), answer.refusal().map(why -> refused(request, why)));
  }

  /// Of several starts of one name, only the last can still be asked.
  private List<String> failedStarts(List<Entry> journal) {
    String id = state.progress().id();
    return JournalCache.failedStarts(journal, id).entrySet().stream()
        .filter(
            it -> {
              var start = new Call(Kind.START, it.getValue());
              return it.getKey()
                  .equals(Recipient.Parent.keyOfStart(id, start, state.journalCache.starts(start)));
            })
        .map(Map.Entry::getValue)
        .toList();
  }

  private List<Forecast.Question> outdatedFailures(Plan plan, Command.Rerun request) {
    return failedStarts(plan.fork.kept(plan.place, state.progress().id(), Set.of())).stream()
        .filter(it -> state.mended.contains(it) && !request.standing().contains(it))
        .map(
            it ->
                new Forecast.Question(
                    it,
                    "it would keep the failure of \"%s\", which may have run again since. Fork it from the start of that workflow, or name that start as standing"
                        .formatted(PlainText.of(it)),
                    false))
        .toList();
  }

  private List<String> parents() {
    return state.progress().ties().parents().values().stream().distinct().sorted().toList();
  }

  /// {@return the name under which the parents know this workflow, which may be a fork}
  private String firstName() {
    ActorId self = state.rules.workflow();
    return self.type() + ":" + lineage().past().map(Lineage.Past::name).orElse(self.name());
  }

  // --- the plan

  private Fork fork() {
    return new Fork(List.copyOf(state.journalCache.entries()));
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
    Set<String> steps = new HashSet<>(request.standing());
    parents().forEach(steps::remove);
    var answers =
        new Command.Rerun(
            request.id(),
            request.fork(),
            request.undone(),
            steps,
            request.isPreview(),
            request.isOverride());
    int place = place(fork, request).orElseThrow();
    return new Plan(
        fork,
        place,
        new Keys(fork, place, effects, lineage(), answers, fork.hasEnding() && hasFinishedUndos()));
  }

  /// {@return the first steps since the last pivot whose effects may stand, in words}
  List<String> standing() {
    return plan(Command.Rerun.of("", Optional.empty())).keys.standing();
  }

  boolean canRestart() {
    return obstacle()
        .or(() -> obstacleAtStep(Command.Rerun.of("", Optional.empty()), Map.of()))
        .isEmpty();
  }

  /// {@return the numbers of the entries from which a fork can go on}
  List<Integer> forkPoints() {
    if (obstacle().isPresent()) {
      return List.of();
    }
    Plan plan = plan(Command.Rerun.of("", Optional.empty()));
    List<Call> calls =
        Stream.concat(
                plan.fork.journal().stream().limit(plan.fork.ending()).map(Entry::call),
                state
                    .progress()
                    .pending()
                    .filter(_ -> !plan.fork.hasEnding())
                    .map(Pending::toCall)
                    .stream())
            .toList();
    int first = new RerunConstraints(state).firstPlaceOfFork();
    return IntStream.rangeClosed(
            Math.max(first, plan.fork.pivot() + 1),
            Math.min(calls.size() - 1, plan.keys.firstUndone()))
        .filter(it -> Fork.canBeNamed(calls.get(it)))
        .mapToObj(it -> it + 1)
        .toList();
  }

  private boolean hasFinishedUndos() {
    return state.phase() == Phase.FAILED || state.phase() == Phase.CANCELLED;
  }

  /// {@return why no step of the workflow may run again}
  private Optional<String> obstacle() {
    if (state.phase() == Phase.NOT_STARTED) {
      return Optional.of("there is no such workflow");
    }
    if (function.isRunning() || parallel.isRunning()) {
      return Optional.of("it is running. Wait until it pauses, or cancel it first");
    }
    Fork fork = fork();
    boolean isBeforeUndos =
        state.isAt(Call.UNDO_OF_CHILDREN)
            && fork.journal().stream().noneMatch(it -> it.call().kind() == Kind.UNDO);
    if (fork.hasEnding() && !hasFinishedUndos() && !isBeforeUndos) {
      return Optional.of("its undos have not finished");
    }
    if (lineage().fork().isPresent()) {
      return Optional.of(
          "its fork \"" + PlainText.of(lineage().fork().get()) + "\" has taken its place");
    }
    return lineage().successor().map(it -> "it has started over as " + state.rules.nameOf(it));
  }

  private Optional<String> obstacleAtStep(
      Command.Rerun request, Map<String, Command.Standing> answers) {
    Fork fork = fork();
    if (state.phase() == Phase.DONE && request.fork().isEmpty()) {
      return Optional.of("it is done. A fork would keep its result");
    }
    Optional<Integer> place = place(fork, request);
    return place.isEmpty()
        ? request.fork().map(it -> "it has no step \"" + PlainText.of(it.step()) + "\"")
        : fork.refusal(place.get())
            .or(
                () ->
                    new RerunConstraints(state)
                        .refusal(place.get(), request.fork().isPresent(), answers));
  }

  private String refused(Command.Rerun request, String why) {
    String verb = request.isPreview() ? "cannot be" : "was not";
    String what = request.fork().isPresent() ? "forked" : "restarted";
    return "The workflow %s %s %s: %s".formatted(state.rules.name(), verb, what, why);
  }

  // --- the new run

  /// The new run knows the effects of the earlier ones (laws 2 and 3).
  private Lineage nextLineage(Plan plan) {
    boolean hasBegunNext =
        state.progress().pending().isPresent() || state.frontier().next() != Next.NOT_BEGUN;
    return plan.keys
        .next()
        .of(state.rules.workflow().name(), state.withFrontier(), hasBegunNext, state.mended);
  }

  /// {@return the state, with the recipients of the new run} A starter that has got a result gets no
  /// second one, because the steps that stand have no second effect.
  private Progress forNewRun() {
    return state.isOpen() || state.phase() == Phase.DONE
        ? state.progress()
        : CompletionNotifier.tellingAgain(state.progress());
  }

  private void restart(Plan plan, String request, Map<String, String> trace) {
    Progress before = forNewRun();
    Lineage next = nextLineage(plan).withRestart(request);
    state.emit(new MachineAction.Notice.Restarted(state.status()));
    function.freeThread();
    state.clearJournal();
    plan.fork.kept(plan.place, before.id(), plan.keys.droppedMessages()).forEach(state::append);
    lifecycle.begin(before.id(), trace, before.recipients(), before.ties(), next);
  }

  /// One commit ends this workflow and stores the messages that begin the fork. So never both run.
  private void handOver(String name, Plan plan) {
    Progress before = forNewRun();
    ActorId self = state.rules.workflow();
    String fork = self.type() + ":" + name;
    for (Entry entry : plan.fork.kept(plan.place, before.id(), plan.keys.droppedMessages())) {
      state.emit(new MachineAction.Send(fork, new Command.Inherit(entry)));
    }
    Lineage next = nextLineage(plan).withOrigin(self.name());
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
    state.emit(new MachineAction.Notice.Forked(state.rules.nameOf(name), plan.place + 1));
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
