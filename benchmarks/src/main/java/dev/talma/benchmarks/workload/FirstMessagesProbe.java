package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.benchmarks.workload.FanIn.Expect;
import dev.talma.benchmarks.workload.FanIn.Item;
import dev.talma.benchmarks.workload.FanIn.ToSink;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/// Measures the first 100,000 messages in a new JVM: one thread sends them to one actor. The JVM
/// has not compiled the code yet, so these messages are slower than later messages.
///
/// Prints `sample message NS`. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class FirstMessagesProbe {
  private static final int MESSAGES = 100_000;

  private FirstMessagesProbe() {}

  /// Runs the measurement for one of the compared systems.
  ///
  /// @param args the system to measure: `pekko`, `handler` or `loop`
  public static void main(String... args) throws InterruptedException {
    switch (args[0]) {
      case "pekko" -> measure(new PekkoState() {}.spawn(FanInOnPekko.sink())::tell);
      case "handler" -> measure(start(FanIn.handler()));
      case "loop" -> measure(start(FanIn.loop()));
      default -> throw new IllegalArgumentException(args[0]);
    }
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static Consumer<ToSink> start(Actor<ToSink> actor) {
    return ActorSystem.create("first").spawn(actor)::send;
  }

  private static void measure(Consumer<ToSink> send) throws InterruptedException {
    var done = new CountDownLatch(1);
    long begin = System.nanoTime();
    send.accept(new Expect(MESSAGES, done));
    for (int i = 0; i < MESSAGES; i++) {
      send.accept(Item.ITEM);
    }
    Latches.await(done);
    System.out.println("sample message " + (double) (System.nanoTime() - begin) / MESSAGES);
  }
}
