package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.observation.Problem;
import dev.talma.postgres.PostgresServer;
import dev.talma.postgres.TcpProxy;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The primary fails under two busy nodes, and its synchronous standby is promoted. Each node has a
/// pool with the URL of the manual, and both servers are 3 ms away.
///
/// The test prints the *stall*: the longest time that a client has waited for one transfer
/// after the promotion.
@Tag("long")
@Timeout(300)
class PostgresFailoverTest {
  private static final int CLIENTS = 8;
  private static final int ACCOUNTS = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  enum Fault {
    /// The processes die, and the kernel rejects new connections.
    KILLED,
    /// The machine is gone: no packet comes back.
    LOST,
    /// The processes stand still, and the kernel still accepts connections.
    FROZEN
  }

  sealed interface Account {}

  /// Pays the next account, by a stored message.
  record Pay(int number) implements Account, Request<Account, Integer> {}

  record Credit(int number) implements Account {}

  record Read() implements Account, Request<Account, Book> {}

  /// The numbers of the transfers, so that a lost one cannot hide a repeated one.
  record Book(List<Integer> paid, List<Integer> received) {}

  private final ActorType<Account> accounts =
      ActorType.of("account", Account.class, this::account).withState(Book.class).durable();

  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicLong stall = new AtomicLong();
  private final List<AtomicInteger> confirmed =
      IntStream.range(0, CLIENTS).mapToObj(_ -> new AtomicInteger()).toList();
  private final List<HikariDataSource> pools = new ArrayList<>();
  private volatile long promoted = System.nanoTime();
  private volatile boolean isOver;

  private Actor<Account> account() {
    return Actor.stateful(
        () -> new Book(List.of(), List.of()),
        (book, message, ctx) ->
            switch (message) {
              case Pay pay -> {
                ctx.system().actor(accounts, nameOf(pay.number + 1)).send(new Credit(pay.number));
                ctx.reply(pay, pay.number);
                yield new Book(plus(book.paid, pay.number), book.received);
              }
              case Credit(int number) -> new Book(book.paid, plus(book.received, number));
              case Read read -> {
                ctx.reply(read, book);
                yield book;
              }
            });
  }

  private static List<Integer> plus(List<Integer> list, int number) {
    List<Integer> longer = new ArrayList<>(list);
    longer.add(number);
    return List.copyOf(longer);
  }

  private static String nameOf(int number) {
    return "a" + number % ACCOUNTS;
  }

  /// The workflow that writes a transfer into a table without a unique key.
  private static WorkflowType<Integer, Integer> receipts(DataSource source) {
    return WorkflowType.resilient(
        "receipt",
        Integer.class,
        Integer.class,
        (number, flow) ->
            flow.transaction(
                "write",
                Integer.class,
                Retry.forever(),
                source,
                connection -> {
                  try (Statement insert = connection.createStatement()) {
                    return insert.executeUpdate("insert into receipt values (" + number + ")");
                  }
                }));
  }

  @ParameterizedTest
  @Tag("DU-45")
  @EnumSource
  void booksAddUpAfterThePromotionOfTheStandby(Fault fault) throws Exception {
    try (PostgresServer primary = TestPostgres.start();
        PostgresServer standby = primary.standby(true);
        var first = new TcpProxy(primary.port(), DistantSockets.ROUND_TRIP);
        var second = new TcpProxy(standby.port(), DistantSockets.ROUND_TRIP)) {
      sql(primary, "create table receipt (number int)");
      sql(primary, "alter system set synchronous_standby_names = '*'");
      sql(primary, "select pg_reload_conf()");
      Await.until(
          "the standby is synchronous",
          LONG,
          () ->
              sql(primary, "select 1 from pg_stat_replication where sync_state = 'sync'").size()
                  == 1);
      String url =
          "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/postgres?user=postgres&%s&socketFactory=%s"
              .formatted(
                  first.port(),
                  second.port(),
                  FailoverUrlTest.OPTIONS,
                  DistantSockets.class.getName());
      try (var nodes = new Nodes(Nodes.Engine.POSTGRES, s -> s.withTiming(Timing.lan()))) {
        List<CompletableFuture<Void>> clients = startClients(nodes, url);
        awaitTransfers(clients);
        switch (fault) {
          case KILLED -> {
            primary.kill();
            first.shut();
          }
          case FROZEN -> primary.freeze();
          case LOST -> {
            DistantSockets.LOST.add(first.port());
            first.silence();
            primary.freeze();
          }
        }
        standby.promote();
        promoted = System.nanoTime();
        stall.set(0);
        awaitTransfers(clients);
        isOver = true;
        clients.forEach(CompletableFuture::join);
        IO.println("%s primary: the stall was %.1f s".formatted(fault, stall.get() / 1e9));
        checkBooks(nodes, standby);
      } finally {
        isOver = true;
        DistantSockets.LOST.remove(first.port());
        pools.forEach(HikariDataSource::close);
      }
    }
  }

