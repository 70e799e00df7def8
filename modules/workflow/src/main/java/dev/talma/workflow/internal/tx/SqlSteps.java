package dev.talma.workflow.internal.tx;

import dev.talma.durable.OwnTransaction;
import dev.talma.durable.ValueCodec;
import dev.talma.jdbc.RecordTable;
import dev.talma.jdbc.Standby;
import dev.talma.jdbc.TransactionRunner;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.type.WorkflowCodecs;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/// Runs the SQL of a step once. The transaction of that SQL also stores the key and the result of
/// the step, in the table `talma_step` of the same database.
public final class SqlSteps {
  private static final Standby STANDBY = new Standby();

  private SqlSteps() {}

  /// @param hasStandby whether commits wait for a standby, on the server that gave the value
  private record OnServer<T>(T value, boolean hasStandby) {}

  private record Written<T>(T result, String json) {}

  /// {@return the result of the code, or that of an earlier attempt}
  ///
  /// @param manager runs the transaction of the code
  public static <T> T once(
      TransactionRunner.Manager manager,
      DataSource source,
      String key,
      ValueCodec<T> codec,
      StepRowSweep.Writer writer,
      OwnTransaction.Work<T> code)
      throws Exception {
    StepTable.Look earlier = read(manager, source, key);
    try {
      return once(manager, source, key, codec, earlier, writer.owner(), code);
    } finally {
      writer.sweep().wrote(writer, source, earlier, key);
    }
  }

  private static <T> T once(
      TransactionRunner.Manager manager,
      DataSource source,
      String key,
      ValueCodec<T> codec,
      StepTable.Look earlier,
      String owner,
      OwnTransaction.Work<T> code)
      throws Exception {
    if (earlier.result().isPresent()) {
      return codec.read(earlier.result().get());
    }
    OnServer<Written<T>> committed =
        TransactionRunner.run(
            manager,
            source,
            connection -> {
              // First, so that an attempt that runs at the same time waits here, and then fails.
              if (earlier.hasOwners()) {
                write(
                    connection,
                    "insert into talma_step (id, done, workflow) values (?, current_timestamp, ?)",
                    key,
                    owner);
              } else {
                claim(connection, key);
              }
              boolean hasStandby = Standby.isAwaited(connection);
              T result = code.run(connection);
              if (result == null) {
                throw new Misuse("The code has returned null. Return a value, such as Done.DONE");
              }
              String json = jsonOf(result, codec);
              write(connection, "update talma_step set result = ? where id = ?", json, key);
              return new OnServer<>(new Written<>(result, json), hasStandby);
            });
    Written<T> own = committed.value;
    if (!committed.hasStandby || OuterTransaction.isActive()) {
      return own.result;
    }
    // A commit whose wait for the standby was cancelled reports success.
    String safe = confirmed(source, key).result().orElseThrow(SqlSteps::lostInFailover);
    return safe.equals(own.json) ? own.result : codec.read(safe);
  }

  private static SQLException lostInFailover() {
    return Standby.unconfirmed(
        new SQLException(
            "the server that answers now lacks the transaction of the step, as after a failover"));
  }

  private static <T> String jsonOf(T result, ValueCodec<T> codec) {
    try {
      return WorkflowCodecs.checked(result.getClass().getName(), codec.forResults().write(result))
          .json();
    } catch (IllegalArgumentException unstorable) {
      throw new Misuse("The result of the code cannot be stored. " + unstorable.getMessage());
    }
  }

  private static void claim(Connection connection, String key) throws SQLException {
    write(connection, "insert into talma_step (id, done) values (?, current_timestamp)", key);
  }

  /// {@return the result of a committed attempt; empty if there is none} A select does not see an
  /// attempt whose commit is on its way. An insert of the same key waits for it.
  ///
  /// @throws Exception also if the outcome of an attempt is still unknown
  public static <T> Optional<T> find(
      TransactionRunner.Manager manager, DataSource source, String key, ValueCodec<T> codec)
      throws Exception {
    Optional<String> result = read(manager, source, key).result();
    if (result.isPresent()) {
      return result.map(codec::read);
    }
    try {
      return TransactionRunner.run(
          manager,
          source,
          connection -> {
            claim(connection, key);
            throw new KeyIsFreeException();
          });
    } catch (KeyIsFreeException _) {
      return Optional.empty();
    } catch (SQLException taken) {
      return Optional.of(codec.read(read(manager, source, key).result().orElseThrow(() -> taken)));
    }
  }

  /// Rolls back the insert of [#find].
  private static final class KeyIsFreeException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// The commit of a visible result may have missed the standby. So a result counts only if the
  /// transaction that waits for the standby has read it, too.
  private static StepTable.Look read(
      TransactionRunner.Manager manager, DataSource source, String key) throws Exception {
    OnServer<StepTable.Look> found =
        RecordTable.STEP.read(
            manager,
            source,
            connection -> {
              StepTable.Look look = look(connection, key);
              return new OnServer<>(look, look.hasRow() && Standby.isAwaited(connection));
            });
    return found.hasStandby ? confirmed(source, key) : found.value;
  }

  private static StepTable.Look confirmed(DataSource source, String key) throws SQLException {
    return STANDBY.confirmed(source, RecordTable.STEP, connection -> look(connection, key));
  }

  private static StepTable.Look look(Connection connection, String key) throws SQLException {
    StepTable.Look table = StepTable.look(connection, key);
    if (table.hasRow() && table.result().isEmpty()) {
      throw new IllegalStateException(
          "An earlier attempt has committed a part of its SQL, as MariaDB does before it changes a table. Undo that part, and delete the row %s of talma_step"
              .formatted(key));
    }
    return table;
  }

  private static void write(Connection connection, String sql, String... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      if (statement.executeUpdate() != 1) {
        throw new SQLException(
            "The transaction of the step was rolled back, as after a deadlock. Do not catch errors of SQL in its code",
            "40000");
      }
    } catch (SQLException failure) {
      throw RecordTable.STEP.withRemedy(failure);
    }
  }
}
