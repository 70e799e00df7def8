package dev.talma.durable.overload;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/// A node whose busy loops all share one carrier thread, because the other carriers are blocked. It
/// prints `> loops: fair` if the loops take short turns.
final class OneFreeCarrierNode {
  private static final int CARRIERS = Integer.getInteger("jdk.virtualThreadScheduler.parallelism");
  private static final int LOOPS = 16;
  private static final int LINES = 40_000;
  private static final long NANOS_OF_A_LINE = 50_000;

  /// Twice as many lines as fit into the longest time slice. A slow machine only lowers the number.
  private static final int MAX_LINES_OF_A_TURN = 40;

  private final CountDownLatch linesLeft = new CountDownLatch(LINES);
  private final AtomicReference<Object> running = new AtomicReference<>();
  private final AtomicInteger turns = new AtomicInteger();

  public static void main(String[] args) throws InterruptedException {
    new OneFreeCarrierNode().run();
    Runtime.getRuntime().halt(0);
  }

  private void run() throws InterruptedException {
    var system = ActorSystem.create("import");
    blockCarriers(CARRIERS - 1);
    Actor<String> loop =
        (mailbox, ctx) -> {
          for (String line : mailbox) {
            importLine(mailbox);
            ctx.self().send(line);
          }
        };
    for (int i = 0; i < LOOPS; i++) {
      system.spawn(loop).send("line");
    }
    linesLeft.await();
    int average = LINES / turns.get();
    IO.println("> loops: " + (average <= MAX_LINES_OF_A_TURN ? "fair" : average + " lines a turn"));
  }

  private void importLine(Object loop) {
    if (!loop.equals(running.getAndSet(loop))) {
      turns.incrementAndGet();
    }
    long end = System.nanoTime() + NANOS_OF_A_LINE;
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
    linesLeft.countDown();
  }

  /// A read from a file keeps its carrier as a long computation does, but it needs no core. Nothing is
  /// ever written to the standard input.
  private static void blockCarriers(int count) throws InterruptedException {
    var blocked = new CountDownLatch(count);
    for (int i = 0; i < count; i++) {
      Thread.startVirtualThread(() -> {
        try (var input = new FileInputStream(FileDescriptor.in)) {
          blocked.countDown();
          IO.println("> the read has returned " + input.read());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    }
    blocked.await();
  }
}
