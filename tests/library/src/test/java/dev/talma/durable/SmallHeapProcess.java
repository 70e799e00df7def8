package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.observation.Problem;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Uses more durable actors than its heap holds: see [EvictionTest].
final class SmallHeapProcess {
  static final String DONE = "All is as expected";

  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int SIZE = 50_000;
  private static final Map<String, Integer> STARTS = new ConcurrentHashMap<>();

  /// The reply is the number of visits.
  record Visit() implements Request<Visit, Integer> {}

  record Page(int visits, String text) {}

  private static final ActorType<Visit> PAGE =
      ActorType.of("page", Visit.class, SmallHeapProcess::page).withState(Page.class).durable();

  private static final ActorType<Visit> PINNED =
      ActorType.of("pinned", Visit.class, SmallHeapProcess::page)
          .withState(Page.class)
          .durable()
          .withoutEviction();

  private static final ActorType<Visit> LOOP =
      ActorType.of("loop", Visit.class, SmallHeapProcess::loop).withState(Page.class).durable();

  /// {@return a loop that has to stay, for the reason that its name gives}
  private static Actor<Visit> loop(String name) {
    return (mailbox, ctx) -> {
      int visits = 0;
      if (!name.startsWith("unsaved")) {
        ctx.save(ctx.saved(Page.class).orElse(new Page(0, "")));
      }
      if (name.startsWith("timer")) {
        Cancellable _ = ctx.schedule(new Visit(), Duration.ofDays(1));
      }
      while (name.startsWith("selective")) {
        ctx.reply(mailbox.take(), ++visits);
      }
      for (Visit visit : mailbox) {
        ctx.reply(visit, ++visits);
      }
    };
  }

  private static Actor<Visit> page(String name) {
    STARTS.merge(name, 1, Integer::sum);
    if (name.equals("unsaved")) {
      return loop(name);
    } else if (name.equals("unknown")) {
      return (mailbox, ctx) -> {
        int visits = ctx.saved(Page.class).map(Page::visits).orElse(0);
        for (Visit visit : mailbox) {
          ctx.reply(visit, visits);
        }
      };
    }
    return Actor.stateful(
        Visit.class,
        ctx -> {
          if (name.equals("timer") || name.equals("watcher")) {
            ctx.onRestore(Page.class, (Page page) -> page); // no page moves
          }
          return new Page(0, "");
        },
        (page, visit, ctx) -> {
          if (name.equals("timer")) {
            Cancellable _ = ctx.schedule(visit, Duration.ofDays(1));
          } else if (name.equals("watcher")) {
            Cancellable _ = ctx.monitor(ctx.system().actor(PAGE, "watched"), _ -> visit);
          }
          ctx.reply(visit, page.visits + 1);
          return new Page(page.visits + 1, "x".repeat(SIZE));
        });
  }

  private final ActorSystem system;

  private SmallHeapProcess(ActorSystem system) {
    this.system = system;
  }

  /// @param args the file of the store, and `alone`, `cluster` or `loops`
  static void main(String[] args) {
    try {
      Store store = Stores.sharedSqliteWithoutFlush(Path.of(args[0]));
      var process =
          new SmallHeapProcess(
              args[1].equals("cluster")
                  ? Cluster.join(c ->
                      c.withTiming(Timing.wan())
                          .withTypes(PAGE, PINNED)
                          .withSystem(s -> s.withStore(store)))
                  : ActorSystem.create("small", s -> s.withStore(store).withTypes(PAGE, LOOP)));
      if (args[1].equals("loops")) {
        process.fillHeapWithLoopsThatStay();
      } else {
        process.useManyNames();
        process.fillHeapWithOtherData();
      }
      IO.println(DONE);
    } catch (Throwable failure) {
      IO.println(failure);
    }
    Runtime.getRuntime().halt(0);
  }

  private int visit(String name) {
    return system.actor(PAGE, name).ask(new Visit(), LONG);
  }

  private void useManyNames() {
    assertEquals(1, system.actor(PINNED, "pinned").ask(new Visit(), LONG));
    List<String> staying = List.of("unsaved", "timer", "watcher");
    staying.forEach(name -> assertEquals(1, visit(name)));
    assertEquals(0, visit("unknown"));
    for (int visits = 1; visits <= 2; visits++) {
      for (int i = 0; i < 50; i++) {
        assertEquals(visits, visit("n" + i));
      }
      System.gc();
    }
    assertEquals(1, STARTS.get("n0"), "an actor has left although all fit");

    long names = Runtime.getRuntime().maxMemory() / SIZE + 100;
    for (int first = 50; first < names; first += 10) {
      IntStream.range(first, first + 10)
          .mapToObj(i -> system.actor(PAGE, "n" + i).askAsync(new Visit(), LONG))
          .toList()
          .forEach(reply -> assertEquals(1, reply.join()));
    }
    assertEquals(2, system.actor(PINNED, "pinned").ask(new Visit(), LONG));
    assertEquals(1, STARTS.get("pinned"));
    assertEquals(3, visit("n0"));
    assertEquals(2, STARTS.get("n0"));
    assertEquals(0, visit("unknown"));
    assertEquals(2, STARTS.get("unknown"));
    staying.forEach(name -> assertEquals(2, visit(name), name));
    staying.forEach(name -> assertEquals(1, STARTS.get(name), name));
  }

  /// A loop that wakes gets a second stack, so a question to each of them would fill the heap.
  private void fillHeapWithLoopsThatStay() {
    List<String> reasons = List.of("unsaved", "timer", "selective");
    Runtime runtime = Runtime.getRuntime();
    int count = 0;
    while (runtime.totalMemory() - runtime.freeMemory() < runtime.maxMemory() * 82 / 100) {
      IntStream.range(count, count + 200)
          .mapToObj(i -> system.actor(LOOP, reasons.get(i % 3) + i).askAsync(new Visit(), LONG))
          .toList()
          .forEach(reply -> assertEquals(1, reply.join()));
      count += 200;
      System.gc();
    }
    Await.until("the full heap is reported", LONG, this::isReported);
    reasons.forEach(
        it -> assertEquals(2, system.actor(LOOP, it + reasons.indexOf(it)).ask(new Visit(), LONG)));
  }

  private void fillHeapWithOtherData() {
    Runtime runtime = Runtime.getRuntime();
    List<byte[]> ballast = new ArrayList<>();
    Await.until(
        "the full heap is reported",
        LONG,
        () -> {
          int _ = visit("busy");
          System.gc();
          long room =
              runtime.maxMemory() * 83 / 100 - (runtime.totalMemory() - runtime.freeMemory());
          for (long i = 0; i < room / 2 / 10_000; i++) {
            ballast.add(new byte[10_000]);
          }
          return isReported();
        });
    assertTrue(ballast.size() > 0);
    ballast.clear();
    Await.until(
        "the problem is over",
        LONG,
        () -> {
          System.gc();
          int _ = visit("busy");
          return !isReported();
        });
  }

  private boolean isReported() {
    return system.problems().now().stream()
        .anyMatch(it -> it.kind().equals(Problem.Kind.LOW_MEMORY));
  }
}
