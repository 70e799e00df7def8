package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.durable.StoredMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures the CPU time of this JVM and of PostgreSQL for reading and changing a random entry of a
/// stored map, in small changes with as many callers. Each caller has an actor of its own.
///
/// In each round, prints the samples `one` (one caller, 10,000 entries), `million` (one caller, a
/// million entries) and `many` (100 callers, 10,000 entries each), in microseconds. Each comes also
/// with `-cost`, in small changes.
public final class RowsProbe {
  private static final int WARMUPS = 5; // or the time of the JIT compiler would count
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int CALLERS = 100;
  private static final int FEW = 10_000;
  private static final int MILLION = 1_000_000;

  /// The reply is the number of changed prices.
  sealed interface Command {
    /// Adds [#FEW] items.
    record Fill(int first) implements Command, Request<Command, Long> {}

    /// Gives a random item another price.
    record Reprice(int items) implements Command, Request<Command, Long> {}
  }

  private static final Rows<CpuProbe.Item> ITEMS = Rows.of("items", CpuProbe.Item.class);

  private static final ActorType<Command> CATALOGUE =
      ActorType.of(
              "catalogue",
              Command.class,
              () -> Actor.<Command, Long>stateful(() -> 0L, RowsProbe::handle))
          .withState(Long.class)
          .durable()
          .withRows(ITEMS);

  private RowsProbe() {}

  private static long handle(long changes, Command command, Context<Command> ctx) {
    StoredMap<CpuProbe.Item> items = ctx.rows(ITEMS);
    return switch (command) {
      case Command.Fill fill -> {
        for (int i = fill.first; i < fill.first + FEW; i++) {
          items.put(
              "sku-" + i,
              new CpuProbe.Item(new UUID(i, i), "article number " + i, i % 10, 999 + i));
        }
        ctx.reply(fill, changes);
        yield changes;
      }
      case Command.Reprice reprice -> {
        String key = "sku-" + ThreadLocalRandom.current().nextInt(reprice.items);
        CpuProbe.Item item = items.get(key).orElseThrow();
        items.put(key, new CpuProbe.Item(item.id(), item.title(), item.amount(), item.price() + 1));
        ctx.reply(reprice, changes + 1);
        yield changes + 1;
      }
    };
  }

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var accounts = new TalmaAccounts(database.store());
        var shop =
            ActorSystem.create(
                "shop", s -> s.withStore(database.store()).withAskTimeout(PATIENCE))) {
      ActorRef<Command> large = shop.actor(CATALOGUE, "large");
      List<ActorRef<Command>> all =
          IntStream.range(0, CALLERS).mapToObj(i -> shop.actor(CATALOGUE, "c" + i)).toList();
      all.forEach(each -> each.ask(new Command.Fill(0)));
      for (int first = 0; first < MILLION; first += FEW) {
        long _ = large.ask(new Command.Fill(first));
      }
      database.execute("vacuum analyze"); // or autovacuum would run during the rounds
      Accounts few = i -> all.get(i).ask(new Command.Reprice(FEW));
      Accounts million = _ -> large.ask(new Command.Reprice(MILLION));
      ProcessHandle server = database.process();
      for (int round = -WARMUPS; round < Integer.parseInt(args[0]); round++) {
        double alone = measure(server, accounts, 1);
        print(round, "one", measure(server, few, 1), alone);
        print(round, "million", measure(server, million, 1), alone);
        double together = measure(server, accounts, CALLERS);
        print(round, "many", measure(server, few, CALLERS), together);
      }
    }
  }

  private static void print(int round, String name, double micros, double small) {
    DurableProbe.print(round, name, micros);
    DurableProbe.print(round, name + "-cost", micros / small);
  }

  /// {@return the microseconds for one call}
  private static double measure(ProcessHandle server, Accounts work, int callers)
      throws InterruptedException {
    var calls = new LongAdder();
    Map<ProcessHandle, Long> before =
        Stream.concat(server.children(), Stream.of(ProcessHandle.current()))
            .collect(Collectors.toMap(it -> it, CpuProbe::micros));
    var _ =
        Callers.run(
            caller -> {
              calls.increment();
              return work.change(caller);
            },
            callers,
            ROUND);
    return Stream.concat(server.children(), Stream.of(ProcessHandle.current()))
            .mapToLong(it -> Math.max(0, CpuProbe.micros(it) - before.getOrDefault(it, 0L)))
            .sum()
        / calls.doubleValue();
  }
}
