package dev.talma.actors.paths;

import dev.talma.ExitReason;
import dev.talma.otp.Action;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs a case as a `GenStateMachine` with one state. Each signal becomes the word "signal".
/// The machine has enter events if its case handles the word "enter".
final class CaseMachine extends GenStateMachine<Word, CaseMachine.Phase, Bag> {
  enum Phase {
    ONLY
  }

  /// The name of a timeout that has no short text.
  private record Invoice(String word, Currency currency) {}

  private static final Currency EURO = Currency.getInstance("EUR");
  private static final LocalDate MAY_DAY = LocalDate.of(2027, 5, 1);

  private final PathCell cell;

  CaseMachine(PathCell cell) {
    this.cell = cell;
  }

  @Override
  protected boolean stateEnter() {
    return cell.pathCase.words.containsKey("enter");
  }

  @Override
  protected MachineInit<Phase, Bag> init() {
    Invocation result = cell.start(ctx());
    return ok(Phase.ONLY, result.state, actions(result).toArray(Action[]::new));
  }

  @Override
  protected Transition<Phase, Bag> handleEvent(Event<Word> event, Phase phase, Bag data) {
    Invocation result = cell.handle(ctx(), messageOf(event), data);
    List<Action.Reply> replies = new ArrayList<>();
    if (event instanceof Event.Call<Word>(Word.Ask ask) && result.reply != null) {
      replies.add(reply(ask, result.reply));
    }
    return result.stops
        ? stopAndReply(ExitReason.shutdown(), result.state, replies.toArray(Action.Reply[]::new))
        : keepState(
            result.state,
            Stream.concat(replies.stream(), actions(result).stream()).toArray(Action[]::new));
  }

  @Override
  protected void terminate(ExitReason reason, Phase phase, Bag data) {
    cell.cleanUp(ctx(), data, last -> ctx().save(new StateAndData<>(phase, last)));
  }

  private static Word messageOf(Event<Word> event) {
    return switch (event) {
      case Event.Call<Word> call -> (Word) call.request();
      case Event.Cast<Word> cast -> cast.message();
      case Event.Info<Word> info -> info.message();
      case Event.Internal<Word> internal -> internal.message();
      case Event.StateTimeout<Word> timeout -> Word.tell((String) timeout.content());
      case Event.Timeout<Word>(Invoice name, LocalDate day) when day.equals(MAY_DAY) ->
          Word.tell(name.word);
      case Event.Timeout<Word> timeout -> Word.tell((String) timeout.name());
      case Event.EventTimeout<Word> _ -> Word.tell("idle");
      case Event.Signal<Word> _ -> Word.tell("signal");
      case Event.Enter<Word> _ -> Word.tell("enter");
      case Event.TaskEnd<Word> _ -> throw new IllegalStateException("No case causes " + event);
    };
  }

  private List<Action> actions(Invocation result) {
    List<Action> actions = new ArrayList<>();
    result.deadlines.forEach((word, time) -> actions.add(deadline(word, time)));
    if (result.idleTimeout != null) {
      actions.add(eventTimeout(result.idleTimeout));
    }
    if (result.next != null) {
      actions.add(nextEvent(Word.tell(result.next)));
    }
    return actions;
  }

  /// The word "free" is the state timeout, so that the cases use both kinds of timeouts. The word
  /// "overdue" has a record as its name, and a date as its content.
  private Action deadline(String word, Optional<Duration> time) {
    if (word.equals("free")) {
      return time.isPresent() ? stateTimeout(time.get(), word) : cancelStateTimeout();
    }
    if (word.equals("overdue")) {
      var name = new Invoice(word, EURO);
      return time.isPresent() ? timeout(name, time.get(), MAY_DAY) : cancelTimeout(name);
    }
    return time.isPresent() ? timeout(word, time.get()) : cancelTimeout(word);
  }
}
