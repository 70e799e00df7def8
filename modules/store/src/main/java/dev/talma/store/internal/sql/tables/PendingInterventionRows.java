package dev.talma.store.internal.sql.tables;

import dev.talma.admin.Operation;
import dev.talma.durable.Intervention;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// The interventions that wait for a running system. Each is a row of `talma_timer` whose type is
/// [reserved][dev.talma.admin.ReservedNames]. `key` has the action and the type, and `period` has the operator. The row of an
/// answer has the refusal there.
public final class PendingInterventionRows {
  private static final String TYPE = "$intervention";
  private static final String ANSWER = "$answer";

  /// Stands for a `DISCARD` with a slash in its name, which is an [Operation] and concerns no
  /// parked work.
  private static final String OTHER = "OTHER";

  /// Stands for the signal of an operator. The signal's contents may be
  /// too long for the primary key, so `name` has a hash, and `message` has the name of the
  /// intervention as a JSON string.
  private static final String SIGNAL = "SIGNAL";

  private static final String ADD =
      """
      insert into talma_timer (type, name, key, due, period, message) values (?, ?, ?, ?, ?, cast(? as $json))
      on conflict do nothing\
      """;
  private static final String ALL =
      "select name, key, period, message from talma_timer where type = ? order by due";
  private static final String REMOVE =
      "delete from talma_timer where type = ? and name = ? and key = ?";

  private PendingInterventionRows() {}

  public static int add(JdbcSession session, Intervention wanted) throws SQLException {
    int _ = removeAnswer(session, wanted);
    return session.write(
        ADD,
        TYPE,
        name(wanted),
        key(wanted),
        Instant.now(),
        ColumnText.write(wanted.by()),
        isSignal(wanted) ? '"' + wanted.name() + '"' : "null");
  }

  /// Skips the actions that only a later version of Talma knows.
  public static List<Intervention> all(JdbcSession session) throws SQLException {
    List<Intervention> all = new ArrayList<>();
    session.read(
        ALL,
        row -> {
          String[] key = ColumnText.read(row.getString(2)).split(" ", 2);
          String by = ColumnText.read(String.valueOf(row.getString(3)));
          String name =
              key[0].equals(SIGNAL)
                  ? row.getString(4).replace("\"", "")
                  : ColumnText.read(row.getString(1));
          String known =
              key[0].equals(OTHER) || key[0].equals(SIGNAL)
                  ? Intervention.Action.DISCARD.name()
                  : key[0];
          Stream.of(Intervention.Action.values())
              .filter(action -> key.length == 2 && action.name().equals(known))
              .forEach(action -> all.add(new Intervention(action, key[1], name, by)));
        },
        TYPE);
    return all;
  }

  public static boolean remove(JdbcSession session, Intervention wanted) throws SQLException {
    return session.write(REMOVE, TYPE, name(wanted), key(wanted)) > 0;
  }

  /// The name of a signal's intervention is URL-encoded, so it needs no escaping in JSON.
  private static boolean isSignal(Intervention wanted) {
    return Operation.of(wanted).filter(Operation::isForSignals).isPresent();
  }

  private static String name(Intervention wanted) {
    return isSignal(wanted) ? hash(wanted) : ColumnText.write(wanted.name());
  }

  private static String key(Intervention wanted) {
    boolean isOther = wanted.action() == Intervention.Action.DISCARD && wanted.name().contains("/");
    String action = isSignal(wanted) ? SIGNAL : isOther ? OTHER : wanted.action().name();
    return ColumnText.write(action + " " + wanted.type());
  }

  /// Also deletes the answers that no tool has taken for an hour.
  public static int answer(JdbcSession session, Intervention wanted, String refusal)
      throws SQLException {
    Instant now = Instant.now();
    int _ =
        session.write(
            "delete from talma_timer where type = ? and due < ?",
            ANSWER,
            now.minus(Duration.ofHours(1)));
    return session.write(
        ADD, ANSWER, hash(wanted), key(wanted), now, ColumnText.write(refusal), "null");
  }

  public static Optional<String> answerTo(JdbcSession session, Intervention wanted)
      throws SQLException {
    List<String> found = new ArrayList<>();
    session.read(
        "select period from talma_timer where type = ? and name = ? and key = ?",
        row -> found.add(ColumnText.read(row.getString(1))),
        ANSWER,
        hash(wanted),
        key(wanted));
    return found.stream().findFirst();
  }

  public static int removeAnswer(JdbcSession session, Intervention wanted) throws SQLException {
    return session.write(REMOVE, ANSWER, hash(wanted), key(wanted));
  }

  /// The name of an erased actor must not stay in its answer.
  private static String hash(Intervention wanted) {
    return UUID.nameUUIDFromBytes(wanted.name().getBytes(StandardCharsets.UTF_8)).toString();
  }
}
