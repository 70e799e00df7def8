package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures the CPU time of this JVM and of PostgreSQL for a small change, a workflow of three
/// steps, and a change of a state of 100 kB. Each has 200 callers.
///
/// In each round, prints the samples `small`, `workflow` and `large` (microseconds), each also with
/// `-server` (the server's part), and the last two with `-cost` (in small changes).
public final class CpuProbe {
  private static final int WARMUPS = 7; // or the time of the JIT compiler would count
  private static final Duration ROUND = Duration.ofSeconds(2);

  record Item(UUID id, String title, int amount, long price) {}

  record Catalogue(long changes, List<Item> items) {}

  /// Gives one item another price.
  record Reprice() implements Request<Reprice, Long> {}

  private static final ActorType<Reprice> CATALOGUE =
      ActorType.of("catalogue", Reprice.class, CpuProbe::catalogue)
          .withState(Catalogue.class)
          .durable();

  private CpuProbe() {}

  private static Actor<Reprice> catalogue() {
    return Actor.stateful(
        () ->
            new Catalogue(
                0,
                IntStream.range(0, 1_000)
                    .mapToObj(
                        i -> new Item(UUID.randomUUID(), "article number " + i, i % 10, 999 + i))
                    .toList()),
        (state, request, ctx) -> {
          List<Item> items = new ArrayList<>(state.items);
          int place = (int) (state.changes % items.size());
          Item item = items.get(place);
          items.set(place, new Item(item.id, item.title, item.amount, item.price + 1));
          ctx.reply(request, state.changes + 1);
          return new Catalogue(state.changes + 1, List.copyOf(items));
        });
  }

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var accounts = new TalmaAccounts(database.store());
        var engine = new TalmaWorkflows(database.store());
        var shop = ActorSystem.create("shop", s -> s.withStore(database.store()))) {
      ProcessHandle server = database.process();
      var workflows = new NewWorkflows(engine);
      Accounts catalogues =
          i -> shop.actor(CATALOGUE, "c" + i).ask(new Reprice(), Duration.ofMinutes(1));
      for (int round = -WARMUPS; round < Integer.parseInt(args[0]); round++) {
        double small = measure(round, "small", server, accounts, () -> {});
        print(
            round,
            "workflow-cost",
            measure(round, "workflow", server, workflows, engine::rest) / small);
        print(round, "large-cost", measure(round, "large", server, catalogues, () -> {}) / small);
      }
    }
  }

  /// {@return the microseconds for one call}
  ///
  /// @param rest waits for the work that follows the calls
  private static double measure(
      int round, String name, ProcessHandle server, Accounts work, Runnable rest)
      throws InterruptedException {
    var calls = new LongAdder();
    Map<ProcessHandle, Long> before =
        server.children().collect(Collectors.toMap(it -> it, CpuProbe::micros));
    long begin = micros(ProcessHandle.current());
    var _ =
        Callers.run(
            caller -> {
              calls.increment();
              return work.change(caller);
            },
            NewWorkflows.CALLERS,
            ROUND);
    rest.run();
    long here = micros(ProcessHandle.current()) - begin;
    long there =
        server
            .children()
            .mapToLong(it -> Math.max(0, micros(it) - before.getOrDefault(it, 0L)))
            .sum();
    double each = (here + there) / calls.doubleValue();
    print(round, name, each);
    print(round, name + "-server", there / calls.doubleValue());
    return each;
  }

  /// {@return the CPU time of a process; 0 if it has ended}
  static long micros(ProcessHandle process) {
    return process.info().totalCpuDuration().map(TimeUnit.MICROSECONDS::convert).orElse(0L);
  }
}
