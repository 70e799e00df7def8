package dev.talma.workflow;

import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.List;
import java.util.Optional;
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

  private Fork plan() {
    return new Fork(
        List.copyOf(state.notebook.entries()), failure -> self.codecs().failure(failure).isFinal());
  }

  /// {@return why no step of the workflow may run again}
  private Optional<String> obstacle(Fork plan) {
    Phase phase = state.phase();
    if (phase == Phase.NOT_STARTED) {
      return Optional.of("there is no such workflow");
    }
    if (driver.isRunning()) {
      return Optional.of("it is running. Wait until it pauses, or cancel it first");
    }
    if (plan.hasBegunUndos() && phase != Phase.FAILED && phase != Phase.CANCELLED) {
      return Optional.of("its undos have not finished");
    }
    return lineage()
        .fork()
        .map(fork -> "its fork \"" + PlainText.of(fork) + "\" has taken its place");
  }

  Optional<String> restart(String request) {
    if (lineage().restart().equals(Optional.of(request))) {
      return Optional.empty();
    }
    Fork plan = plan();
    Optional<String> refusal =
        obstacle(plan)
            .or(
                () ->
                    Optional.of("it is done. A fork would keep its result")
                        .filter(_ -> state.phase() == Phase.DONE))
            .or(() -> plan.refusal(1));
    if (refusal.isEmpty()) {
      Progress before = state.progress();
      LOG.info(
          "The workflow {} is restarted. It was {}", self, PlainText.of(state.status().toString()));
      Lineage next = nextLineage(plan).withRestart(request);
      driver.freeThread();
      state.notebook.clear();
      plan.kept(1, before.id()).forEach(state.notebook::append);
      begin(before.id(), before.recipients(), next);
    }
    return refusal.map(why -> "The workflow " + self + " was not restarted: " + why);
  }

  private Lineage nextLineage(Fork plan) {
    boolean hasBegunNext =
        state.progress().pending().isPresent()
            || state.frontier().next() != Frontier.Next.NOT_BEGUN;
    return plan.lineage(
        self.name(), state.progress().id(), lineage(), state.progress().pending(), hasBegunNext);
  }

  private void begin(String id, List<Recipient> recipients, Lineage lineage) {
    state.save(Extras.NONE.withLineage(lineage).withPermit(state.extras().permit()));
    state.save(
        Progress.of(id, Instruments.currentTrace(ctx.system()), Phase.RUNNING).with(recipients));
    state.count("started", "none");
    driver.start();
  }

  Optional<String> fork(Command.ForkAs request) {
    if (lineage().fork().equals(Optional.of(request.name()))) {
      return Optional.empty();
    }
    Fork plan = plan();
    Optional<Integer> place =
        plan.placeOf(request.step(), state.progress().pending().map(Pending::toCall));
    Optional<String> refusal =
        obstacle(plan)
            .or(
                () ->
                    place.isEmpty()
                        ? Optional.of("it has no step \"" + PlainText.of(request.step()) + "\"")
                        : plan.refusal(place.get()))
            .or(() -> askToReserve(request.name()));
    if (refusal.isEmpty()) {
      handOver(self.type().on(ctx.system(), request.name()), plan, place.orElseThrow());
    }
    return refusal.map(why -> "The workflow " + self + " was not forked: " + why);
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
  private void handOver(WorkflowHandle<?, ?> fork, Fork plan, int place) {
    Progress before = state.progress();
    plan.kept(place, before.id()).forEach(entry -> fork.actor().send(new Command.Inherit(entry)));
    fork.actor()
        .send(
            new Command.Forked(
                before.id(),
                nextLineage(plan).withOrigin(self.name()),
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
            || command instanceof Command.Watch;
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
