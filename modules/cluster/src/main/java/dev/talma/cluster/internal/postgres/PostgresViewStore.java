package dev.talma.cluster.internal.postgres;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.MemberRow;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.NodeReport;
import dev.talma.cluster.internal.agreement.TableCommand;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.ViewAndReportCodec;
import dev.talma.cluster.internal.agreement.ViewStore;
import dev.talma.jdbc.CommitWarnings;
import dev.talma.jdbc.TableRights;
import dev.talma.jdbc.WriteLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/// Keeps the [MembershipTable] of a cluster in two tables of PostgreSQL: one row for the view, and
/// one row for each node.
///
/// Each command is one statement in its own transaction. So a node that dies holds no lock, and the
/// statements work through PgBouncer in transaction mode. They are not prepared, because older
/// poolers lose prepared statements. All texts and bytes stand in them as hexadecimal digits.
public final class PostgresViewStore implements ViewStore {
  /// Creates the tables. The lock lets several nodes run it at the same time.
  public static final String SQL =
      """
      do $$ begin
        perform pg_advisory_xact_lock(hashtext('talma_cluster'));
        create table if not exists talma_cluster (
          cluster text primary key,
          view_number bigint not null,
          view bytea not null);
        create table if not exists talma_node (
          cluster text not null,
          name text not null,
          incarnation text not null,
          beat bigint not null,
          follows bigint not null,
          revoked bigint not null default 0,
          report bytea not null,
          primary key (cluster, name, incarnation)) with (fillfactor = 30);
      end $$;
      %s;
      """
          .formatted(TableRights.REVOKE);

  /// A condition that is always true, and sets up the transaction of a write.
  ///
  /// - The server may be set up to confirm a commit before it is on disk. After a crash, the view
  ///   would go back.
  /// - A commit that waits for a stalled standby keeps its row locked. Without a limit, each later
  ///   attempt would leave one more waiting process on the server.
  private static final String SETTINGS =
      """
      (select set_config('lock_timeout', '1s', true) || case current_setting('synchronous_commit') \
      when 'off' then set_config('synchronous_commit', 'on', true) else '' end || %s) is not null\
      """
          .formatted(CommitWarnings.SHOW);

  /// Returns whether the node has to create the tables. It uses tables in a later schema of the
  /// search path only if it may not create its own.
  private static final String IS_MISSING =
      """
      select case when has_schema_privilege(current_schema(), 'create')
        then to_regclass(quote_ident(current_schema()) || '.talma_node') is null
        else to_regclass('talma_node') is null end\
      """;

  private final ReservedConnection connection;
  private final Duration timeout;
  private final String cluster;
  private final View empty;
  private final LostCommitDetector losses;
  private boolean hasTables;

  /// The last view that was read. The database sends a view only if it has another number.
  private View last;

  /// @param empty the view of a cluster that has no row yet
  /// @param timeout how long a statement may take
  public PostgresViewStore(
      DataSource source, String cluster, View empty, Duration timeout, LostCommitDetector losses) {
    this.losses = losses;
    this.timeout = timeout;
    this.connection = new ReservedConnection(source, timeout);
    this.cluster = text(cluster);
    this.empty = empty;
    this.last = empty;
  }

  @Override
  public MembershipTable apply(List<TableCommand> commands) throws IOException {
    try (Statement statement = connection.get().createStatement()) {
      if (!hasTables) {
        createTables(statement);
      }
      for (TableCommand command : commands) {
        if (command instanceof TableCommand.Renew renewal) {
          renew(statement, renewal);
        } else {
          write(statement, sql(command));
        }
      }
      return read(statement);
    } catch (SQLException e) {
      connection.discardAfter(e);
      throw new IOException(e.getMessage(), e);
    }
  }

  /// The subquery of `returning` sees the row as it was before the statement.
  private void renew(Statement statement, TableCommand.Renew renewal) throws SQLException {
    String before =
        " returning (select o.beat from talma_node o where (o.cluster, o.name, o.incarnation)"
            + " = (n.cluster, n.name, n.incarnation))";
    write(statement, sql(renewal) + before);
    try (ResultSet row = statement.getResultSet()) {
      if (row.next() && losses.renewed(renewal.node(), row.getLong(1), renewal.beat())) {
        last = empty; // another view may have the number of the last one now
      }
    }
  }

