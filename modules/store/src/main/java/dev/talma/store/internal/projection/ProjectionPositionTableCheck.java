package dev.talma.store.internal.projection;

import dev.talma.durable.StoreException;
import dev.talma.jdbc.RecordTable;
import dev.talma.jdbc.TransactionRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/// Refuses the start of a system if the database of a projection cannot keep its position. An
/// outage refuses nothing: the projection reports it later, and tries again.
final class ProjectionPositionTableCheck {
  private static final Set<String> KNOWN_TO_WORK = Set.of("PostgreSQL", "SQLite");
  private static final long PATIENCE_SECONDS = 3;

  private ProjectionPositionTableCheck() {}

  /// @throws StoreException if the database can never work as it is
  static void check(String projection, DataSource source) {
    var look = new FutureTask<>(() -> refusal(projection, source));
    Thread.ofVirtual().name("talma-check-" + projection).start(look);
    try {
      Optional<StoreException> refusal = look.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
      if (refusal.isPresent()) {
        throw refusal.get();
      }
    } catch (ExecutionException | TimeoutException _) {
      // an outage
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static Optional<StoreException> refusal(String projection, DataSource source)
      throws Exception {
    String product;
    String definition;
    try (Connection connection = source.getConnection()) {
      product = connection.getMetaData().getDatabaseProductName();
      definition = RecordTable.PROJECTION.definition(connection);
    }
    if (KNOWN_TO_WORK.contains(product)) {
      return Optional.empty();
    }
    try {
      boolean _ =
          RecordTable.PROJECTION.read(
              TransactionRunner.Manager.JDBC, source, ProjectionPositionTableCheck::select);
      return Optional.empty();
    } catch (SQLException failure) {
      String text =
          "The projection %s cannot keep its position in %s: %s. It needs transactions, and a table like this: %s"
              .formatted(projection, product, failure.getMessage(), definition);
      return OutageClassifier.explain(failure)
          ? Optional.empty()
          : Optional.of(new StoreException(text, failure));
    }
  }

  private static boolean select(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute("select name, applied from talma_projection where name = ''");
    }
  }
}
