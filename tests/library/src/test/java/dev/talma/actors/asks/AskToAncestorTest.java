package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.Overflow;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.actors.contract.Style;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the blocking asks of a child whose end an ancestor awaits. No timeout can end these waits.
class AskToAncestorTest {
  private static final Duration NEVER = Duration.ofHours(1);
  private static final String REASON = "it takes no message until";

  record Get(String what) implements Request<Get, String> {}

  private final ActorSystem system =
      ActorSystem.create("family", s -> s.withAskTimeout(NEVER).withStopTimeout(NEVER));
  private final Gate gate = Gate.closed("the parent's last message");
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final CompletableFuture<ReplyTo<String>> deferred = new CompletableFuture<>();
  private final CompletableFuture<String> outcome = new CompletableFuture<>();
  private final CompletableFuture<Thread> childThread = new CompletableFuture<>();
  private volatile Actor<String> child = (_, _) -> {};

  @AfterEach
  void close() {
    system.close();
  }

  private Actor<Get> parent(Style style) {
    return style
        .<Get>of((get, ctx) -> {
          switch (get.what()) {
            case "spawn" -> {
              var _ = ctx.spawn("child", child);
            }
            case "scope" -> {
              try (var scope = ctx.scope()) {
                var _ = scope.spawn(child);
              }
            }
            case "await" -> {
              ActorRef<String> awaited = ctx.spawn("child", child);
              awaited.stop();
              boolean _ = awaited.awaitTermination(Duration.ofDays(1));
            }
            case "await briefly" -> {
              ActorRef<String> awaited = ctx.spawn("child", child);
              awaited.stop();
              boolean _ = awaited.awaitTermination(Duration.ofMillis(100));
            }
            case "spawn and crash" -> {
              var _ = ctx.spawn("child", child);
              gate.pass();
              throw new IOException("crash");
            }
            case "crash" -> throw new IOException("crash");
            case "stop" -> ctx.stopNow();
            case "defer" -> deferred.complete(ctx.deferReply(get));
            default -> {
              handled.add(get.what());
              ctx.reply(get, "parent");
            }
          }
        })
        .supervised(Restart.always());
  }

  private ActorRef<Get> named(Style style) {
    return system.actor(ActorType.of("parent", Get.class, () -> parent(style)), "a");
  }

  private void record(Callable<String> call) throws Exception {
    childThread.complete(Thread.currentThread());
    try {
      outcome.complete(call.call());
    } catch (AskTimeoutException e) {
      outcome.complete(e.getMessage());
    }
  }

  private Actor<String> cleanUp(Callable<String> call) {
    return (mailbox, _) -> {
      mailbox.forEach(_ -> {});
      record(call);
    };
  }

  private void expectEarlyTimeout(ActorRef<Get> parent) {
    assertTrue(outcome.join().contains(REASON), outcome.join());
    assertEquals("parent", parent.ask(new Get("afterwards")));
    assertFalse(handled.contains("late"));
  }

  @ParameterizedTest
  @Tag("F-12")
  @CsvSource({"LOOP, crash", "HANDLER, crash", "LOOP, stop", "HANDLER, stop"})
  void askInTheCleanUpOfAGrandchildTimesOutAtOnce(Style style, String end) {
    ActorRef<Get> parent = named(style);
    var hasGrandchild = new CompletableFuture<ActorRef<String>>();
    child =
        (mailbox, ctx) -> {
          hasGrandchild.complete(ctx.spawn(cleanUp(() -> parent.ask(new Get("late")))));
          mailbox.forEach(_ -> {});
        };
    parent.send(new Get("spawn"));
    var _ = hasGrandchild.join();
    parent.send(new Get(end));
    expectEarlyTimeout(parent);
  }

  @ParameterizedTest
  @Tag("F-12")
  @EnumSource
  void askTimesOutAtOnceWhileTheParentClosesAScope(Style style) {
    ActorRef<Get> parent = system.spawn(parent(style));
    child = cleanUp(() -> parent.ask(new Get("late")));
    parent.send(new Get("scope"));
    expectEarlyTimeout(parent);
  }

  @ParameterizedTest
  @Tag("F-12")
  @EnumSource
  void askTimesOutAtOnceWhileTheParentAwaitsTheChildWithoutAnEnd(Style style) {
    ActorRef<Get> parent = system.spawn(parent(style));
    child = cleanUp(() -> parent.ask(new Get("late")));
    parent.send(new Get("await"));
    expectEarlyTimeout(parent);
  }

  @ParameterizedTest
  @Tag("F-12")
  @EnumSource
  void askGetsItsReplyAfterAShortWaitOfTheParent(Style style) {
    ActorRef<Get> parent = system.spawn(parent(style));
    child = cleanUp(() -> parent.ask(new Get("late")));
    parent.send(new Get("await briefly"));
    assertEquals("parent", outcome.join());
  }

  @ParameterizedTest
  @Tag("F-12")
  @CsvSource({"LOOP, false", "HANDLER, false", "LOOP, true", "HANDLER, true"})
  void askThatWaitsInTheMailboxOrForRoomEndsWhenTheParentCrashes(Style style, boolean isFull) {
    ActorRef<Get> parent = system.spawn(parent(style).bounded(1, Overflow.BLOCK));
    child =
        (_, _) -> {
          if (isFull) {
            parent.send(new Get("filler"));
          }
          record(() -> parent.ask(new Get("late")));
        };
    parent.send(new Get("spawn and crash"));
    Await.until(
        "the blocked ask",
        () -> parent.waiting() == 1 && childThread.join().getState().name().endsWith("WAITING"));
    gate.open();
    expectEarlyTimeout(parent);
  }

  @ParameterizedTest
  @Tag("F-12")
  @EnumSource
  void takenRequestStillGetsItsReply(Style style) {
    ActorRef<Get> parent = named(style);
    child = (_, _) -> record(() -> parent.ask(new Get("defer")));
    parent.send(new Get("spawn"));
    ReplyTo<String> asker = deferred.join();
    ActorRef<?> running = system.find("/parent:a/child").orElseThrow();
    parent.send(new Get("stop"));
    Await.until("the stop of the child", () -> running.waiting() > 0);
    asker.reply("deferred");
    assertEquals("deferred", outcome.join());
  }

  @ParameterizedTest
  @Tag("F-12")
  @EnumSource
  void childOfTheNextRunReachesItsParent(Style style) {
    ActorRef<Get> parent = system.spawn(parent(style));
    child = (mailbox, _) -> mailbox.forEach(_ -> {});
    parent.send(new Get("spawn"));
    parent.send(new Get("crash"));
    assertEquals("parent", parent.ask(new Get("restarted")));
    child = (_, _) -> record(() -> parent.ask(new Get("hello")));
    parent.send(new Get("spawn"));
    assertEquals("parent", outcome.join());
  }

  @ParameterizedTest
  @Tag("F-12")
  @EnumSource
  void childThatRepeatsItsAskWaitsAfterAThousandAttempts(Style style) {
    ActorRef<Get> parent = system.spawn(parent(style));
    var early = new AtomicInteger();
    child =
        cleanUp(() -> {
          while (true) {
            try {
              return parent.ask(new Get("late"), Duration.ofMillis(20));
            } catch (AskTimeoutException e) {
              if (!e.getMessage().contains(REASON)) {
                return "waited";
              }
              early.incrementAndGet();
            }
          }
        });
    parent.send(new Get("spawn"));
    parent.send(new Get("crash"));
    assertEquals("waited", outcome.join());
    assertEquals(1_000, early.get());
  }
}
