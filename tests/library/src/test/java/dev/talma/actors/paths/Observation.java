package dev.talma.actors.paths;

import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.codec.RemoteCause;
import dev.talma.workflow.StepFailedException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the client of one cell sees. Its text has the outcome of each step, and then the messages
/// that the peer has received, as in `ok [a, b] TargetStopped(No) peer:hi`.
///
/// A bag shows as its list, and an exception by its short name, with its cause in parentheses. A
/// future without a result shows as `open`.
final class Observation {
  /// The whole text, if `TestActors.moving` has reported a loss.
  static final String FAILED_TRIAL = "the test of moves fails";

  /// The whole text, if the failed trial of another cell has stopped the type of this cell.
  static final String DISTURBED = "another cell has failed the test of moves";

  private static final Pattern REFUSAL =
      Pattern.compile("Illegal(State|Argument)|NotSendable|NotStored|Refusal");

  private record Outcome(int step, Object value) {}

  private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();
  private final List<Word> heard = new CopyOnWriteArrayList<>();

  void add(int step, Object value) {
    outcomes.add(new Outcome(step, value));
  }

  void hear(Word message) {
    heard.add(message);
  }

  /// {@return the steps that Talma has refused with an exception}
  Set<Integer> refusedSteps() {
    return outcomes.stream()
        .filter(it -> REFUSAL.matcher(textOf(it.value)).find())
        .map(Outcome::step)
        .collect(Collectors.toSet());
  }

  /// Values become text only now, so that a later change of a shared object shows.
  String text(Set<Integer> withoutSteps) {
    return Stream.concat(
            outcomes.stream()
                .filter(it -> !withoutSteps.contains(it.step))
                .map(it -> textOf(it.value)),
            heard.stream().map(it -> "peer:" + it.text() + textOf(it.bag()).replace("[]", "")))
        .collect(Collectors.joining(" "))
        .replace("[ok]", "ok");
  }

  /// {@return what a workflow sees where a thread sees the given text}
  static String inWorkflow(String text) {
    return text.replace("RequestFailed", "StepFailed");
  }

  /// Whether a text has an ask that was neither answered nor failed by its actor.
  static boolean lacksOutcome(String text) {
    return text.contains("TargetStopped") || text.contains("NotAnswered");
  }

  static String textOf(Object value) {
    return switch (value) {
      case Future<?> future ->
          switch (future.state()) {
            case SUCCESS -> textOf(future.resultNow());
            case FAILED -> textOf(future.exceptionNow());
            case RUNNING, CANCELLED -> "open";
          };
      case Bag bag -> bag.items().toString();
      case StepFailedException failed -> "StepFailed(" + shortName(failed.exception()) + ")";
      case AskException failed when failed.getCause() != null ->
          nameOf(failed) + "(" + nameOf(failed.getCause()) + ")";
      case Throwable failure -> nameOf(failure);
      case ExitReason reason -> reason.getClass().getSimpleName();
      default -> value.toString();
    };
  }

  private static String nameOf(Throwable failure) {
    // The exceptions of Talma itself do not keep their classes between nodes.
    return shortName(
        failure instanceof RemoteCause remote && !remote.type().contains(".paths.")
            ? remote.type()
            : failure.getClass().getName());
  }

  private static String shortName(String className) {
    return className.replaceAll(".*[.$]|Exception", "");
  }
}
