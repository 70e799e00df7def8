package dev.talma.actors.mailboxes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.actors.contract.ReceiveContract;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests selective receives that check only the messages after a mark.
class MarkTest extends ReceiveContract {
  @Test
  @Tag("R-3")
  void receiveWithMarkSeesOnlyLaterMessages() {
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> {
              Mailbox.Mark mark = mailbox.mark();
              journal.add("took " + mailbox.receive(mark, is("a"), Duration.ZERO));
              int[] looks = {0};
              Optional<String> taken =
                  mailbox.receive(
                      mark,
                      line -> {
                        looks[0]++;
                        return is("a").apply(line);
                      },
                      AGES);
              journal.add("took " + taken + " after " + looks[0] + " looks");
            },
            "a",
            "b");
    system.settle();
    journal.expect("took Optional.empty");
    reader.send(text("c"));
    reader.send(text("a"));
    system.settle();
    journal.expect(
        "took Optional.empty", "took Optional[a] after 2 looks", "loop a", "loop b", "loop c");
  }

  @Test
  @Tag("R-3")
  void markIsNoMessage() {
    script((mailbox, _) -> mailbox.mark(), "a", "b");
    system.settle();
    journal.expect("loop a", "loop b");
    assertEquals(3, system.counters().handled());
  }

  @Test
  @Tag("R-3")
  void newMarkInvalidatesOlderMark() {
    script(
        (mailbox, _) -> {
          Mailbox.Mark former = mailbox.mark();
          Mailbox.Mark newer = mailbox.mark();
          IllegalStateException isVoid =
              assertThrows(
                  IllegalStateException.class,
                  () -> mailbox.receive(former, is("a"), Duration.ZERO));
          assertSays(isVoid, "void", "/reader");
          journal.add("took " + mailbox.receive(newer, is("a"), Duration.ZERO));
        },
        "a");
    system.settle();
    journal.expect("took Optional.empty", "loop a");
  }

  @Test
  @Tag("R-3")
  void receiveWithMarkThatLoopHasPassedSeesEveryMessage() {
    ActorRef<Line> reader = system.spawn("reader", reader());
    Mailbox.Mark[] mark = new Mailbox.Mark[1];
    reader.send(new Line.Turn((mailbox, _) -> mark[0] = mailbox.mark()));
    reader.send(text("a"));
    Gate gate = system.gate("a is behind it");
    reader.send(
        new Line.Turn((mailbox, _) -> {
          gate.pass();
          journal.add("took " + mailbox.receive(mark[0], is("c"), Duration.ZERO));
          journal.add("took " + mailbox.receive(mark[0], is("c"), Duration.ZERO));
        }));
    gate.awaitArrival();
    reader.send(text("b"));
    reader.send(text("c"));
    gate.open();
    journal.await("loop a", "took Optional[c]", "took Optional.empty", "loop b");
  }

  @Test
  @Tag("R-3")
  void markOfAnotherMailboxIsVoid() {
    ActorRef<Line> other = system.spawn("other", reader());
    CompletableFuture<Mailbox.Mark> mark = new CompletableFuture<>();
    other.send(new Line.Turn((mailbox, _) -> mark.complete(mailbox.mark())));
    Mailbox.Mark foreign = value(mark);
    script((mailbox, _) -> {
      assertThrows(
          IllegalStateException.class, () -> mailbox.receive(foreign, is("a"), Duration.ZERO));
      assertThrows(
          IllegalArgumentException.class,
          () -> mailbox.receive(new Mailbox.Mark() {}, is("a"), Duration.ZERO));
      journal.add("done");
    });
    journal.await("done");
  }

  @Test
  @Tag("R-3")
  void receiveWithMarkCanWaitWithoutTimeout() {
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> {
              Mailbox.Mark mark = mailbox.mark();
              journal.add("took " + mailbox.receive(mark, is("a")));
            },
            "a",
            "b");
    system.settle();
    system.advance(AGES);
    journal.expect();
    reader.send(text("a"));
    journal.await("took a", "loop a", "loop b");
  }

  /// If the time to set a mark grew with the number of waiting messages, this test would take
  /// minutes.
  @Test
  @Tag("R-3")
  void costOfMarkDoesNotDependOnWaitingMessages() {
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> {
              for (int i = 0; i < 1_000_000; i++) {
                Mailbox.Mark mark = mailbox.mark();
                if (i % 100_000 == 0) {
                  journal.add("took " + mailbox.receive(mark, is("0"), Duration.ZERO));
                }
              }
              journal.clear();
            },
            IntStream.range(0, 100_000).mapToObj(String::valueOf).toArray(String[]::new));
    journal.awaitLine("loop 99999");
    reader.stop(); // not earlier: a stop ends a receive
    awaitEnd(reader);
    assertEquals("loop 0", journal.lines().getFirst());
    assertEquals("loop 99999", journal.lines().getLast());
    assertEquals(100_000, journal.lines().size());
  }

  /// The test keeps two lists: all waiting messages, and the waiting messages after the mark. After
  /// each step, the mailbox must show the same messages.
  @Test
  @Tag("R-3")
  void marksAreRightHoweverMessagesComeAndGo() {
    for (long seed = 1; seed <= 300; seed++) {
      Random random = new Random(seed);
      String[] failure = new String[1];
      Actor<Line> actor =
          (seed % 3 == 0) ? reader().bounded(1_000, Overflow.DROP_OLDEST) : reader();
      ActorRef<Line> reader =
          script(actor, (mailbox, ctx) -> failure[0] = new Marks(mailbox, ctx, random).play());
      reader.stop();
      awaitEnd(reader);
      assertNull(failure[0], "seed " + seed);
    }
  }

  /// Sets marks, takes messages, puts messages on hold and redelivers them, in random order.
  private static final class Marks {
    private final Mailbox<Line> mailbox;
    private final Context<Line> ctx;
    private final Random random;
    private final List<String> waiting = new ArrayList<>();
    private final List<String> later = new ArrayList<>();
    private final Deque<Held<Line>> held = new ArrayDeque<>();
    private Mailbox.Mark mark;
    private int sent;

    Marks(Mailbox<Line> mailbox, Context<Line> ctx, Random random) {
      this.mailbox = mailbox;
      this.ctx = ctx;
      this.random = random;
      this.mark = mailbox.mark();
    }

    /// {@return a description of the first mistake; null if there was none}
    String play() {
      for (int step = 0; step < 200; step++) {
        switch (random.nextInt(6)) {
          case 0, 1 -> {
            String text = "m" + sent++;
            ctx.self().send(text(text));
            waiting.add(text);
            later.add(text);
          }
          case 2 -> {
            mark = mailbox.mark();
            later.clear();
          }
          case 3 -> take(any());
          case 4 -> {
            if (take(any())) {
              held.push(BehaviourContext.of(ctx).hold());
            }
          }
          default -> {
            if (!held.isEmpty()) {
              Held<Line> back = held.pop();
              back.redeliver();
              waiting.addFirst(((Line.Text) back.message()).text());
            }
          }
        }
        List<String> seen = new ArrayList<>();
        Optional<String> _ = mailbox.receive(mark, noting(seen), Duration.ZERO);
        List<String> all = new ArrayList<>();
        Optional<String> _ = mailbox.receive(noting(all), Duration.ZERO);
        if (!seen.equals(later) || !all.equals(waiting)) {
          return "after step "
              + step
              + ": "
              + seen
              + " of "
              + all
              + " instead of "
              + later
              + " of "
              + waiting;
        }
      }
      return null;
    }

    private static Function<Line, Selection<String>> noting(List<String> seen) {
      return line -> {
        seen.add(((Line.Text) line).text());
        return Selection.skip();
      };
    }

    private String any() {
      return waiting.isEmpty() ? "none" : waiting.get(random.nextInt(waiting.size()));
    }

    private boolean take(String text) {
      waiting.remove(text);
      later.remove(text);
      return mailbox.receive(is(text), Duration.ZERO).isPresent();
    }
  }

  @Test
  @Tag("R-3")
  void markDoesNotOutliveRestart() {
    Mailbox.Mark[] mark = new Mailbox.Mark[1];
    ActorRef<Line> reader = system.spawn("reader", reader().supervised(Restart.always()));
    reader.send(
        new Line.Turn((mailbox, _) -> {
          mark[0] = mailbox.mark();
          throw new IllegalStateException("on purpose");
        }));
    reader.send(
        new Line.Turn((mailbox, _) -> {
          assertThrows(
              IllegalStateException.class, () -> mailbox.receive(mark[0], is("a"), Duration.ZERO));
          journal.add("done");
        }));
    journal.await("done");
  }
}
