package dev.talma.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.plumbing.SystemMessages;
import dev.talma.plumbing.SystemRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests actors that call `System.exit` while a shutdown hook closes their system. Each test runs
/// in a new JVM.
@Tag("gate")
class ExitTest {

  @Test
  @Tag("CL-5")
  void actorThatHasCalledExitIsNotWaitedFor() throws IOException, InterruptedException {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectErrorStream(true)
            .start();
    String said = new String(program.getInputStream().readAllBytes(), UTF_8);
    assertTrue(program.waitFor(30, TimeUnit.SECONDS), said);
    assertEquals(3, program.exitValue(), said);
    assertTrue(said.contains("exit:/handler has called System.exit"), said);
    assertTrue(said.contains("exit:/late has called System.exit"), said);
    assertTrue(said.contains("the child has cleaned up"), said);
    assertTrue(said.contains("the system has closed"), said);
    assertTrue(!said.contains("is killed"), said);
  }

  private record Question() implements SystemRequest<String> {}

  /// One actor calls `System.exit` while it handles a message, and another actor calls it in its
  /// clean-up.
  static final class Program {
    private Program() {}

    static void main() throws InterruptedException {
      ActorSystem system = ActorSystem.create("exit");
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                system.close();
                IO.println("the system has closed");
              }));
      Actor<String> child =
          (mailbox, _) -> {
            for (String _ : mailbox) {}
            IO.println("the child has cleaned up");
          };
      ActorRef<String> handler =
          system.spawn(
              "handler",
              Actor.handler(() ->
                  new Handler<String>() {
                    @Override
                    public void init(Context<String> ctx) {
                      ctx.spawn(child);
                    }

                    @Override
                    public void handle(String message, Context<String> ctx) {
                      ActorRef<String> self = ctx.self();
                      Actor<String> asker =
                          (_, _) -> SystemMessages.ask(self, new Question(), Duration.ofMinutes(1));
                      assertNotNull(ctx.spawn(asker)); // this child does not end by itself
                      System.exit(3);
                    }
                  }));
      system.spawn(
          "late",
          (mailbox, _) -> {
            for (Object _ : mailbox) {}
            System.exit(4);
          });
      handler.send("exit");
      new CountDownLatch(1).await();
    }
  }
}
