package dev.talma.storm;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.Counters;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs several rounds. In each round, actors, senders and factories throw errors and are
/// interrupted. After each round, Talma must work: a new actor replies, timers fire, the system
/// closes, and its counters add up.
///
/// Arguments: the random seed, the number of rounds, and whether to fill the heap from time to
/// time. If something does not work, writes a dump of all threads to `storm-SEED.txt` and exits
/// with 1.
final class Storm {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int DIVES = 25;

  /// The number of random calls before each [StackOverflows], so that the actors have work.
  private static final int CALLS = 20;

  /// The time limit for closing a system. This time includes the shutdown timeout of 1 s, and the
  /// time for which the runtime waits for killed actors.
  private static final Duration CLOSE = Duration.ofSeconds(20);

  private record Ping() implements Request<Object, String> {}

  private final long seed;
  private final boolean fillsHeap;
  private final ActorSystem calm = ActorSystem.create("calm");
  private final AtomicLong ticks = new AtomicLong();
  private volatile @Nullable StormRound round;
  private volatile String step = "start";
  private volatile long stepEnds = System.nanoTime() + PATIENCE.toNanos();

  private Storm(long seed, boolean fillsHeap) {
    this.seed = seed;
    this.fillsHeap = fillsHeap;
  }

  public static void main(String[] arguments) {
    long seed = Long.parseLong(arguments[0]);
    int rounds = Integer.parseInt(arguments[1]);
    Thread.setDefaultUncaughtExceptionHandler((_, _) -> {});
    Storm storm = new Storm(seed, Boolean.parseBoolean(arguments[2]));
    try {
      storm.run(rounds);
    } catch (Throwable failure) {
      storm.fail(failure.toString());
    }
  }

  private void run(int rounds) throws InterruptedException {
    Thread.ofPlatform().daemon().name("storm-watch").start(this::watch);
    calm.spawn(
        Actor.<String>handler(() ->
            new Handler<String>() {
              @Override
              public void init(Context<String> ctx) {
                ctx.scheduleEvery("tick", Duration.ofMillis(5));
              }

              @Override
              public void handle(String tick, Context<String> ctx) {
                ticks.incrementAndGet();
              }
            }));
    for (int i = 0; i < rounds; i++) {
      StormRound next = new StormRound(calm, seed + i);
      round = next;
      rage(next);
      check(next);
    }
    begin("close of the calm system", CLOSE);
    calm.close();
    await("the end of the shared threads", Storm::isQuiet);
    System.out.println("seed " + seed + ": all is well after " + rounds + " rounds");
    System.exit(0);
  }

  // --- errors

  private void rage(StormRound round) throws InterruptedException {
    begin("storm", Duration.ofSeconds(60));
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      SplittableRandom random = round.random();
      RandomCalls calls = new RandomCalls(round, random, null);
      Runnable dives =
          () -> {
            for (int dive = 0; dive < DIVES; dive++) {
              try {
                for (int call = 0; call < CALLS; call++) {
                  calls.any();
                }
                new StackOverflows(calls, random).go();
              } catch (VirtualMachineError | LinkageError end) {
                Thread.onSpinWait();
              }
            }
          };
      Thread thread =
          i == 0
              ? Thread.ofVirtual().unstarted(dives)
              : new Thread(null, dives, "storm-" + i, 200_000L + random.nextInt(200_000));
      threads.add(thread);
    }
    Thread interrupter = Thread.ofPlatform().unstarted(() -> interrupt(round));
    Thread hog = Thread.ofPlatform().unstarted(() -> fillHeap(round.random()));
    threads.forEach(Thread::start);
    interrupter.start();
    if (fillsHeap) {
      hog.start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
    round.over = true;
    interrupter.interrupt();
    interrupter.join();
    hog.interrupt();
    hog.join();
  }

  private static void interrupt(StormRound round) {
    while (!Thread.interrupted()) {
      Thread met = round.interrupts.poll();
      if (met != null) {
        met.interrupt();
      }
      LockSupport.parkNanos(300_000);
    }
  }

  /// Fills the heap again and again, and keeps it full for up to 30 ms.
  @SuppressWarnings("ModifiedButNotUsed") // only takes memory
  private static void fillHeap(SplittableRandom random) {
    while (!Thread.currentThread().isInterrupted()) {
      long end = System.nanoTime() + random.nextInt(30_000_000);
      List<byte[]> hoard = new ArrayList<>();
      for (int size = 1 << 20; System.nanoTime() - end < 0; ) {
        try {
          hoard.add(new byte[size]);
        } catch (OutOfMemoryError full) {
          size = Math.max(16, size / 2);
        }
      }
      hoard.clear();
      LockSupport.parkNanos(random.nextInt(30_000_000));
    }
  }

  // --- checks

  private void check(StormRound round) {
    answers("handler", Actor.handler(() -> (ping, ctx) -> ctx.reply((Ping) ping, "pong")));
    answers(
        "loop",
        (mailbox, ctx) -> {
          for (Object ping : mailbox) {
            ctx.reply((Ping) ping, "pong");
          }
        });
    long before = ticks.get();
    await("a tick", () -> ticks.get() > before);
    closes(round.system);
    for (ActorSystem other : round.others) {
      if (other != null) {
        closes(other);
      }
    }
    Counters counters = round.system.counters();
    long settled = counters.handled() + counters.deadLettersTotal();
    if (settled < round.sent.accepted.get() || settled > round.sent.begun.get()) {
      fail(round.sent.accepted + " to " + round.sent.begun + " sent, but " + counters);
    }
  }

  private void answers(String style, Actor<Object> actor) {
    begin("an answer of a fresh " + style, PATIENCE);
    ActorRef<Object> fresh = calm.spawn(actor);
    fresh.ask(new Ping(), PATIENCE);
    fresh.stop();
  }

  private void closes(ActorSystem system) {
    begin("close of " + system, CLOSE);
    system.close();
    await("no actor in " + system, () -> isEmpty(system));
  }

  private static boolean isEmpty(ActorSystem system) {
    Counters counters = system.counters();
    return system.isTerminated() && counters.live() == 0 && counters.ending() == 0;
  }

  private static boolean isQuiet() {
    return Thread.getAllStackTraces().keySet().stream()
        .noneMatch(thread -> thread.getName().startsWith("talma-"));
  }

  // --- patience

  private void begin(String next, Duration limit) {
    step = next;
    stepEnds = System.nanoTime() + limit.toNanos();
  }

  private void await(String what, BooleanSupplier condition) {
    begin(what, PATIENCE);
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  private void watch() {
    while (System.nanoTime() - stepEnds < 0) {
      LockSupport.parkNanos(10_000_000);
    }
    StormRound last = round;
    fail("takes too long: " + step + (last == null ? "" : busy(last.system.snapshot(), "\n")));
  }

  /// {@return a line for each actor that is not idle, and for all its descendants}
  private static String busy(ActorSnapshot actor, String indent) {
    boolean isShown = actor.state() != ActorSnapshot.State.IDLE || indent.length() > 1;
    StringBuilder lines = new StringBuilder(isShown ? indent + actor : "");
    actor.children().forEach(child -> lines.append(busy(child, isShown ? indent + "  " : indent)));
    return lines.toString();
  }

  private void fail(String what) {
    System.out.println("seed " + seed + ": " + what);
    try {
      Path file = Path.of("storm-" + seed + ".txt").toAbsolutePath();
      Files.deleteIfExists(file);
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
      System.out.println("threads: " + file);
    } catch (Exception | Error e) {
      System.out.println("no dump of the threads: " + e);
    }
    System.out.flush();
    Runtime.getRuntime().halt(1);
  }
}
