package dev.talma.cluster.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests connections that are reset or stall between two living nodes. The nodes connect again, and
/// nothing is lost.
@Tag("long")
class BrokenConnectionsTest {
  /// The number of bytes after which the test disturbs a link. While the counters move, the nodes
  /// send more than 600,000 bytes over this link. So the disturbance comes in the middle of the
  /// move.
  private static final int MIDDLE = 200_000;

  @ParameterizedTest
  @ValueSource(ints = {0, 6})
  @Timeout(120)
  @Tag("C-38")
  void countersKeepTheirValueWhenANodeJoins(int seconds) {
    Counters counters = new Counters(2000, 2000);
    try (var nodes = new ProxiedNodes(s -> s.withTypes(counters.type))) {
      nodes.start("a", "b");
      counters.add(nodes.node("a"));
      disturb(nodes.link("b", "c"), seconds);
      nodes.start("c");
      counters.assertNothingLost(nodes.node("a"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 6})
  @Timeout(120)
  @Tag("C-38")
  @Tag("C-48")
  void countersKeepTheirValueWhenANodeLeaves(int seconds) {
    Counters counters = new Counters(2000, 2000);
    try (var nodes = new ProxiedNodes(s -> s.withTypes(counters.type))) {
      nodes.start("a", "b", "c");
      counters.add(nodes.node("a"));
      disturb(nodes.link("b", "c"), seconds);
      nodes.leave("c");
      nodes.awaitAgreement();
      counters.assertNothingLost(nodes.node("a"));
    }
  }

  /// Resets the link if `seconds` is 0, and otherwise stalls the link for this time.
  private static void disturb(Link link, int seconds) {
    link.after(
        MIDDLE,
        () -> {
          if (seconds == 0) {
            link.reset();
          } else {
            link.stall(Duration.ofSeconds(seconds));
          }
        });
  }

  @Test
  @Tag("C-18")
  void countersWithLargeStatesKeepTheirValue() {
    Counters counters = new Counters(10, 5_000_000);
    try (var nodes = new ProxiedNodes(s -> s.withTypes(counters.type))) {
      nodes.start("a");
      counters.add(nodes.node("a"));
      nodes.start("b");
      counters.assertNothingLost(nodes.node("a"));
    }
  }

  sealed interface Log {
    record Entry(int number) implements Log {}

    record Later() implements Log, Request<Log, String> {}

    record All() implements Log, Request<Log, List<Integer>> {}
  }

  record Find() implements Request<Find, ActorRef<Log>> {}

  private static Handler<Log> log() {
    Queue<Integer> numbers = new ConcurrentLinkedQueue<>();
    Queue<ReplyTo<String>> askers = new ConcurrentLinkedQueue<>();
    return (msg, ctx) -> {
      switch (msg) {
        case Log.Entry(int number) -> numbers.add(number);
        case Log.Later later -> askers.add(ctx.deferReply(later));
        case Log.All all -> {
          askers.forEach(asker -> asker.reply("done"));
          ctx.reply(all, List.copyOf(numbers));
        }
      }
    };
  }

  @Test
  @Tag("C-8")
  @Tag("C-14")
  void messagesArriveOnceAndInOrderWhileConnectionsAreReset() throws Exception {
    int count = 200_000 * Integer.getInteger("talma.rounds", 1);
    AtomicReference<ActorRef<Log>> spawned = new AtomicReference<>();
    ActorType<Find> finder =
        ActorType.of(
                "finder",
                Find.class,
                () -> Actor.handler(() -> (msg, ctx) -> ctx.reply(msg, spawned.get())))
            .withConstantInitialState()
            .withRole("log");
    try (var nodes = new ProxiedNodes(s -> s.withTypes(finder).withTiming(Timing.wan()))) {
      spawned.set(
          nodes
              .join("log", s -> s.withRoles("log"))
              .spawn(Actor.handler(BrokenConnectionsTest::log)));
      nodes.start("writer");
      // this actor has no name, so it stays on its node even if the nodes disagree on the members
      ActorRef<Log> log = nodes.node("writer").actor(finder, "it").ask(new Find());
      Queue<ExitReason> ends = new ConcurrentLinkedQueue<>();
      nodes
          .node("writer")
          .spawn(
              (Actor<ExitReason>)
                  (mailbox, ctx) -> {
                    ctx.monitor(log, down -> down.reason());
                    mailbox.forEach(ends::add);
                  });
      CompletableFuture<String> later = log.askAsync(new Log.Later(), Duration.ofSeconds(50));
      for (int i = 0; i < count; i++) {
        if (i % 20_000 == 10_000) {
          nodes.link("log", "writer").reset();
        }
        log.send(new Log.Entry(i));
      }
      List<Integer> numbers = log.ask(new Log.All(), Duration.ofSeconds(50));
      assertEquals(-1, firstDifference(numbers), "index of the first wrong number");
      assertEquals(count, numbers.size());
      assertEquals("done", later.get(20, TimeUnit.SECONDS));
      assertEquals(List.of(), List.copyOf(ends), "the monitor has reported an end");
    }
  }

  private static int firstDifference(List<Integer> numbers) {
    return IntStream.range(0, numbers.size())
        .filter(i -> numbers.get(i) != i)
        .findFirst()
        .orElse(-1);
  }
}
