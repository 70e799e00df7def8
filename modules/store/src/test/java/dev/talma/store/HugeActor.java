package dev.talma.store;

import static dev.talma.store.StoreFixture.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.jdbc.DirectReads;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Gives nearly all rows of each table to one actor, and reads small parts of them.
final class HugeActor {
  private static final int PAGE = 10;
  private static final ActorId HUGE = new ActorId("account", "huge");
  private static final ActorId SMALL = new ActorId("account", "small");

  /// A load returns all reminders and failures of an actor, so these belong to the actor `busy`. The
  /// rows of `small` come last, so a plan that ignores the name has to pass all other rows.
  @SuppressWarnings("InlineFormatString") // too long for its call
  private static final String SQL =
      """
      create temporary view items as select 'account' as type, name, n, lpad(n::text, 7, '0') as key,
        timestamptz '2026-01-01Z' + n * interval '1 s' as at
        from (values ('huge', %d), ('small', 100)) as a(name, size), generate_series(1, size) as n;
      insert into talma_state (type, name, epoch, revision, changed, wake, body)
        select type, name, 1, 1, at, null, '1'::json from items where n = 1 union all
        select type, 'busy', 1, 1, at, at, '1' from items where n = 1 and name = 'huge';
      insert into talma_entry select type, name, n, 'step', '1' from items;
      insert into talma_row select type, name, 'items', key, '1' from items;
      insert into talma_message select type, name, n, type, 'small', at, '1' from items;
      insert into talma_inbox (type, name, sent, message) select type, name, at, '1' from items;
      insert into talma_reply (type, name, request, at) select type, name, key, at from items;
      insert into talma_index select type, name, 'tags', key from items;
      insert into talma_action select type, name, key, key, at, '', '', '', '', '', '', 'DONE', '', type, name, at from items;
      insert into talma_timer select type, 'busy', name || key, at, null, '1' from items;
      insert into talma_failure select name || key, type, 'busy', type, 'small', null, n, at, '1',
        'PARKED', 1, 0, at, 'error' from items;
      with head as (select value from talma_mark where kind = 'head' and type = 'account'),
        placed as (select items.*, value + row_number() over (order by name, n) as last from items, head),
        made as (insert into talma_batch (type, size, at, last) select type, 1, at, last from placed returning id, last)
      insert into talma_event select type, name, n, id, 1, at, '1' from placed join made using (last) order by last;
      update talma_mark set value = (select max(last) from talma_batch) where kind = 'head'\
      """;

  private final Map<String, Runnable> reads = new LinkedHashMap<>();
  private final Store store;
  private final StoreAdmin admin;
  private final DirectReads direct;

  private HugeActor(Store store) {
    this.store = store;
    this.admin = store.admin().orElseThrow();
    this.direct = DirectReads.of(store).orElseThrow();
  }

  static void add(DataSource source, int size) throws SQLException {
    Sql.run(source, SQL.formatted(size));
  }

  /// Adds an actor whose state has expired long ago, so that the clean-up deletes its rows.
  static void addExpired(DataSource source, int size) throws SQLException {
    Sql.run(
        source,
        """
        insert into talma_state (type, name, epoch, revision, changed, expires, rows_epoch, rows_expire)
          values ('account', 'expired', 1, 1, '2020-01-01Z', '2020-01-01Z', 1, true);
        insert into talma_row
          select 'account', 'expired', 'items', n::text, '1' from generate_series(1, %d) as n\
        """
            .formatted(size));
  }

  /// {@return the reads by their names} Each checks the size of its result, because an empty result
  /// could be cheap with any plan.
  static Map<String, Runnable> reads(Store store, int size) {
    var all = new HugeActor(store);
    all.readActor(HUGE, size);
    all.readActor(SMALL, 100);
    all.readType(size);
    return all.reads;
  }

  private void page(String name, Supplier<List<?>> read) {
    reads.put(name, () -> assertEquals(PAGE, read.get().size(), name));
  }

  private void number(String name, long expected, Supplier<Number> read) {
    reads.put(name, () -> assertEquals(expected, read.get().longValue(), name));
  }

  /// The pages are in the middle, so a statement may read neither the earlier nor the later rows.
  private void readActor(ActorId actor, int size) {
    String of = " of " + actor.name();
    int middle = size / 2;
    var key = new RowStore.Key(actor, "items", "%07d".formatted(middle));
    RowStore rows = store.rows();
    page("journal" + of, () -> store.entries(actor, middle, PAGE));
    page("journal for tools" + of, () -> admin.entries(actor, middle, PAGE));
    page("rows" + of, () -> rows.page(key, Optional.empty(), PAGE));
    page("range of rows" + of, () -> rows.page(key, Optional.of("9"), PAGE));
    page("rows for tools" + of, () -> admin.rows(key, PAGE));
    page("messages" + of, () -> store.messages(actor, Optional.empty(), middle, size, PAGE));
    page("channel" + of, () -> store.messages(actor, Optional.of(SMALL), middle, size, PAGE));
    page("inbox" + of, () -> store.inbox().messages(actor, PAGE));
    page("events" + of, () -> store.events().of(actor, middle, PAGE));
    page("actions" + of, () -> admin.actions().orElseThrow().last(Optional.of(actor), PAGE));
    number("last message" + of, size, () -> store.lastMessage(actor));
    reads.put("data" + of, () -> assertTrue(admin.hasData(actor)));
    // One actor, a few actors and many actors get different statements or plans.
    for (int count : List.of(1, 3, 20)) {
      Stream<ActorId> others =
          IntStream.range(1, count).mapToObj(i -> new ActorId("account", "other" + i));
      readGroup(
          of + " in a group of " + count, Stream.concat(Stream.of(actor), others).toList(), size);
    }
  }

  private void readGroup(String of, List<ActorId> group, int size) {
    var pages = group.stream().map(it -> new DirectReads.Page(it, size / 2, PAGE)).toList();
    var ids = group.stream().map(it -> new Store.RequestId(it, "0000007")).toList();
    page("journal" + of, () -> direct.entries(pages, 10_000).get(group.getFirst()));
    page("load" + of, () -> store.load(group, NOW, PAGE).getFirst().outbox());
    page(
        "whole load" + of,
        () -> direct.loadWhole(group, NOW, PAGE, Set.of("account")).loaded().getFirst().outbox());
    number("last entry" + of, size, () -> store.journals(group).getFirst().size());
    number("last event" + of, size, () -> store.events().lastNumbers(group).getFirst());
    reads.put("request id" + of, () -> assertTrue(store.replies(ids).getFirst().isPresent()));
  }

  private void readType(int size) {
    number(
        "events of the type",
        PAGE,
        () -> store.events().read("account", size / 2, PAGE).events().size());
    page("oldest of the inbox", () -> store.inbox().oldest(PAGE));
    page("parked work", () -> store.parkedAfter(Instant.MIN, "", PAGE));
    page("parked work for tools", () -> admin.parkedAfter("huge%07d".formatted(size / 2), PAGE));
    page("all actions", () -> admin.actions().orElseThrow().last(Optional.empty(), PAGE));
    page("next reminders", () -> admin.reminders(PAGE));
    number("backlog", 1, () -> admin.backlog(Set.of("account"), NOW).overdue().size());
    number("due actors", 1, () -> store.due("account", NOW, PAGE).size());
    number("names in the inbox", 2, () -> store.inbox().names("account", "", PAGE).size());
    number("names", 3, () -> store.indexes().names("account", "", 3, NOW).size());
    number(
        "index", 2, () -> store.indexes().find("account", "tags", "0000007", "", PAGE, NOW).size());
  }
}
