package dev.talma.store.internal.sql.tables;

import dev.talma.durable.RowStore;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.durable.StoreAdmin.Search;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Implements [dev.talma.durable.StoreAdmin#newest]. An index of the last change would slow down
/// each commit, so the database sorts the selected rows. Only many ended workflows follow the index
/// of `talma_ended`.
public final class NewestWorkflowsQuery {
  private static final int MANY = 10_000;

  private static final String SELECTED =
      "s.type = ? and s.label = ? and s.name >= ? and s.name < ? || $lastText";
  private static final String STATE =
      "substr(cast(s.body as text), 1, %d)".formatted(AdminRows.LONGEST_STATE);

  /// The states are read after the sort, for one page.
  @SuppressWarnings("InlineFormatString") // too long for its call
  private static final String SORTED =
      """
      select n.type, n.name, n.label, n.changed,
        (select %1$s from talma_state as s where s.type = n.type and s.name = n.name)
      from (select s.type, s.name, s.label, %4$s as changed from talma_state as s
        where %2$s and s.name like ? escape '!' and (? = '' or lower(cast(s.body as text)) like ?)
          and %4$s <= ? and (%4$s < ? or s.name > ?) %3$s
        order by 4 desc, s.name limit ?) as n\
      """;

  /// A workflow has no mark if it has ended in format 3 or earlier.
  private static final String UNMARKED =
      "and not exists (select 1 from talma_ended as e where e.type = s.type and e.name = s.name and e.label = s.label)";

  private static final String MARKED =
      """
      select n.type, n.name, n.label, n.at,
        (select %s from talma_state as s where s.type = n.type and s.name = n.name)
      from (select * from talma_ended as e
        where e.type = ? and e.label = ? and e.name like ? escape '!' and e.at <= ? and (e.at < ? or e.name > ?)
          and (select s.label = e.label and (? = '' or lower(cast(s.body as text)) like ?)
            from talma_state as s where s.type = e.type and s.name = e.name)
        order by e.at desc, e.name limit ?) as n\
      """
          .formatted(STATE);

  private NewestWorkflowsQuery() {}

  /// Reads all open phases in one statement, and the ended phases afterwards. In the order DONE,
  /// RUNNING, a workflow that ends between the two statements would be in neither result.
  static List<Row> pages(JdbcSession session, List<Search> searches, int limit)
      throws SQLException {
    List<Search> open =
        searches.stream()
            .filter(it -> RecentWorkflowsQuery.OPEN_LABELS.contains(it.label()))
            .toList();
    List<Row> openRows = new ArrayList<>();
    if (!open.isEmpty()) {
      session.read(
          String.join(
              " union all ",
              Collections.nCopies(open.size(), SORTED.formatted(STATE, SELECTED, "", "s.changed"))),
          row -> openRows.add(AdminRows.row(session, row)),
          open.stream().flatMap(it -> parametersOfSorted(it, limit)).toArray());
    }
    List<Row> rows = new ArrayList<>();
    for (Search search : searches) {
      Optional<String> label = Optional.of(search.label());
      rows.addAll(
          open.contains(search)
              ? sorted(openRows.stream().filter(it -> it.label().equals(label)).toList(), limit)
              : page(session, search, limit));
    }
    return rows;
  }

  public static List<Row> page(JdbcSession session, Search search, int limit) throws SQLException {
    String type = ColumnText.write(search.type());
    String label = ColumnText.write(search.label());
    String first = ColumnText.write(search.prefix());
    String name = namePattern(search);
    String state = "%" + search.inState() + "%";
    Instant until = search.until();
    String after = ColumnText.write(search.after());
    boolean usesMarks =
        !RecentWorkflowsQuery.OPEN_LABELS.contains(label)
            && session.finds(
                "select 1 from talma_state as s where "
                    + SELECTED
                    + " order by s.name limit 1 offset "
                    + MANY,
                type,
                label,
                first,
                first)
            && session.finds("$exists", "talma_ended");

    List<Row> rows = new ArrayList<>();
    JdbcSession.RowReader reader = row -> rows.add(AdminRows.row(session, row));
    if (usesMarks) {
      session.read(
          MARKED, reader, type, label, name, until, until, after, search.inState(), state, limit);
    }
    if (rows.size() < limit) {
      boolean lacksMarks = usesMarks || RecentWorkflowsQuery.OPEN_LABELS.contains(label);
      String changed = lacksMarks ? "s.changed" : AdminRows.changed(session);
      session.read(
          PostgresSession.PLANNED
              + SORTED.formatted(STATE, SELECTED, usesMarks ? UNMARKED : "", changed),
          reader,
          parametersOfSorted(search, limit).toArray());
    }
    return sorted(rows, limit);
  }

  private static Stream<Object> parametersOfSorted(Search search, int limit) {
    return Stream.of(
        ColumnText.write(search.type()),
        ColumnText.write(search.label()),
        ColumnText.write(search.prefix()),
        ColumnText.write(search.prefix()),
        namePattern(search),
        search.inState(),
        "%" + search.inState() + "%",
        search.until(),
        search.until(),
        ColumnText.write(search.after()),
        limit);
  }

  private static String namePattern(Search search) {
    return literal(search.prefix()) + "%" + literal(search.inName()) + "%";
  }

  private static String literal(String partOfName) {
    return ColumnText.write(partOfName).replaceAll("[!%_]", "!$0");
  }

  private static List<Row> sorted(List<Row> rows, int limit) {
    return rows.stream()
        .sorted(
            Comparator.comparing((Row it) -> it.changed().orElseThrow())
                .reversed()
                .thenComparing(it -> ColumnText.write(it.actor().name()), RowStore.ORDER))
        .limit(limit)
        .toList();
  }
}
