package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Searches a store with the million orders `n1000000` to `n1999999`, one for each second.
class WorkflowFilterTest {
  private int read;

  private final StoreAdmin store =
      (StoreAdmin)
          Proxy.newProxyInstance(
              StoreAdmin.class.getClassLoader(),
              new Class<?>[] {StoreAdmin.class},
              (proxy, method, arguments) ->
                  method.isDefault()
                      ? InvocationHandler.invokeDefault(proxy, method, arguments)
                      : actors((String) arguments[2], (int) arguments[3]));

  private List<StoreAdmin.Row> actors(String after, int limit) {
    read += limit;
    return IntStream.range(1_000_000, 2_000_000)
        .filter(i -> ("n" + i).compareTo(after) > 0)
        .limit(limit)
        .mapToObj(i ->
            new StoreAdmin.Row(
                new ActorId("order", "n" + i),
                Optional.of("DONE"),
                Optional.empty(),
                Optional.of(Instant.ofEpochSecond(i))))
        .toList();
  }

  private static WorkflowFilter named(String name) {
    return new WorkflowFilter(
        Optional.of("order"),
        Optional.empty(),
        name,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static List<String> names(WorkflowFilter.Page page) {
    return page.rows().stream().map(row -> row.actor().name()).toList();
  }

  @Test
  void beginningOfNameNeedsNoScan() {
    var page = named("n1654320").page(store, WorkflowFilter.START, 25);
    assertEquals(List.of("n1654320"), names(page));
    assertEquals(Optional.empty(), page.next());
    assertEquals(250, read);
  }

  @Test
  void scanStopsAndGoesOnWithoutGap() {
    var first = named("*5000").page(store, WorkflowFilter.START, 25);
    assertEquals(List.of(), names(first));
    assertEquals(5_250, read);
    assertEquals(
        List.of("n1005000"), names(named("*5000").page(store, first.next().orElseThrow(), 25)));
  }

  @Test
  void timesIncludeTheirBeginButNotTheirEnd() {
    var filter =
        new WorkflowFilter(
            Optional.of("order"),
            Optional.empty(),
            "",
            Optional.of(Instant.ofEpochSecond(1_000_007)),
            Optional.of(Instant.ofEpochSecond(1_000_010)),
            Optional.empty());
    var first = filter.page(store, WorkflowFilter.START, 2);
    assertEquals(List.of("n1000007", "n1000008"), names(first));
    assertEquals(List.of("n1000009"), names(filter.page(store, first.next().orElseThrow(), 2)));
  }
}
