package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.StoreAdmin;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// A command that has ended.
record Run(int exitCode, String out, String err) {

  static Run of(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] args = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    int exitCode =
        TalmaCli.commandLine(args)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(args);
    return new Run(exitCode, out.toString(), err.toString());
  }

  /// Runs a command that leaves a request for a program. The program looks for requests every 5 s, so
  /// its clock advances while the request waits.
  static Run servedBy(ActorSystem program, VirtualTime time, Object... arguments) {
    var run = CompletableFuture.supplyAsync(() -> of(arguments), Thread::startVirtualThread);
    StoreAdmin admin = program.settings().store().orElseThrow().admin().orElseThrow();
    Await.until(
        "the command has ended",
        () -> {
          if (!admin.requested().isEmpty()) {
            time.advance(Duration.ofSeconds(1));
          }
          return run.isDone();
        });
    return run.join();
  }

  /// {@return the output} Fails unless the command has succeeded, and has printed all parts.
  String prints(String... parts) {
    assertEquals(0, exitCode, toString());
    for (String part : parts) {
      assertTrue(out.contains(part), part + " is not in " + this);
    }
    return out;
  }

  void fails(int expected, String part) {
    assertEquals(expected, exitCode, toString());
    assertTrue(err.contains(part), part + " is not in " + this);
  }
}
