package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskTimeoutException;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Style;
import dev.talma.spi.Metrics;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

/// Tests that a system with metrics behaves as one without them.
@BothStyles
class WatchedSystemTest {
  private static final Duration NEVER = Duration.ofHours(1);
  private static final Metrics.Recorder SILENT =
      (Metrics.Recorder)
          Proxy.newProxyInstance(
              Metrics.class.getClassLoader(),
              new Class<?>[] {Metrics.Recorder.class},
              (_, _, _) -> null);

  record Next(boolean crashes) implements Request<Next, String> {}

  @Parameter Style style;
  private final ActorSystem system =
      ActorSystem.create("shop", s -> s.withMetrics(_ -> SILENT).withAskTimeout(NEVER));

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  @Tag("V-21")
  void askOfChildThatWaitsForRoomEndsWhenTheParentCrashes() throws Exception {
    Gate crash = Gate.closed("the crash");
    var childThread = new CompletableFuture<Thread>();
    var timeout = new CompletableFuture<AskTimeoutException>();
    ActorRef<Next> parent =
        system.spawn(
            style
                .<Next>of((next, ctx) -> {
                  if (next.crashes()) {
                    ActorRef<Next> self = ctx.self();
                    self.send(new Next(false)); // fills the mailbox
                    var _ =
                        ctx.<Void>spawn((_, _) -> {
                          childThread.complete(Thread.currentThread());
                          timeout.complete(
                              assertThrows(
                                  AskTimeoutException.class, () -> self.ask(new Next(false))));
                        });
                    crash.pass();
                    throw new IOException("on purpose");
                  }
                })
                .bounded(1, Overflow.BLOCK)
                .supervised(Restart.always()));
    parent.send(new Next(true));
    Await.until("the blocked ask", () -> childThread.join().getState().name().endsWith("WAITING"));
    crash.open();
    String message = timeout.get(30, TimeUnit.SECONDS).getMessage();
    assertTrue(message.contains("it takes no message until"), message);
  }
}
