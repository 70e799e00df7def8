package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Outcome;
import dev.talma.support.TestPostgres;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// A change of a workflow has the same effect alone and beside each other kind of change.
@Tag("gate")
class JournalGroupsTest extends StoreFixture {
  private enum Row {
    NONE,
    EMPTY,
    CHANGED
  }

  private record Case(Row row, boolean isOwner, boolean hasState, int entries) {}

  private final PGSimpleDataSource source;
  private int names;

  JournalGroupsTest() throws SQLException {
    source = TestPostgres.newSchema();
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  @Test
  void onlyTheOwnersChangeIsStoredAndOnlyOnce() {
    var _ = store.translator(EachCall.FLOW, new EachCall(store, source));
    List<Case> cases = new ArrayList<>();
    for (Row row : Row.values()) {
      cases.add(new Case(row, true, false, 1));
      cases.add(new Case(row, true, true, 0));
      cases.add(new Case(row, true, true, 1));
      cases.add(new Case(row, true, true, 2));
      cases.add(new Case(row, false, true, 1));
    }
    for (int i = 0; i < cases.size(); i++) {
      check(List.of(cases.get(i)));
      for (Case other : cases.subList(i, cases.size())) {
        check(List.of(cases.get(i), other));
      }
    }
  }

  private void check(List<Case> group) {
    List<Change> changes = group.stream().map(this::change).toList();
    List<Remarks> remarks = group.stream().map(it -> journal(it.entries)).toList();
    List<Outcome> outcomes = group.stream().map(it -> it.isOwner ? STORED : NOT_OWNER).toList();
    assertEquals(outcomes, commitAll(store, changes, remarks), group::toString);
    assertEquals(outcomes, commitAll(store, changes, remarks), group::toString);
    for (int i = 0; i < group.size(); i++) {
      Case each = group.get(i);
      ActorId actor = changes.get(i).actor();
      assertEquals(
          entries(each.isOwner ? each.entries : 0), store.entries(actor, 0, 9), group::toString);
      Optional<String> before = Optional.of("1").filter(_ -> each.row == Row.CHANGED);
      assertEquals(
          each.isOwner && each.hasState ? Optional.of("2") : before,
          load(actor).state(),
          group::toString);
    }
  }

  private Change change(Case wanted) {
    var actor = new ActorId("flow", "{\"it's\\ ?$rows," + names++);
    Loaded loaded = wanted.row == Row.EMPTY ? loadWithRow(actor) : load(actor);
    if (wanted.row == Row.CHANGED) {
      assertEquals(
          List.of(STORED),
          commitAll(
              store,
              List.of(Draft.after(actor, loaded, 1).state("1").change()),
              List.of(journal(0))));
    }
    if (!wanted.isOwner) {
      var _ = loadWithRow(actor);
    }
    Draft draft = Draft.after(actor, loaded, wanted.row == Row.CHANGED ? 2 : 1);
    return (wanted.hasState ? draft.state("2") : draft).change();
  }

  /// Beside a plain actor, a new workflow gets an empty row.
  private Loaded loadWithRow(ActorId actor) {
    return store.load(List.of(actor, ANN), NOW, ALL_MESSAGES).getFirst();
  }

  private static List<JournalEntry> entries(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> new JournalEntry(n, "step", "1")).toList();
  }

  private static Remarks journal(int entries) {
    var change = new JournalChange(false, entries(entries), Optional.of("open"), true);
    return new Remarks(List.of(), List.of(), Map.of(), Optional.of(change));
  }
}
