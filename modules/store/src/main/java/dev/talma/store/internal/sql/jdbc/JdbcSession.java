package dev.talma.store.internal.sql.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A connection and its prepared statements. Only one thread at a time uses a session.
public abstract class JdbcSession {
  static final Pattern WORD = Pattern.compile("\\$(\\w+)");

  /// A null of the type text. The driver prepares a statement again if a parameter changes its type.
  public static final Object NO_TEXT = new Object();

  /// How the statements of a call form transactions.
  public enum Mode {
    /// Each statement only reads, and sees all changes that were committed before the call began.
    READ,
    /// Each statement, or each call of [#together], is its own transaction. That saves the round
    /// trip of a commit.
    WRITE_EACH,

    /// As [#WRITE_EACH], for data that a crash may lose. No commit waits for the disk or a standby.
    WRITE_UNFLUSHED,
    /// All statements are one transaction.
    WRITE
  }

  /// Reads one row of a result.
  public interface RowReader {
    void read(ResultSet row) throws SQLException;
  }

  /// Runs statements, and uses none of their results.
  public interface StatementBlock {
    void run() throws SQLException;
  }

  /// What a translation depends on. Two callers may give one statement tables with different columns.
  private record Template(String sql, List<ParameterTable.Column> columns) {}

  /// Each mix of statements in [#together] is a text of its own, so their number needs a limit.
  private static final int MAX_STATEMENTS = 200;

  public final Connection connection;
  public final SqlDialect dialect;
  private final Map<Template, String> translations = new HashMap<>();
  private final SequencedMap<String, PreparedStatement> statements =
      new LinkedHashMap<>(16, 0.75f, true);

  public JdbcSession(Connection connection, SqlDialect dialect) {
    this.connection = connection;
    this.dialect = dialect;
  }

  /// Begins a call.
  ///
  /// @param limit the longest time for one statement, unless the user has set a limit
  public abstract void begin(Mode mode, Duration limit) throws SQLException;

  /// Commits the transaction of a call that has succeeded, if the call has begun one.
  public abstract void commit() throws SQLException;

  /// Lets the call end only when all data that it has read are as safe as a confirmed commit. A
  /// call needs this if it shows data of other transactions, and may write nothing itself.
  public void awaitSafety() {}

  /// Sends statements in one round trip, if the database has round trips. The database runs them in
  /// their order, and stops at the first failure. A reader may get its rows only after the last
  /// statement, and the numbers of changed rows are lost. For the [Mode], they count as one statement.
  ///
  /// @param actors how many actors the statements name
  public void together(int actors, StatementBlock block) throws SQLException {
    block.run();
  }

  /// Ends a call that has failed.
  public abstract void rollBack() throws SQLException;

  /// Runs a statement without placeholders.
  ///
  /// @param reader null if the caller needs no rows
  /// @return the number of changed rows
  public abstract int run(String sql, @Nullable Object[] parameters, @Nullable RowReader reader)
      throws SQLException;

  /// {@return the parameters for `$rows`; the statement runs once for each element of the list}
  public abstract List<@Nullable Object[]> parameters(ParameterTable rows) throws SQLException;

  /// A statement with placeholders, which runs once for each element of a list.
  public record Runs(String sql, List<@Nullable Object[]> parameters) {}

  /// {@return the runs of a statement that take all rows, in their order}
  public List<Runs> runs(String sql, ParameterTable rows) throws SQLException {
    return List.of(new Runs(sql, parameters(rows)));
  }

  /// {@return whether a connection that was unused for a while still works}
  public abstract boolean isAlive();

  /// {@return whether the connection is borrowed from a pool of the program}
  public boolean isBorrowed() {
    return false;
  }

  /// Runs a statement that reads rows. The statement refers to its parameters as the table `$rows`.
  public void read(String sql, ParameterTable rows, RowReader reader) throws SQLException {
    if (!rows.values.isEmpty()) {
      for (Runs runs : runs(sql, rows)) {
        String translated = translated(runs.sql, rows);
        for (@Nullable Object[] parameters : runs.parameters) {
          int _ = run(translated, parameters, reader);
        }
      }
    }
  }

  /// Runs a statement with several tables of parameters, which may be empty. Each `$rows` in the
  /// statement stands for the next table. The database must [write groups at
  /// once][SqlDialect#writesGroupsAtOnce].
  public void read(String sql, List<ParameterTable> tables, RowReader reader) throws SQLException {
    throw new UnsupportedOperationException(dialect.name() + " takes one table of parameters");
  }

