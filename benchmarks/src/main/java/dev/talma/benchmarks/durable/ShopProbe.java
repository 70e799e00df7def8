package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.benchmarks.CompilerWait;
import dev.talma.postgres.TcpProxy;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/// Measures a shop that uses many features at once. The engines take turns in this process, on one
/// database.
///
/// In each round, prints `sample SIDE-METRIC N` for the sides `handler`, `baseline` and `dbos-50`. The
/// metrics are `visit` and `order` (per second), and `visit-one` and `order-one` (the median of a single
/// caller, in milliseconds). DBOS has only the orders.
public final class ShopProbe {
  /// The environment variable that names a folder with the jars of another version of Talma.
  public static final String BASELINE = "TALMA_BASELINE";

  private static final int CALLERS = 64;
  private static final Duration MANY = Duration.ofSeconds(2);
  private static final Duration ONE = Duration.ofSeconds(1);

  /// The longest warm-up, for each side. The system property `talma.warmup` has its seconds.
  private static final Duration MAX_WARM_UP = Duration.ofSeconds(Long.getLong("talma.warmup", 60));

  private ShopProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the milliseconds that each round trip takes longer, and the number of rounds
  public static void main(String... args) throws Exception {
    Duration delay = Duration.ofMillis(Long.parseLong(args[0]));
    try (var database = new PostgresDatabase()) {
      var source = new PGSimpleDataSource();
      source.setUrl(database.url());
      int port = source.getPortNumbers()[0];
      try (var link = new TcpProxy(port, delay)) {
        String url =
            database.url().replace(":" + port, ":" + (delay.isZero() ? port : link.port()));
        measure(database, sides(database, url), Integer.parseInt(args[1]));
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private static List<Side> sides(PostgresDatabase database, String url) throws Exception {
    List<String> all = List.of(TalmaShop.VISIT, TalmaShop.ORDER);
    database.execute("create schema handler; create schema baseline");
    List<Side> sides = new ArrayList<>();
    String jars = System.getenv(BASELINE);
    ClassLoader baseline = jars == null ? null : loaderOf(Path.of(jars));
    sides.add(new Side("handler", new TalmaShop(url + "&currentSchema=handler"), all));
    if (baseline != null) {
      var shop = shopOf(baseline, url + "&currentSchema=baseline");
      sides.add(new Side("baseline", shop, all));
    }
    sides.add(new Side("dbos-50", new DbosShop(url), List.of(TalmaShop.ORDER)));
    return sides;
  }

  /// {@return a class loader for the shop, with another version of Talma and of its libraries}
  private static ClassLoader loaderOf(Path jars) throws IOException {
    List<URL> path = new ArrayList<>();
    try (Stream<Path> files = Files.list(jars)) {
      for (Path jar : files.filter(it -> it.toString().endsWith(".jar")).sorted().toList()) {
        path.add(jar.toUri().toURL());
      }
    }
    if (path.stream().noneMatch(it -> it.getPath().contains("talma-store"))) {
      throw new IllegalArgumentException(BASELINE + " has no jars of Talma: " + jars);
    }
    path.add(TalmaShop.class.getProtectionDomain().getCodeSource().getLocation());
    return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  @SuppressWarnings("unchecked") // the interface of TalmaShop
  private static BiConsumer<String, String> shopOf(ClassLoader loader, String url)
      throws ReflectiveOperationException {
    Class<?> _ = Class.forName("org.postgresql.Driver", true, loader);
    return (BiConsumer<String, String>)
        loader.loadClass(TalmaShop.class.getName()).getConstructor(String.class).newInstance(url);
  }

  private static void measure(PostgresDatabase database, List<Side> sides, int rounds)
      throws Exception {
    new CompilerWait(2, MAX_WARM_UP.multipliedBy(sides.size()), 0.1)
        .run(() -> {
          for (Side side : sides) {
            side.measure(-1);
          }
          database.analyze(); // without statistics, plans for empty tables can stay
        });
    for (int round = 0; round < rounds; round++) {
      for (Side side : round % 2 == 0 ? sides : sides.reversed()) {
        side.measure(round);
      }
    }
    for (Side side : sides) {
      ((AutoCloseable) side.shop).close();
      side.checkBooks(database);
    }
  }

  private static final class Side {
    final String key;
    final BiConsumer<String, String> shop;
    private final List<String> operations;
    private final AtomicLong all = new AtomicLong();
    private final AtomicLong visits = new AtomicLong();

    Side(String key, BiConsumer<String, String> shop, List<String> operations) {
      this.key = key;
      this.shop = shop;
      this.operations = operations;
    }

    void measure(int round) throws InterruptedException {
      for (String operation : operations) {
        long[] counts = new long[CALLERS];
        Accounts callers =
            caller -> {
              visits.addAndGet(operation.equals(TalmaShop.VISIT) ? 1 : 0);
              shop.accept(operation, "n" + all.incrementAndGet());
              return ++counts[caller];
            };
        print(round, key + "-" + operation, Callers.run(callers, CALLERS, MANY).perSecond());
        print(round, key + "-" + operation + "-one", Callers.run(callers, 1, ONE).median());
      }
    }

    void checkBooks(PostgresDatabase database) throws SQLException {
      if (shop instanceof DbosShop) {
        String table = DbosWorkflows.schemaOf(DbosShop.CONNECTIONS) + ".workflow_status";
        expect(
            database, 2 * all.get(), "select count(*) from " + table + " where status = 'SUCCESS'");
        return;
      }
      String states = " from " + key + ".talma_state where ";
      String sum = "select sum(body::text::int)" + states;
      expect(database, 2 * all.get(), "select count(*)" + states + "label = 'DONE'");
      expect(database, 2 * visits.get(), sum + "type = 'product'");
      expect(database, visits.get(), sum + "type = 'ledger'");
      expect(database, visits.get(), "select count(*) from " + key + ".talma_event");
    }

    private void expect(PostgresDatabase database, long wanted, String query) throws SQLException {
      long found = database.number(query);
      if (found != wanted) {
        throw new IllegalStateException(
            "%s has %d, not %d: %s".formatted(key, found, wanted, query));
      }
    }
  }
}
