package dev.talma.actors.contract;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.Request;
import dev.talma.Selection;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.function.Function;

/// The common parts of the tests of selective receive, which only loop actors can use. In these
/// tests, a *reader* is an actor whose messages are lines of text.
public abstract class ReceiveContract extends Contract {
  public static final Duration SECOND = Duration.ofSeconds(1);

  @Override
  public Style style() {
    return Style.LOOP;
  }

  /// The messages of the reader.
  public sealed interface Line {
    record Text(String text) implements Line {}

    /// Runs an action.
    record Turn(Deed deed) implements Line {}

    /// A request that contains the code to handle it.
    record Ask(Deed deed) implements Line, Request<Line, String> {}
  }

  @FunctionalInterface
  public interface Deed {
    void in(Mailbox<Line> mailbox, Context<Line> ctx) throws Exception;
  }

  public Actor<Line> reader() {
    return (mailbox, ctx) -> {
      for (Line line : mailbox) {
        switch (line) {
          case Line.Text(String text) -> journal.add("loop " + text);
          case Line.Turn(Deed deed) -> deed.in(mailbox, ctx);
          case Line.Ask(Deed deed) -> deed.in(mailbox, ctx);
        }
      }
    };
  }

  public static Line text(String text) {
    return new Line.Text(text);
  }

  public static Function<Line, Selection<String>> is(String wanted) {
    return line ->
        line instanceof Line.Text(String text) && text.equals(wanted)
            ? Selection.take(text)
            : Selection.skip();
  }

  /// Starts a reader actor, fills its mailbox with lines, and then makes the reader run the given
  /// action.
  public ActorRef<Line> script(Deed deed, String... waiting) {
    return script(reader(), deed, waiting);
  }

  public ActorRef<Line> script(Actor<Line> actor, Deed deed, String... waiting) {
    ActorRef<Line> reader = system.spawn("reader", actor);
    Gate gate = system.gate("the lines wait");
    reader.send(
        new Line.Turn((mailbox, ctx) -> {
          gate.pass();
          deed.in(mailbox, ctx);
        }));
    gate.awaitArrival();
    for (String line : waiting) {
      reader.send(text(line));
    }
    gate.open();
    return reader;
  }
}
