package dev.talma.store.internal.sql.tables;

import dev.talma.durable.CrashMarks;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import dev.talma.store.internal.sql.jdbc.Sessions;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The rows of `talma_mark` that tell what dead processes were doing.
public record CrashRows(Sessions sessions, TableProvisioner tables) implements CrashMarks {
  @Override
  public Map<String, Long> read(String type) {
    if (!tables.exist(Set.of())) {
      return Map.of();
    }
    return sessions.read("read its marks", session -> MarkKind.CRASH.all(session, type));
  }

  /// Sorts the keys, so that two nodes lock the rows in the same order.
  @Override
  public void write(String type, Map<String, Long> marks) {
    boolean _ =
        sessions.write(
            "write its marks",
            session -> {
              for (Map.Entry<String, Long> each : new TreeMap<>(marks).entrySet()) {
                int _ =
                    each.getValue() == 0
                        ? MarkKind.CRASH.delete(session, type, each.getKey())
                        : MarkKind.CRASH.write(session, type, each.getKey(), each.getValue());
              }
              return true;
            });
  }
}
