package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// Offers more work than a service can do, in an open loop: new callers come whether or not the
/// earlier ones have their replies. Then it offers half of the capacity.
///
/// The services wait and do not compute, so each load has a service of its own, and all run at once.
/// Arguments: `one`, `many`, `workflows` or `pekko`.
public final class OverloadProbe {
  /// The offered loads, in percent of the capacity.
  public static final List<Integer> LOADS = List.of(50, 100, 200, 300, 500);

  private static final int WARM_UP_SECONDS = 10;
  private static final int BURST_SECONDS = 25;
  private static final int END_SECONDS = 45;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// Each service can do so many items in a second.
  private static final int CAPACITY = 40;

  private static final int WORKERS = 20;
  private static final Duration OF_ONE = Duration.ofSeconds(1).dividedBy(CAPACITY);
  private static final Duration OF_WORKER = OF_ONE.multipliedBy(WORKERS);

  record Book() implements Request<Book, Integer> {}

  private final int load;
  private final WorkflowType<Integer, Done> orders;
  private final AtomicInteger finished = new AtomicInteger();

  /// When the last caller came that has failed, or has waited for more than 2 s.
  private final AtomicLong lastBad = new AtomicLong();

  private volatile long begin;

  private OverloadProbe(int load) {
    this.load = load;
    this.orders = orders();
  }

  /// Prints the samples.
  public static void main(String... arguments) throws Exception {
    List<OverloadProbe> probes = LOADS.stream().map(OverloadProbe::new).toList();
    ActorType<?>[] types =
        probes.stream()
            .filter(_ -> arguments[0].equals("workflows"))
            .map(it -> it.orders.actors())
            .toArray(ActorType<?>[]::new);
    try (var database = new PostgresDatabase();
        var system =
            ActorSystem.create("overload", s -> s.withStore(database.store()).withTypes(types))) {
      List<Callable<Done>> runs = new ArrayList<>();
      for (OverloadProbe probe : probes) {
        IntConsumer service =
            switch (arguments[0]) {
              case "one" -> probe.actors(system, false);
              case "many" -> probe.actors(system, true);
              case "workflows" -> probe.workflows(system);
              default -> probe.pekko();
            };
        service.accept(0);
        runs.add(() -> probe.offer(service));
      }
      try (var threads = Executors.newCachedThreadPool()) {
        for (var run : threads.invokeAll(runs)) {
          Done _ = run.get();
        }
      }
      system.terminate();
    }
    Runtime.getRuntime().halt(0); // Pekko would first work through its mailboxes
  }

  private IntConsumer actors(ActorSystem system, boolean areMany) {
    var plain =
        ActorType.of(
                "show" + load,
                Book.class,
                () ->
                    Actor.<Book, Integer>stateful(
                        () -> 0,
                        (booked, book, ctx) -> {
                          Thread.sleep(areMany ? OF_WORKER : OF_ONE);
                          ctx.reply(book, booked);
                          return booked + 1;
                        }))
            .withState(Integer.class);
    var type = areMany ? plain.durable() : plain;
    return caller -> {
      int _ = system.actor(type, "s" + (areMany ? caller % WORKERS : 0)).ask(new Book());
      finish();
    };
  }

  /// A caller waits only for the start, because no started workflow may be dropped.
  private IntConsumer workflows(ActorSystem system) {
    return caller -> orders.on(system, "o" + caller).start(caller);
  }

  private WorkflowType<Integer, Done> orders() {
    var supplier = new Semaphore(WORKERS, true);
    return WorkflowType.resilient(
            "order" + load,
            Integer.class,
            Done.class,
            (_, flow) -> {
              flow.run(
                  "charge",
                  _ -> {
                    supplier.acquire();
                    try {
                      Thread.sleep(OF_WORKER);
                    } finally {
                      supplier.release();
                    }
                  });
              flow.run("count", _ -> finish());
              return Done.DONE;
            })
        .withStopTimeout(Duration.ofMillis(1));
  }

  private IntConsumer pekko() {
    var actor =
        org.apache.pekko.actor.typed.ActorSystem
            .<org.apache.pekko.actor.typed.ActorRef<Integer>>create(
                Behaviors.receiveMessage(replyTo -> {
                  Thread.sleep(OF_ONE);
                  replyTo.tell(1);
                  return Behaviors.same();
                }),
                "show" + load);
    return _ -> {
      int _ =
          AskPattern.<org.apache.pekko.actor.typed.ActorRef<Integer>, Integer>ask(
                  actor, replyTo -> replyTo, TIMEOUT, actor.scheduler())
              .toCompletableFuture()
              .join();
      finish();
    };
  }

  private double seconds() {
    return (System.nanoTime() - begin) / 1e9;
  }

  private void finish() {
    if (seconds() >= WARM_UP_SECONDS && seconds() < BURST_SECONDS) {
      finished.incrementAndGet();
    }
  }

  private Done offer(IntConsumer service) {
    begin = System.nanoTime();
    finished.set(0);
    var next = new AtomicInteger();
    try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (double at = 0;
          at < END_SECONDS;
          at += 100.0 / CAPACITY / (at < BURST_SECONDS ? load : 50)) {
        LockSupport.parkNanos((long) ((at - seconds()) * 1e9));
        callers.execute(() -> call(service, next.incrementAndGet()));
      }
    }
    System.out.println(
        "sample answered-"
            + load
            + " "
            + 100.0 * finished.get() / CAPACITY / (BURST_SECONDS - WARM_UP_SECONDS));
    double normal = lastBad.get() / 1e3;
    System.out.println(
        (normal > END_SECONDS - 1 ? "atleast" : "sample")
            + " recovery-"
            + load
            + " "
            + Math.max(0, normal - BURST_SECONDS));
    return Done.DONE;
  }

  private void call(IntConsumer service, int caller) {
    double came = seconds();
    boolean isBad;
    try {
      service.accept(caller);
      isBad = seconds() - came > 2;
    } catch (AskException | CompletionException _) {
      isBad = true;
    }
    lastBad.accumulateAndGet(isBad ? (long) (came * 1e3) : 0, Math::max);
  }
}
