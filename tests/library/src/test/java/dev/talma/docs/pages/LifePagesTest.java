package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The code of `docs/manual/supervision.md`.
@ExtendWith(TalmaExtension.class)
class LifePagesTest {
  record Line(String text) implements Request<Line, Integer> {}

  interface Printer extends AutoCloseable {
    void print(String text) throws IOException;

    @Override
    void close();
  }

  static Actor<Line> printing(Printer printer) {
    return (mailbox, ctx) -> {
      int lines = 0; // before the loop: runs at each start and restart
      for (var line : mailbox) { // ends when the actor is asked to stop
        printer.print(line.text());
        ctx.reply(line, ++lines);
      }
      printer.close(); // after the loop: the clean-up
    };
  }

  private static Printer printer(ActorRef<String> paper) {
    return new Printer() {
      @Override
      public void print(String text) throws IOException {
        if (text.isEmpty()) {
          throw new IOException("nothing to print");
        }
        paper.send(text);
      }

      @Override
      public void close() {
        paper.send("closed");
      }
    };
  }

  @Test
  void stoppedActorCleansUp(TestSystem system, Probe<String> paper) throws InterruptedException {
    ActorRef<Line> ref = system.spawn("printer", printing(printer(paper.ref())));
    ref.send(new Line("hello"));

    ref.stop(); // handles the messages that were sent before, then cleans up
    boolean ended = ref.awaitTermination(Duration.ofSeconds(10));

    assertTrue(ended);
    assertEquals(ExitReason.shutdown(), ref.exitReason().orElseThrow());
    paper.expect("hello");
    paper.expect("closed");
  }

  @Test
  void scopeEndsItsActors(TestSystem system, Probe<String> paper) {
    Printer printer = printer(paper.ref());

    try (var scope = system.scope()) {
      ActorRef<Line> ref = scope.spawn(printing(printer));
      int lines = ref.ask(new Line("hello"));
      assertEquals(1, lines);
    } // the actor has ended

    paper.expect("hello");
    paper.expect("closed");
  }

  @Test
  void restartedActorBeginsAfresh(TestSystem system, Probe<String> paper) {
    Printer printer = printer(paper.ref());

    Actor<Line> supervised =
        printing(printer).supervised(Restart.upTo(3).within(Duration.ofMinutes(1)));

    ActorRef<Line> ref = system.spawn("printer", supervised);
    ref.send(new Line(""));
    assertEquals(1, ref.ask(new Line("hello")));
    system.crashes().expect(ref, IOException.class);
  }

  @Test
  void decisionDependsOnException(TestSystem system, Probe<String> paper) {
    Printer printer = printer(paper.ref());

    Actor<Line> patient =
        printing(printer)
            .supervised(cause ->
                switch (cause) {
                  case IOException _ ->
                      Restart.always()
                          .backoff(Backoff.between(Duration.ofMillis(10), Duration.ofSeconds(30)));
                  default -> Supervision.stop();
                });

    ActorRef<Line> ref = system.spawn("printer", patient);
    ref.send(new Line(""));
    assertEquals(1, ref.ask(new Line("hello")));
    system.crashes().expect(ref, IOException.class);
  }

  @Test
  void parentRestartsWithItsChildren(TestSystem system, Probe<String> paper) {
    Printer printer = printer(paper.ref());

    Actor<Void> office =
        Actor.parent(ctx -> {
          ctx.spawn("letters", printing(printer).supervised(Restart.upTo(3)));
          ctx.spawn("invoices", printing(printer).supervised(Supervision.escalate()));
        });
    ActorRef<Void> ref = system.spawn("office", office.supervised(Restart.always()));

    system.settle();
    assertTrue(system.find("/office/invoices").isPresent());
    assertTrue(ref.isAlive());
  }
}
