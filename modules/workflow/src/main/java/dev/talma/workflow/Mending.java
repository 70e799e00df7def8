package dev.talma.workflow;

import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a [Keeper] that retries, restarts and forks its workflow. Each method for a request
/// returns the refusal, and changes nothing if there is one.
///
/// *Threading*: the keeper.
final class Mending {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  private final Context<Command> ctx;
  private final WorkflowState state;
  private final WorkflowHandle<?, ?> self;
  private final Driver driver;
  private final Ending ending;

  Mending(Context<Command> ctx, WorkflowState state, Driver driver, Ending ending) {
    this.ctx = ctx;
    this.state = state;
    this.self = state.self;
    this.driver = driver;
    this.ending = ending;
  }

  private Lineage lineage() {
    return state.extras().lineage();
  }

  Optional<String> retry() {
    if (!state.progress().isOpen()) {
      return Optional.of(
          state.progress().end().explain(self) + ". Only an open workflow can be retried");
    }
    driver.retryNow();
    return Optional.empty();
  }

  /// Restarts or forks the workflow, or says what that would do.
  Command.Answer rerun(Command.Rerun request) {
    Optional<String> name = request.fork().map(Command.ForkAs::name);
    boolean isRepeat =
        name.isPresent()
            ? lineage().fork().equals(name)
            : lineage().restart().equals(Optional.of(request.id()));
    if (isRepeat && !request.isPreview()) {
      return new Command.Answer(Optional.empty());
    }
    Progress progress = state.progress();
    var plan = new Fork(List.copyOf(state.notebook.entries()));
    Optional<Integer> place =
        request.fork().isEmpty()
            ? Optional.of(1)
            : plan.placeOf(request.fork().get().step(), progress.pending().map(Pending::toCall));
    Optional<String> obstacle =
        obstacle(plan, request)
            .or(
                () ->
                    place.isEmpty()
                        ? request
                            .fork()
                            .map(it -> "it has no step \"" + PlainText.of(it.step()) + "\"")
                        : plan.refusal(place.get()));
    if (obstacle.isPresent()) {
      return refused(request, obstacle.get());
    }
    int first = place.orElseThrow();
    Keys keys = keys(plan, request);
    Optional<String> refusal = keys.refusal(first);
    if (request.isPreview()) {
      return preview(request, refusal, keys.preview(first));
    }
    refusal = refusal.or(() -> name.flatMap(this::askToReserve));
    if (refusal.isPresent()) {
      return refused(request, refusal.get());
    }
    boolean hasBegunNext =
        progress.pending().isPresent() || state.frontier().next() != Frontier.Next.NOT_BEGUN;
    Lineage next = keys.lineage(self.name(), progress, hasBegunNext);
    List<Entry> kept = plan.kept(first, progress.id());
    if (name.isPresent()) {
      handOver(self.type().on(ctx.system(), name.get()), kept, next, first);
    } else {
      restart(kept, next.withRestart(request.id()));
    }
    return new Command.Answer(Optional.empty());
  }

  private Keys keys(Fork plan, Command.Rerun request) {
    List<Effect> effects =
        Effect.of(
            plan.journal(), state.progress(), lineage(), it -> self.codecs().failure(it).isFinal());
    return new Keys(plan, effects, lineage(), request, plan.hasEnding() && hasFinishedUndos());
  }

  /// {@return the first steps since the last pivot whose effects may stand, in words}
  List<String> standing() {
    var plan = new Fork(List.copyOf(state.notebook.entries()));
    return keys(plan, Command.Rerun.of("", Optional.empty())).standing();
  }

  private boolean hasFinishedUndos() {
    return state.phase() == Phase.FAILED || state.phase() == Phase.CANCELLED;
  }

  /// {@return why no step of the workflow may run again}
  private Optional<String> obstacle(Fork plan, Command.Rerun request) {
    if (state.phase() == Phase.NOT_STARTED) {
      return Optional.of("there is no such workflow");
    }
    if (driver.isRunning()) {
      return Optional.of("it is running. Wait until it pauses, or cancel it first");
    }
    boolean isBeforeUndos =
        state.progress().pending().map(Pending::toCall).equals(Optional.of(Undos.OF_CHILDREN))
            && plan.journal().stream().noneMatch(it -> it.call().kind() == Call.Kind.UNDO)
            && state.notebook.note(Encoded.TOO_LATE).isPresent();
    if (plan.hasEnding() && !hasFinishedUndos() && !isBeforeUndos) {
      return Optional.of("its undos have not finished");
    }
    return lineage()
        .fork()
        .map(fork -> "its fork \"" + PlainText.of(fork) + "\" has taken its place")
        .or(
            () ->
                Optional.of("it is done. A fork would keep its result")
                    .filter(_ -> state.phase() == Phase.DONE && request.fork().isEmpty()));
  }

