package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/// The steps of a case's client. After each step, all actors come to rest, and then their place does
/// to them what it stands for, such as a move.
final class ClientScript {
  /// May block, but not until the clock moves.
  interface Step {
    void run(PathCell cell) throws Exception;
  }

  static final Step WAIT_A_MINUTE = _ -> {};

  final List<Step> steps = new ArrayList<>();
  private boolean hasAsks;

  /// Whether a step depends on the [caller][ExecutionPath.Caller].
  boolean hasAsks() {
    return hasAsks;
  }

  /// Adds a step that the client only observes if it throws.
  ClientScript act(Step step) {
    steps.add(step);
    return this;
  }

  /// Adds a step whose result the client observes. The result may be a future.
  ClientScript see(Function<PathCell, ?> step) {
    return act(cell -> cell.observe(step.apply(cell)));
  }

  ClientScript read() {
    return ask("read");
  }

  ClientScript ask(String word) {
    return ask(word, _ -> Bag.of());
  }

  ClientScript ask(String word, Function<PathCell, Bag> content) {
    hasAsks = true;
    return see(cell -> cell.ask(PathCell.FIRST, new Word.Ask(word, content.apply(cell))));
  }

  ClientScript readTwin() {
    hasAsks = true;
    return see(cell -> cell.ask(PathCell.TWIN, Word.ask("read")));
  }

  ClientScript askOnce(String id, String word) {
    return see(cell -> cell.actor().askOnce(id, Word.ask(word)));
  }

  ClientScript startWorkflow() {
    hasAsks = true;
    return act(cell -> cell.workflow().start(cell.id));
  }

  /// Observes the result of the workflow, or its phase if it has none.
  ClientScript seeWorkflow() {
    return see(cell -> {
      Phase phase = cell.workflow().status().phase();
      return phase == Phase.DONE ? cell.workflow().result(PathSystems.PATIENCE) : phase;
    });
  }

  /// Asks, and also observes whether the actor that got the request ends within this step.
  ClientScript askAndSeeEnd(String word) {
    return act(cell -> {
      ActorRef<Word> actor = cell.actor();
      Bag _ = actor.ask(Word.ask("read")); // so that the actor runs
      CompletableFuture<ExitReason> end = actor.onExit();
      cell.observe(actor.askAsync(Word.ask(word)));
      cell.observeAtRest(() -> end.isDone() ? end : "alive");
    });
  }

  /// Lets the actor start, whatever becomes of that start.
  ClientScript wake() {
    return act(cell -> cell.actor().askAsync(Word.ask("read")));
  }

  ClientScript send(String... words) {
    return act(cell ->
        Stream.of(words).forEach(it -> cell.path.style().send(cell.actor(), Word.tell(it))));
  }

  ClientScript stop() {
    return act(cell -> cell.actor().stop());
  }

  ClientScript stopPeer() {
    return act(cell -> cell.peer().send(Word.tell("stop")));
  }

  ClientScript waitAMinute() {
    return act(WAIT_A_MINUTE);
  }
}
