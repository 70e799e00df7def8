package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what the failure of an `askAsync` says about its caller, also at a high rate.
class AskAsyncCallerTest {
  private static final int ASKS = 5_000;

  record Get() implements Request<Get, Integer> {}

  @Test
  @Tag("F-10")
  void eachFailureNamesItsCallerAndLaterOnesHaveTheirStacks() {
    try (var system = ActorSystem.create("shop")) {
      List<String> first = failedBurst(system);
      String thread = "called by the thread " + Thread.currentThread().threadId();
      assertTrue(first.subList(0, 1_000).stream().allMatch(it -> it.contains("failedBurst")));
      assertTrue(first.stream().allMatch(it -> it.contains("failedBurst") || it.contains(thread)));

      if (first.stream().anyMatch(it -> it.contains(thread))) { // unless the machine is very slow
        assertEquals(
            ASKS, failedBurst(system).stream().filter(it -> it.contains("failedBurst")).count());
      }
    }
  }

  /// {@return the stack traces of many asks, which fail after the last one has been made}
  private static List<String> failedBurst(ActorSystem system) {
    ActorRef<Get> silent = system.spawn(Actor.handler(() -> (get, ctx) -> ctx.deferReply(get)));
    List<CompletableFuture<Integer>> asks = new ArrayList<>();
    for (int i = 0; i < ASKS; i++) {
      asks.add(silent.askAsync(new Get(), Duration.ofMinutes(1)));
    }
    silent.stop();
    return asks.stream()
        .map(ask -> assertThrows(CompletionException.class, ask::join).getCause())
        .map(failure -> Arrays.toString(failure.getStackTrace()))
        .toList();
  }
}