  /// Runs a statement that reads rows.
  public final void read(String sql, RowReader reader, Object... parameters) throws SQLException {
    int _ = run(translated(sql, null), parameters, reader);
  }

  /// {@return whether a query has a row}
  public final boolean finds(String sql, Object... parameters) throws SQLException {
    boolean[] found = {false};
    read(sql, _ -> found[0] = true, parameters);
    return found[0];
  }

  /// Runs a statement that changes rows. The statement refers to its parameters as the table
  /// `$rows`.
  ///
  /// @param more the parameters after `$rows`
  public final void write(String sql, ParameterTable rows, Object... more) throws SQLException {
    if (!rows.values.isEmpty()) {
      for (Runs runs : runs(sql, rows)) {
        List<@Nullable Object[]> all = runs.parameters;
        int[] _ =
            runEach(
                translated(runs.sql, rows),
                more.length == 0 ? all : all.stream().map(each -> joined(each, more)).toList());
      }
    }
  }

  private static @Nullable Object[] joined(@Nullable Object[] first, Object[] more) {
    @Nullable Object[] all = new Object[first.length + more.length];
    System.arraycopy(first, 0, all, 0, first.length);
    System.arraycopy(more, 0, all, first.length, more.length);
    return all;
  }

  /// Runs a statement without placeholders once for each element of a list. {@return the number of
  /// changed rows for each element}
  public int[] runEach(String sql, List<@Nullable Object[]> parameters) throws SQLException {
    int[] changed = new int[parameters.size()];
    for (int i = 0; i < changed.length; i++) {
      changed[i] = run(sql, parameters.get(i), null);
    }
    return changed;
  }

  /// Runs a statement that changes rows. {@return the number of changed rows}
  public final int write(String sql, Object... parameters) throws SQLException {
    return run(translated(sql, null), parameters, null);
  }

  /// Runs a statement of a migration, which has no placeholders.
  public void migrate(String sql) throws SQLException {
    int _ = write(sql);
  }

  public final PreparedStatement prepared(String sql) throws SQLException {
    PreparedStatement known = statements.get(sql);
    if (known == null) {
      known = connection.prepareStatement(sql);
      known.setFetchSize(0); // the cursor of a program's default would end with the commit
      statements.put(sql, known);
      if (statements.size() > MAX_STATEMENTS) {
        statements.pollFirstEntry().getValue().close();
      }
    }
    return known;
  }

  public final void bind(PreparedStatement statement, @Nullable Object[] parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      Object value = parameters[i];
      if (value == NO_TEXT) {
        statement.setString(i + 1, null);
      } else {
        statement.setObject(i + 1, value instanceof Instant at ? dialect.parameter(at) : value);
      }
    }
  }

  /// Reads and closes a result.
  public static void readAll(ResultSet rows, @Nullable RowReader reader) throws SQLException {
    try (rows) {
      while (rows.next()) {
        if (reader != null) {
          reader.read(rows);
        }
      }
    }
  }

  private String translated(String sql, @Nullable ParameterTable rows) {
    var template = new Template(sql, rows == null ? List.of() : rows.columns);
    String known = translations.get(template);
    if (known == null) {
      known = translated(word -> rows == null ? dialect.word(word) : word(word, rows), sql);
      translations.put(template, known);
    }
    return known;
  }

  private String word(String word, ParameterTable rows) {
    return switch (word) {
      case "rows" -> dialect.table(rows);
      case "values" -> dialect.values(rows);
      case "keys" -> dialect.keys(rows);
      case "matching" -> dialect.matching(rows);
      default -> dialect.word(word);
    };
  }

  /// Replaces the placeholders in a statement. The replacement may contain further placeholders.
  public static String translated(UnaryOperator<String> words, String sql) {
    return WORD.matcher(sql)
        .replaceAll(
            word -> Matcher.quoteReplacement(translated(words, words.apply(word.group(1)))));
  }

  /// Closes the prepared statements. After a failure, a driver may refuse to run them again.
  public final void closeStatements() throws SQLException {
    List<PreparedStatement> all = List.copyOf(statements.values());
    statements.clear();
    for (PreparedStatement each : all) {
      each.close();
    }
  }

  /// Closes the connection, or gives it back to its pool.
  public abstract void close() throws SQLException;
}
