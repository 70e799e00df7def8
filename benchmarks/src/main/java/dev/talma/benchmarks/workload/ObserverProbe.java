package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observer.Observer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/// Measures what an open page of the observer costs: the time of a round trip between two actors,
/// in a system with 100,000 other actors. The second figure is the time while the page asks for the
/// load every two seconds, as a browser does.
///
/// Prints `sample closed NS` and `sample open NS`. [dev.talma.benchmarks.Main] runs this program in
/// a new JVM.
public final class ObserverProbe {
  private static final int OTHERS = 100_000;
  private static final int ROUND_TRIPS = 1_000_000;
  private static final int WARMUPS = 5;
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final ActorSystem system = ActorSystem.create("observed");
  private final Supplier<Actor<Ball>> player;

  private record Ball(int left, ActorRef<Ball> back, CountDownLatch done) {}

  private ObserverProbe(Supplier<Actor<Ball>> player) {
    this.player = player;
  }

  /// Runs the measurement for one style of actors.
  ///
  /// @param args the style: `handler` or `loop`; the number of rounds
  public static void main(String... args) throws Exception {
    var probe =
        new ObserverProbe(args[0].equals("loop") ? ObserverProbe::loop : ObserverProbe::handler);
    probe.measure(Integer.parseInt(args[1]));
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static Actor<Ball> loop() {
    return (mailbox, ctx) -> {
      for (Ball ball : mailbox) {
        play(ball, ctx.self());
      }
    };
  }

  private static Actor<Ball> handler() {
    return Actor.handler(() -> (ball, ctx) -> play(ball, ctx.self()));
  }

  private static void play(Ball ball, ActorRef<Ball> self) {
    if (ball.left == 0) {
      ball.done.countDown();
    } else {
      ball.back.send(new Ball(ball.left - 1, self, ball.done));
    }
  }

  private void measure(int rounds) throws Exception {
    for (int i = 0; i < OTHERS; i++) {
      ActorRef<Ball> _ = system.spawn(handler());
    }
    ActorRef<Ball> one = system.spawn(player.get());
    ActorRef<Ball> other = system.spawn(player.get());
    for (int i = 0; i < WARMUPS; i++) {
      double _ = roundTrip(one, other);
    }
    for (int i = 0; i < rounds; i++) {
      System.out.println("sample closed " + roundTrip(one, other));
    }
    URI page = Observer.open(system).address().resolve("ask");
    ask(page);
    var _ = Thread.ofVirtual().start(() -> askAgainAndAgain(page));
    for (int i = 0; i < WARMUPS; i++) {
      double _ = roundTrip(one, other);
    }
    for (int i = 0; i < rounds; i++) {
      System.out.println("sample open " + roundTrip(one, other));
    }
  }

  /// {@return the time of a round trip in nanoseconds}
  private static double roundTrip(ActorRef<Ball> one, ActorRef<Ball> other)
      throws InterruptedException {
    var done = new CountDownLatch(1);
    long begin = System.nanoTime();
    one.send(new Ball(2 * ROUND_TRIPS, other, done));
    done.await();
    return (double) (System.nanoTime() - begin) / ROUND_TRIPS;
  }

  private static void askAgainAndAgain(URI page) {
    while (true) {
      try {
        Thread.sleep(PAUSE);
        ask(page);
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private static void ask(URI page) throws IOException {
    var connection = (HttpURLConnection) page.toURL().openConnection();
    connection.setDoOutput(true);
    connection.getOutputStream().write("{\"type\":\"Pulse\"}".getBytes(StandardCharsets.UTF_8));
    connection.getInputStream().readAllBytes();
  }
}
