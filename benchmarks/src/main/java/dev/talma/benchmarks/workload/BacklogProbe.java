package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.benchmarks.workload.Ask.Get;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/// Measures actors with full mailboxes that make one blocking ask for each message.
///
/// In each round, prints `sample STYLE-SHAPE N` in nanoseconds for a message. The styles `handler`
/// and `loop` take turns.
public final class BacklogProbe {
  private static final int WARMUPS = 4;

  private record Order(ActorRef<Get> target, CountDownLatch done) {
    void carryOut() {
      var _ = target.ask(new Get());
      done.countDown();
    }
  }

  private BacklogProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws InterruptedException {
    Actor<Order> handler = Actor.handler(() -> (order, _) -> order.carryOut());
    Actor<Order> loop = (mailbox, _) -> mailbox.forEach(Order::carryOut);
    for (int round = -WARMUPS; round < Integer.parseInt(args[0]); round++) {
      for (var shape : AskingActors.Shape.values()) {
        double ofHandler = measure(shape, handler, Ask.handlerTarget());
        double ofLoop = measure(shape, loop, Ask.loopTarget());
        if (round >= 0) {
          System.out.println("sample handler-" + shape + " " + ofHandler);
          System.out.println("sample loop-" + shape + " " + ofLoop);
        }
      }
    }
  }

  private static double measure(AskingActors.Shape shape, Actor<Order> asker, Actor<Get> target)
      throws InterruptedException {
    int orders = shape == AskingActors.Shape.PARTNERS ? AskingActors.ASKS : 50_000;
    int bursts = AskingActors.ASKS / orders;
    try (var system = ActorSystem.create("backlog")) {
      var askers = Stream.generate(() -> system.spawn(asker)).limit(shape.askers).toList();
      var targets = Stream.generate(() -> system.spawn(target)).limit(shape.askers).toList();
      var random = new SplittableRandom(1);
      long begin = System.nanoTime();
      for (int burst = 0; burst < bursts; burst++) {
        var done = new CountDownLatch(orders);
        for (int i = 0; i < orders; i++) {
          List<ActorRef<Get>> choice = shape.targets(targets, i % shape.askers);
          askers
              .get(i % shape.askers)
              .send(new Order(choice.get(random.nextInt(choice.size())), done));
        }
        Latches.await(done);
      }
      return (System.nanoTime() - begin) / ((double) orders * bursts);
    }
  }
}
