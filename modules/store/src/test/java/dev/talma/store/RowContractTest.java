package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class RowContractTest extends OnEachStore {
  private static final Instant END = NOW.plusSeconds(60);

  @BeforeEach
  void declareRows() {
    var _ = store.translator(EachCall.TYPE, new EachCall(store, new PGSimpleDataSource()));
  }

  private Store.Outcome put(Draft draft, Map<String, String> rows) {
    var update = new RowStore.Update("items", false, rows, Set.of());
    return store
        .commit(
            List.of(draft.change()),
            List.of(Remarks.none()),
            List.of(Attachments.none().withRows(List.of(update))))
        .getFirst();
  }

  private List<String> values(ActorId actor) {
    return store
        .rows()
        .page(new RowStore.Key(actor, "items", ""), Optional.empty(), 20_000)
        .stream()
        .map(RowStore.Row::json)
        .toList();
  }

  @Test
  @Tag("DA-24")
  void formerOwnerAndLateRepeatWriteNoRow() {
    Loaded former = load(ANN);
    Draft first = Draft.after(ANN, former, 1);
    assertEquals(STORED, put(first, Map.of("a", "1")));
    assertEquals(STORED, put(first, Map.of("a", "1")));
    assertEquals(STORED, put(Draft.after(ANN, former, 2), Map.of("a", "2")));
    assertEquals(NOT_OWNER, put(first, Map.of("a", "1")));
    Loaded present = load(ANN);
    assertEquals(NOT_OWNER, put(Draft.after(ANN, former, 3), Map.of("a", "3", "b", "3")));
    assertEquals(List.of("2"), values(ANN));
    assertEquals(STORED, put(Draft.after(ANN, present, 1), Map.of("b", "4")));
    assertEquals(List.of("2", "4"), values(ANN));
  }

  @Test
  @Tag("DA-26")
  void rowsOfAnExpiredStateStayWhileTheirActorRuns() {
    Loaded loaded = load(ANN);
    Map<String, String> many =
        IntStream.range(0, 10_500).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> "1"));
    assertEquals(STORED, put(Draft.after(ANN, loaded, 1).state("1").expires(END), many));
    deleteEmpty(END);
    store.keep(List.of(ANN), END.plus(Store.LEASE).minusSeconds(1));
    deleteEmpty(END.plus(Store.LEASE));
    assertEquals(many.size(), values(ANN).size());
    assertEquals(List.of(), store.admin().orElseThrow().rows(new RowStore.Key(ANN, "", ""), 1));

    deleteEmpty(END.plus(Store.LEASE.multipliedBy(2)));
    assertEquals(List.of(), values(ANN));
    assertEquals(Optional.empty(), store.read(ANN));
  }

  @Test
  @Tag("DA-26")
  void ownerThatHasLostItsExpiredRowsIsFenced() {
    Loaded loaded = load(ANN);
    Draft withTimer = Draft.after(ANN, loaded, 1).state("1").expires(END).timer(timer("t", END));
    assertEquals(STORED, put(withTimer, Map.of("a", "1")));
    deleteEmpty(END.plus(Store.LEASE));
    assertEquals(List.of(), values(ANN));
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, loaded, 2).state("2")));
    assertEquals(1, load(ANN).timers().size());
  }

  @Test
  @Tag("DA-26")
  void actorWithOnlyRowsIsKeptAndListed() {
    assertEquals(STORED, put(Draft.after(BOB, load(BOB), 1).expires(END), Map.of("a", "1")));
    for (int day = 1; day <= 3; day++) {
      deleteEmpty(NOW.plus(Duration.ofDays(day)));
    }
    StoreAdmin admin = store.admin().orElseThrow();
    assertTrue(admin.hasData(BOB));
    assertEquals(List.of(new StoreAdmin.Group("account", Optional.empty(), 1)), admin.groups(10));
    assertEquals(1, load(BOB).revision());
    assertEquals(
        List.of(new RowStore.Row("items", "a", "1")), admin.rows(new RowStore.Key(BOB, "", ""), 5));
  }
}