  private List<CompletableFuture<Void>> startClients(Nodes nodes, String url) {
    List<WorkflowType<Integer, Integer>> types = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      var pool = new HikariDataSource();
      pool.setJdbcUrl(url);
      pools.add(pool);
      types.add(receipts(pool));
      Cluster _ =
          nodes.join(node ->
              node.withPostgres(pool)
                  .withTypes(accounts, types.getLast().actors())
                  .withSystem(s -> s.withStore(Stores.postgres(pool))));
      nodes.awaitMembers();
    }
    nodes.awaitEndOfMoves();
    return IntStream.range(0, CLIENTS)
        .mapToObj(i ->
            CompletableFuture.runAsync(
                () -> transferUntilOver(nodes.get(i % 2), types.get(i % 2), confirmed.get(i)),
                Thread::startVirtualThread))
        .toList();
  }

  private void transferUntilOver(
      Cluster node, WorkflowType<Integer, Integer> receipts, AtomicInteger count) {
    while (!isOver) {
      int number = numbers.getAndIncrement();
      long begin = System.nanoTime();
      ActorRef<Account> payer = node.actor(accounts, nameOf(number));
      repeat(() -> assertEquals(number, payer.askOnce("t" + number, new Pay(number), LONG)));
      repeat(() -> receipts.on(node, "r" + number).start(number));
      long end = System.nanoTime();
      stall.accumulateAndGet(Math.min(end - begin, end - promoted), Math::max);
      count.incrementAndGet();
    }
  }

  /// Repeats an idempotent call whose outcome is unknown, as a client does.
  private static void repeat(Runnable call) {
    Await.until(
        "the call is confirmed",
        PATIENCE,
        () -> {
          try {
            call.run();
            return true;
          } catch (AskException _) {
            return false;
          }
        });
  }

  /// Waits until each client has made ten more transfers.
  private void awaitTransfers(List<CompletableFuture<Void>> clients) {
    List<Integer> before = confirmed.stream().map(AtomicInteger::get).toList();
    Await.until(
        "all clients make transfers",
        PATIENCE,
        () ->
            IntStream.range(0, CLIENTS)
                .allMatch(
                    i -> clients.get(i).isDone() || confirmed.get(i).get() >= before.get(i) + 10));
  }

  private void checkBooks(Nodes nodes, PostgresServer server) {
    List<Integer> all = IntStream.range(0, numbers.get()).boxed().toList();
    Await.untilPasses(
        PATIENCE,
        () -> {
          List<Book> books =
              IntStream.range(0, ACCOUNTS)
                  .mapToObj(i -> nodes.get(i % 2).actor(accounts, nameOf(i)).ask(new Read(), LONG))
                  .toList();
          assertEquals(all, books.stream().flatMap(it -> it.paid.stream()).sorted().toList());
          assertEquals(all, books.stream().flatMap(it -> it.received.stream()).sorted().toList());
          assertEquals(all, sql(server, "select number from receipt order by 1"));
          assertEquals(
              List.of(all.size()),
              sql(server, "select count(*) from talma_state where label = 'DONE'"));
        });
    assertEquals(
        all,
        sql(
            server,
            "select json_array_elements_text(body -> 'paid')::int from talma_state where type = 'account' order by 1"));
    for (Cluster node : nodes.all()) {
      assertEquals(0, node.parkedWork().count());
      assertEquals(
          List.of(),
          node.problems().now().stream()
              .filter(it -> it.kind().equals(Problem.Kind.LOST_COMMITS))
              .toList());
    }
    nodes.awaitMembers();
  }

  /// {@return the numbers in the first column of the result}
  private static List<Integer> sql(PostgresServer server, String text) {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      List<Integer> values = new ArrayList<>();
      if (statement.execute(text)) {
        for (ResultSet row = statement.getResultSet(); row.next(); ) {
          values.add(row.getObject(1) instanceof Number number ? number.intValue() : 0);
        }
      }
      return values;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
