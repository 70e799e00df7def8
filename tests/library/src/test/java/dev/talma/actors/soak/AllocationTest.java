package dev.talma.actors.soak;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.actors.stress.ActorStyle;
import dev.talma.support.JavaProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Limits the memory that a message allocates. The time of a message depends on other programs on
/// the machine, but its memory does not. So this test notices on every machine if a change makes
/// messages more expensive.
///
/// The measurement runs in a JVM of its own, and counts the bytes of all threads. This JVM uses
/// only the compiler C1, which removes no allocations. So the result does not depend on how much
/// code the JVM has compiled.
@Tag("long")
class AllocationTest {
  private static final int ACTORS = 1_000;
  private static final int MOST_ROUNDS = 1_000;

  /// The limits are a few bytes above the memory that the code needs today: 49, 56 and 177 to 181
  /// bytes. A new object needs at least 16 bytes, so it exceeds the limit.
  ///
  /// The memory for an ask of an event-driven actor is not tested, because it depends on time: if
  /// no message comes, the worker thread looks for work a few times, and then parks.
  private enum Operation {
    MESSAGE_TO_EVENT_DRIVEN_ACTOR(ActorStyle.HANDLER, false, 62),
    MESSAGE_TO_LOOP_ACTOR(ActorStyle.LOOP, false, 70),
    ASK_OF_LOOP_ACTOR(ActorStyle.LOOP, true, 192);

    private final ActorStyle style;
    private final boolean ask;
    private final int limit;

    Operation(ActorStyle style, boolean ask, int limit) {
      this.style = style;
      this.ask = ask;
      this.limit = limit;
    }

    void check(double bytes) {
      System.out.printf("%s: %.0f bytes, at most %d%n", this, bytes, limit);
      assertTrue(
          bytes <= limit,
          () ->
              """
              %s allocates %.0f bytes, and the limit is %d.
              Look for a new object on the way of a message. To find it, run the main method of
              AllocationTest with -XX:StartFlightRecording. If the object is worth its memory, \
              raise the limit in AllocationTest, and give the reason in the commit.\
              """
                  .formatted(this, bytes, limit));
    }
  }

  private sealed interface Message {
    /// Opens the latch by one.
    record Hello(CountDownLatch handled) implements Message {}

    record Get() implements Message, Request<Message, Integer> {}
  }

  @Test
  void messagesAllocateAtMostTheirLimits() throws IOException {
    Process process = JavaProcess.start(AllocationTest.class, Redirect.INHERIT);
    List<String> output;
    try (var reader = process.inputReader()) {
      output = reader.readAllLines();
    } finally {
      process.destroyForcibly();
    }
    assertEquals(Operation.values().length, output.size(), output::toString);
    assertAll(
        output.stream()
            .map(line -> line.split(" "))
            .map(words -> () -> Operation.valueOf(words[0]).check(Double.parseDouble(words[1]))));
  }

  /// Prints the name and the bytes of each [Operation].
  static void main() throws InterruptedException {
    for (Operation operation : Operation.values()) {
      Actor<Message> actor =
          operation.style.of((message, ctx) -> {
            switch (message) {
              case Message.Hello(CountDownLatch handled) -> handled.countDown();
              case Message.Get get -> ctx.reply(get, 1);
            }
          });
      try (ActorSystem system = ActorSystem.create("allocation")) {
        List<ActorRef<Message>> refs =
            Stream.generate(() -> system.spawn(actor)).limit(ACTORS).toList();
        System.out.println(operation + " " + leastBytes(refs, operation));
      }
    }
  }

  /// {@return the bytes for each message, in the round with the fewest bytes} In other rounds,
  /// classes are loaded, code is not compiled yet, or other threads of the JVM allocate memory. The
  /// rounds end when one is within the limit.
  private static double leastBytes(List<ActorRef<Message>> refs, Operation operation)
      throws InterruptedException {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < MOST_ROUNDS && least > (long) operation.limit * refs.size(); i++) {
      long before = threads.getTotalThreadAllocatedBytes();
      if (operation.ask) {
        refs.forEach(_ -> refs.getFirst().ask(new Message.Get()));
      } else {
        var handled = new CountDownLatch(refs.size());
        var hello = new Message.Hello(handled);
        refs.forEach(ref -> ref.send(hello));
        handled.await();
      }
      least = Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
    }
    return (double) least / refs.size();
  }
}