  private Command.Answer refused(Command.Rerun request, String why) {
    String verb = request.isPreview() ? "cannot be" : "was not";
    String what = request.fork().isPresent() ? "forked" : "restarted";
    return new Command.Answer(
        Optional.of("The workflow %s %s %s: %s".formatted(self, verb, what, why)));
  }

  private Command.Answer preview(
      Command.Rerun request, Optional<String> refusal, List<String> steps) {
    String first =
        refusal
            .flatMap(why -> refused(request, why).refusal())
            .orElse(
                steps.isEmpty()
                    ? "No step that %s has made would run again".formatted(self)
                    : "These steps of %s would run again".formatted(self));
    return new Command.Answer(
        Optional.of(
            Stream.concat(Stream.of(first), steps.stream()).collect(Collectors.joining("\n"))));
  }

  private void restart(List<Entry> kept, Lineage next) {
    Progress before = state.progress();
    LOG.info(
        "The workflow {} is restarted. It was {}", self, PlainText.of(state.status().toString()));
    driver.freeThread();
    state.notebook.clear();
    kept.forEach(state.notebook::append);
    begin(before.id(), before.recipients(), next);
  }

  private void begin(String id, List<Recipient> recipients, Lineage lineage) {
    state.save(Extras.NONE.withLineage(lineage).withPermit(state.extras().permit()));
    state.save(
        Progress.of(id, Instruments.currentTrace(ctx.system()), Phase.RUNNING).with(recipients));
    state.count("started", "none");
    driver.start();
  }

  private Optional<String> askToReserve(String name) {
    try {
      return name.equals(self.name())
          ? Optional.of("a fork needs another name")
          : self.type()
              .on(ctx.system(), name)
              .actor()
              .ask(new Command.Reserve(self.name()))
              .refusal();
    } catch (AskException | IllegalArgumentException failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  /// One commit ends this workflow and stores the messages that begin the fork. So never both run.
  private void handOver(WorkflowHandle<?, ?> fork, List<Entry> kept, Lineage next, int place) {
    Progress before = state.progress();
    kept.forEach(entry -> fork.actor().send(new Command.Inherit(entry)));
    fork.actor()
        .send(
            new Command.Forked(
                before.id(),
                next.withOrigin(self.name()),
                before.isOpen() ? before.recipients() : List.of()));
    state.save(state.extras().withLineage(lineage().withFork(fork.name())));
    if (before.isOpen()) {
      driver.freeThread();
      state.save(before.with(List.<Recipient>of()));
      driver.finish(End.without(Phase.ABANDONED, "it goes on as " + fork));
    }
    LOG.info("The workflow {} is forked as {}, from its entry {}", self, fork, place + 1);
    try {
      WorkflowStatus _ = fork.actor().ask(new Command.Show()); // so the caller finds it started
    } catch (AskException _) {
      // the stored messages still arrive
    }
  }

  /// Passes on what is meant for the work of this workflow. {@return false if it has no fork}
  boolean forwards(Command command) {
    boolean follows =
        command instanceof Command.Cancel
            || command instanceof Command.ShowCancellation
            || command instanceof Command.Deliver
            || command instanceof Command.Watch
            || command instanceof Command.ShowPivot
            || command instanceof Command.ShowBlockers
            || (command instanceof Command.AwaitEnd && state.phase() == Phase.ABANDONED);
    Optional<String> fork = lineage().fork().filter(_ -> follows);
    fork.ifPresent(name -> ctx.forward(command, self.type().on(ctx.system(), name).actor()));
    return fork.isPresent();
  }

  // --- in the fork

  Optional<String> reserve(String origin) {
    if (state.phase() != Phase.NOT_STARTED || !lineage().origin().orElse(origin).equals(origin)) {
      return Optional.of("the name of " + self + " is taken");
    }
    state.save(Extras.NONE.withLineage(Lineage.NONE.withOrigin(origin)));
    return Optional.empty();
  }

  void forked(Command.Forked forked) {
    begin(forked.id(), forked.recipients(), forked.lineage());
    state.notebook.entries().stream().filter(Entry::isStart).forEach(ending::tellChild);
  }
}