  /// Fails if no standby has the write. A failover could undo it, and give away a lease that runs.
  private void write(Statement statement, String sql) throws SQLException {
    boolean _ =
        WriteLimit.execute(
            statement.getConnection(), sql.length(), timeout, () -> statement.execute(sql));
    Optional<SQLWarning> warning = CommitWarnings.of(statement);
    if (warning.isPresent() && hasStandby(statement.getConnection())) {
      throw warning.get();
    }
  }

  private static boolean hasStandby(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("show synchronous_standby_names")) {
      return row.next() && !row.getString(1).isEmpty();
    }
  }

  private void createTables(Statement statement) throws SQLException {
    boolean isMissing;
    try (ResultSet row = statement.executeQuery(IS_MISSING)) {
      isMissing = row.next() && row.getBoolean(1);
    }
    try {
      if (isMissing) {
        statement.execute(SQL);
      }
    } catch (SQLException e) {
      throw new SQLException(
          "The tables talma_cluster and talma_node cannot be created. If this role may not create"
              + " tables, let their owner run Cluster.postgresSql(). "
              + e.getMessage(),
          e);
    }
    TableRights.close(statement.getConnection());
    hasTables = true;
  }

  private String sql(TableCommand command) {
    return switch (command) {
      case TableCommand.Renew(NodeId node, long beat, long follows, NodeReport report) ->
          """
          insert into talma_node as n (cluster, name, incarnation, beat, follows, report)
          select %s, %s, %s, %s, %s, %s where %s
          on conflict (cluster, name, incarnation) do update
          set beat = excluded.beat, follows = excluded.follows, report = excluded.report
          where n.beat < excluded.beat\
          """
              .formatted(
                  cluster,
                  text(node.name()),
                  text(node.incarnation()),
                  beat,
                  follows,
                  bytes(ViewAndReportCodec.bytes(report)),
                  SETTINGS);
      case TableCommand.Revoke(NodeId node, long beat, long since) ->
          "update talma_node set revoked = greatest(revoked, %s) where %s and %s"
              .formatted(since, row(node, beat), SETTINGS);
      case TableCommand.Forget(NodeId node, long beat) ->
          "delete from talma_node where %s and %s".formatted(row(node, beat), SETTINGS);
      case TableCommand.Replace(View next) when next.number() == 1 ->
          "insert into talma_cluster select %s, 1, %s where %s on conflict do nothing"
              .formatted(cluster, bytes(ViewAndReportCodec.bytes(next)), SETTINGS);
      case TableCommand.Replace(View next) ->
          """
          update talma_cluster set view_number = %s, view = %s
          where cluster = %s and view_number = %s and %s\
          """
              .formatted(
                  next.number(),
                  bytes(ViewAndReportCodec.bytes(next)),
                  cluster,
                  next.number() - 1,
                  SETTINGS);
    };
  }

  private String row(NodeId node, long beat) {
    return "cluster = %s and name = %s and incarnation = %s and beat = %s"
        .formatted(cluster, text(node.name()), text(node.incarnation()), beat);
  }

  /// One statement reads the view and the rows, so they are of one moment.
  private MembershipTable read(Statement statement) throws SQLException {
    String sql =
        """
        select name, incarnation, beat, follows, revoked, report from talma_node where cluster = %1$s
        union all
        select null, null, 0, 0, 0, case when view_number <> %2$s then view end
        from talma_cluster where cluster = %1$s
        order by 1, 2\
        """
            .formatted(cluster, last.number());
    Map<NodeId, MemberRow> rows = new LinkedHashMap<>();
    View view = empty;
    try (ResultSet row = statement.executeQuery(sql)) {
      while (row.next()) {
        String name = row.getString(1);
        byte[] body = row.getBytes(6);
        if (name == null) {
          view = body == null ? last : ViewAndReportCodec.view(body);
        } else {
          rows.put(
              new NodeId(name, row.getString(2)),
              new MemberRow(
                  row.getLong(3), row.getLong(4), row.getLong(5), ViewAndReportCodec.report(body)));
        }
      }
    }
    last = view;
    return new MembershipTable(view, rows);
  }

  private static String bytes(byte[] value) {
    return "decode('" + HexFormat.of().formatHex(value) + "', 'hex')";
  }

  private static String text(String value) {
    return "convert_from(" + bytes(value.getBytes(StandardCharsets.UTF_8)) + ", 'UTF8')";
  }

  @Override
  public void close() {
    connection.close();
  }
}
