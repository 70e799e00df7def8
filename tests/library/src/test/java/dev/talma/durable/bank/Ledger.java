package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Event;
import dev.talma.durable.Index;
import dev.talma.durable.StoreException;
import dev.talma.durable.Transactions;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// The bank's own SQL: transactions that send both halves of a transfer, and the projections of all
/// bookings into one table.
final class Ledger {
  static final Index<Teller.Book> BALANCE =
      Index.of("balance", Teller.Book.class, book -> Set.of(keyOf(book)));

  private static final int KEYS = 7;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// The event of a changed balance.
  record Booked(long amount) {}

  private final DataSource source;
  private final Branches branches;
  private final List<Projection> projections;
  private final Set<Integer> committed = ConcurrentHashMap.newKeySet();

  /// @param source leads to the database of the store, unless the store is in memory
  Ledger(DataSource source, Branches branches) throws SQLException {
    this.source = source;
    this.branches = branches;
    this.projections =
        IntStream.range(0, 3)
            .mapToObj(branches::typeOf)
            .map(type -> Projection.sql(type.name(), type, Booked.class, source, Ledger::book))
            .toList();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("create table bookings (actor text, number bigint, amount bigint)");
    }
  }

  private static String keyOf(Teller.Book book) {
    return String.valueOf(Math.floorMod(book.balance(), KEYS));
  }

  Stream<ActorType<?>> types() {
    return projections.stream().map(Projection::actors);
  }

  private static void book(Event<Booked> event, Connection connection) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("insert into bookings values (?, ?, ?)")) {
      insert.setString(1, event.name());
      insert.setLong(2, event.number());
      insert.setLong(3, event.value().amount());
      insert.executeUpdate();
    }
  }

  /// Sends a transfer in a transaction. One in four is rolled back.
  void transfer(ActorSystem system, Transfer transfer, boolean isInMemory) {
    List<Runnable> afterCommit = new ArrayList<>();
    try (Connection real = source.getConnection()) {
      real.setAutoCommit(false);
      Connection connection = isInMemory ? collecting(afterCommit) : real;
      send(system, connection, transfer.from(), new Teller.Charge(transfer));
      send(system, connection, transfer.to(), new Teller.Receive(transfer));
      if (transfer.amount() % 4 == 0) {
        real.rollback();
        return;
      }
      real.commit();
    } catch (StoreException closed) {
      return; // the system has ended, and the close of the connection rolls back
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    afterCommit.forEach(Runnable::run);
    committed.add(transfer.id());
  }

  private void send(ActorSystem system, Connection connection, int account, Teller message) {
    Transactions.of(system)
        .send(connection, branches.typeOf(account), "account " + account, message);
  }

  private static Connection collecting(List<Runnable> afterCommit) {
    return (Connection)
        Proxy.newProxyInstance(
            Ledger.class.getClassLoader(),
            new Class<?>[] {Connection.class, MemoryStore.Transaction.class},
            (_, method, arguments) ->
                method.getName().equals("afterCommit") && afterCommit.add((Runnable) arguments[0]));
  }

  /// Compares the transactions, the indexes and the projections with the states.
  void check(ActorSystem system, Audit audit) throws SQLException {
    assertEquals(
        committed,
        audit.booked(Transfer.Way.TRANSACTION).stream()
            .map(Transfer::id)
            .collect(Collectors.toSet()),
        "the transactions");
    projections.forEach(each -> each.awaitCurrent(system, PATIENCE));
    Map<String, Long> projected = projectedBalances();
    Map<String, String> found = new HashMap<>();
    for (int i = 0; i < 3 * KEYS; i++) {
      String key = String.valueOf(i / 3);
      system
          .find(branches.typeOf(i), BALANCE, key, "", 10_000)
          .forEach(name -> assertNull(found.put(name, key), name));
    }
    for (int i = 0; i < audit.books().size(); i++) {
      String name = (i < Transfer.ACCOUNTS ? "account " : "vault ") + i % Transfer.ACCOUNTS;
      Teller.Book book = audit.books().get(i);
      assertEquals(
          book.balance(),
          Objects.requireNonNullElse(projected.remove(name), 0L),
          "the projection of " + name);
      assertEquals(
          keyOf(book), Objects.requireNonNullElse(found.remove(name), "0"), "the key of " + name);
    }
    assertEquals(Map.of(), found, "the keys of deleted escrows");
    projected.forEach((escrow, balance) -> assertEquals(0, balance, escrow));
  }

  private Map<String, Long> projectedBalances() throws SQLException {
    Map<String, Long> balances = new HashMap<>();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "select actor, sum(amount), count(*), count(distinct number), max(number) from bookings group by actor")) {
      while (row.next()) {
        balances.put(row.getString(1), row.getLong(2));
        assertEquals(row.getLong(3), row.getLong(4), "repeated events of " + row.getString(1));
        assertEquals(row.getLong(3), row.getLong(5), "missing events of " + row.getString(1));
      }
    }
    return balances;
  }
}
