package dev.talma.store.internal.sql.tables;

import static java.util.Objects.requireNonNull;

import dev.talma.durable.RequestNote;
import dev.talma.durable.Store.RequestId;
import dev.talma.durable.StoredReply;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Reads the table `talma_reply`: the requests and messages that actors have handled.
public final class ReplyRows {
  /// `cross join` makes SQLite begin with the parameters.
  private static final String REPLIES =
      PostgresSession.BY_KEY
          + """
          with r (type, name, request) as ($values)
          select a.type, a.name, a.request, a.at, a.reply, a.kind, a.body, a.failure
          from r cross join talma_reply as a
          where a.type = $type and a.name = r.name and a.request = r.request\
          """;

  private ReplyRows() {}

  /// See [dev.talma.durable.Store#replies].
  public static List<Optional<StoredReply>> replies(JdbcSession session, List<RequestId> requests)
      throws SQLException {
    return find(
        session,
        requests,
        (request, row) -> {
          try {
            return Optional.of(
                new StoredReply(
                    request.id(),
                    Objects.requireNonNullElse(row.getString(5), ""),
                    session.dialect.instant(row, 4)));
          } catch (DateTimeException e) {
            throw ActorReadQueries.unreadable("talma_reply", row, e);
          }
        });
  }

  /// See [dev.talma.durable.Store#notes].
  public static List<Optional<RequestNote>> notes(JdbcSession session, List<RequestId> requests)
      throws SQLException {
    return find(
        session,
        requests,
        (_, row) ->
            row.getString(6) == null
                ? Optional.empty()
                : Optional.of(
                    new RequestNote(
                        row.getString(6),
                        Optional.ofNullable(row.getString(7)),
                        Optional.ofNullable(row.getString(8)).map(ColumnText::read))));
  }

  private interface Reader<T> {
    Optional<T> read(RequestId request, ResultSet row) throws SQLException;
  }

  /// {@return for each request a value from its row}
  private static <T> List<Optional<T>> find(
      JdbcSession session, List<RequestId> requests, Reader<T> reader) throws SQLException {
    ParameterTable rows = new ParameterTable("type text", "name text", "request text");
    Map<RequestId, RequestId> written = HashMap.newHashMap(requests.size());
    for (RequestId request : requests) {
      String id = ColumnText.writeRequest(request.id());
      written.put(new RequestId(request.actor(), id), request);
      rows.add(request.actor().type(), ColumnText.write(request.actor().name()), id);
    }
    Map<RequestId, Optional<T>> replies = new HashMap<>();
    session.read(
        REPLIES,
        rows,
        row -> {
          RequestId request =
              requireNonNull(
                  written.get(new RequestId(ActorReadQueries.actor(row), row.getString(3))),
                  "a request that was not asked for");
          session.awaitSafety();
          replies.put(request, reader.read(request, row));
        });
    return requests.stream()
        .map(request -> replies.getOrDefault(request, Optional.empty()))
        .toList();
  }
}
