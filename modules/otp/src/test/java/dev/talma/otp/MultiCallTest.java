package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.AskTimeoutException;
import dev.talma.NoProcessException;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests calls that send one request to several servers.
class MultiCallTest {
  private final TestSystem system = TestSystem.create("test");

  @AfterEach
  void close() {
    system.close();
  }

  private List<ActorRef<Counter.Message>> startCounters() {
    List<ActorRef<Counter.Message>> counters = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      ActorRef<Counter.Message> counter = GenServer.start(system, "counter-" + i, Counter::new);
      int _ = GenServer.call(counter, new Counter.Message.Add(i));
      counters.add(counter);
    }
    return counters;
  }

  @Test
  @Tag("GS-29")
  void repliesComeByServerInTheOrderOfTheCall() {
    List<ActorRef<Counter.Message>> counters = startCounters();
    MultiReply<Counter.Message, Integer> counts =
        GenServer.multiCall(counters, new Counter.Message.Get(), Duration.ofSeconds(1));
    int sum = counts.replies().values().stream().mapToInt(count -> count).sum();
    assertEquals(6, sum);
    assertEquals(counters, List.copyOf(counts.replies().keySet()));
    assertTrue(counts.failures().isEmpty(), counts.toString());
  }

  @Test
  @Tag("GS-29")
  void failuresOfSomeServersDoNotHideTheRepliesOfTheOthers() {
    List<ActorRef<Counter.Message>> counters = startCounters();
    ActorRef<Counter.Message> ended = counters.getFirst();
    GenServer.stop(ended);
    ActorRef<Counter.Message> silent = startSilent();
    counters.add(silent);
    MultiReply<Counter.Message, Integer> counts =
        GenServer.multiCall(counters, new Counter.Message.Get(), Duration.ofMillis(200));
    assertEquals(List.of(2, 3), List.copyOf(counts.replies().values()));
    assertEquals(List.of(ended, silent), List.copyOf(counts.failures().keySet()));
    assertInstanceOf(NoProcessException.class, counts.failures().get(ended));
    assertInstanceOf(AskTimeoutException.class, counts.failures().get(silent));
  }

  @Test
  @Tag("GS-29")
  void interruptEndsWait() {
    Thread.currentThread().interrupt();
    assertThrows(
        AskInterruptedException.class,
        () ->
            GenServer.multiCall(
                List.of(startSilent()), new Counter.Message.Get(), Duration.ofSeconds(10)));
    assertTrue(Thread.interrupted());
  }

  /// {@return an actor that never replies}
  private ActorRef<Counter.Message> startSilent() {
    return system.spawn(
        Actor.handler(() ->
            (message, ctx) -> {
              if (message instanceof Counter.Message.Get get) {
                var _ = ctx.deferReply(get);
              }
            }));
  }
}
