package dev.talma.store;

import dev.talma.durable.Intervention;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The interventions that wait for a running system. Each is a row of `talma_timer` whose type no
/// actor can have. `key` has the action and the type, and `period` has the operator.
final class InterventionRows {
  private static final String TYPE = "$intervention";
  private static final String ADD =
      """
      insert into talma_timer (type, name, key, due, period, message) values (?, ?, ?, ?, ?, 'null')
      on conflict do nothing\
      """;
  private static final String ALL =
      "select name, key, period from talma_timer where type = ? order by due";
  private static final String REMOVE =
      "delete from talma_timer where type = ? and name = ? and key = ?";

  private InterventionRows() {}

  static int add(Session session, Intervention wanted) throws SQLException {
    return session.write(
        ADD,
        TYPE,
        Texts.write(wanted.name()),
        key(wanted),
        Instant.now(),
        Texts.write(wanted.by()));
  }

  /// Skips the actions that only a later version of Talma knows.
  static List<Intervention> all(Session session) throws SQLException {
    List<Intervention> all = new ArrayList<>();
    session.read(
        ALL,
        row -> {
          String name = Texts.read(row.getString(1));
          String[] key = Texts.read(row.getString(2)).split(" ", 2);
          String by = Texts.read(String.valueOf(row.getString(3)));
          Stream.of(Intervention.Action.values())
              .filter(action -> key.length == 2 && action.name().equals(key[0]))
              .forEach(action -> all.add(new Intervention(action, key[1], name, by)));
        },
        TYPE);
    return all;
  }

  static boolean remove(Session session, Intervention wanted) throws SQLException {
    return session.write(REMOVE, TYPE, Texts.write(wanted.name()), key(wanted)) > 0;
  }

  private static String key(Intervention wanted) {
    return Texts.write(wanted.action().name() + " " + wanted.type());
  }
}
