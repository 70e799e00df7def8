package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;

/// Measures whether a message takes longer if there are more actors. One token travels from actor
/// to actor, and visits each actor again and again. So each actor is idle when the token comes, and
/// has handled messages before.
///
/// If the actors are shuffled, the token jumps to and fro in memory, as the messages of a real
/// program do. If they are ordered, the token visits them as they were created. Then the next actor
/// is close in memory, and the processor has often loaded it into its cache already.
///
/// Prints `sample N NS` for each number of actors. [dev.talma.benchmarks.Main] runs this program in
/// a new JVM.
public final class ScaleProbe {
  private static final int HOPS = 300_000;
  private static final int WARMUP_HOPS = 1_000_000;

  private ScaleProbe() {}

  /// The token. It contains all actors, in the order in which it visits them.
  private record Token(List<ActorRef<Token>> actors, int hopsLeft, CountDownLatch done) {
    void hop() {
      if (hopsLeft == 0) {
        done.countDown();
      } else {
        var next = actors.get(hopsLeft % actors.size());
        next.send(new Token(actors, hopsLeft - 1, done));
      }
    }
  }

  /// Runs the measurement for one style of actors.
  ///
  /// @param args the style: `handler` or `loop`; the smallest and the greatest number of actors;
  ///   `shuffled` or `ordered`; the number of rounds
  public static void main(String... args) throws InterruptedException {
    Actor<Token> actor =
        switch (args[0]) {
          case "handler" -> Actor.handler(() -> (token, ctx) -> token.hop());
          case "loop" ->
              (mailbox, ctx) -> {
                for (var token : mailbox) {
                  token.hop();
                }
              };
          default -> throw new IllegalArgumentException(args[0]);
        };
    int most = Integer.parseInt(args[2]);
    boolean shuffled = args[3].equals("shuffled");
    for (int size = Integer.parseInt(args[1]); size <= most; size *= 10) {
      measure(actor, size, shuffled, Integer.parseInt(args[4]));
    }
  }

  private static void measure(Actor<Token> actor, int size, boolean shuffled, int rounds)
      throws InterruptedException {
    try (var system = ActorSystem.create("scale")) {
      var actors = new ArrayList<ActorRef<Token>>(size);
      for (int i = 0; i < size; i++) {
        actors.add(system.spawn(actor));
      }
      if (shuffled) {
        Collections.shuffle(actors, new Random(1));
      }
      double _ = nanosPerHop(actors, Math.max(WARMUP_HOPS, 2 * size));
      for (int i = 0; i < rounds; i++) {
        System.out.println("sample " + size + " " + nanosPerHop(actors, Math.max(HOPS, size)));
      }
    }
  }

  private static double nanosPerHop(List<ActorRef<Token>> actors, int hops)
      throws InterruptedException {
    var done = new CountDownLatch(1);
    long begin = System.nanoTime();
    actors.getFirst().send(new Token(actors, hops, done));
    Latches.await(done);
    return (double) (System.nanoTime() - begin) / hops;
  }
}
