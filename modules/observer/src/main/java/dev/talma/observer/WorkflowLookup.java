package dev.talma.observer;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.workflow.inspect.KeyFilter;
import dev.talma.workflow.inspect.NewestFirst;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds stored workflows for the text in the search box. Keys and beginnings of names follow an index.
/// The search for a part of a name reads only one page of a [WorkflowFilter].
final class WorkflowLookup {
  private static final int MAX_SHOWN = 25;

  private final StoreAdmin store;
  private final Map<ActorId, Row> found = new LinkedHashMap<>();
  private boolean hasMore;

  WorkflowLookup(StoreAdmin store, String text) {
    this.store = store;
    List<String> types = WorkflowFilter.types(store);
    for (String type : types) {
      String name = text.replaceFirst("^/?" + Pattern.quote(type) + ":", "");
      addByName(Optional.of(type), name);
      if (!name.equals(text)) {
        addByName(Optional.of(type), text);
      }
      for (String index : KeyFilter.indexNames(store, type)) {
        addByKey(type, index + "=" + text);
        if (text.startsWith(index + "=")) {
          addByKey(type, text);
        }
      }
    }
    addByName(Optional.empty(), "*" + text);
  }

  List<Row> rows() {
    return List.copyOf(found.values());
  }

  /// Whether the store may have further matches.
  boolean hasMore() {
    return hasMore;
  }

  private void addByName(Optional<String> type, String name) {
    WorkflowFilter.Page page =
        filter(type, name, List.of()).page(store, WorkflowFilter.START, MAX_SHOWN);
    add(page.rows(), page.next().isPresent());
  }

  private void addByKey(String type, String key) {
    NewestFirst.read(
            store,
            List.of(),
            filter(Optional.of(type), "", List.of(key)),
            Optional.empty(),
            MAX_SHOWN)
        .ifPresent(page -> add(page.rows(), page.next().isPresent()));
  }

  private void add(List<Row> rows, boolean continues) {
    rows.forEach(row -> found.putIfAbsent(row.actor(), row));
    hasMore |= continues;
  }

  private static WorkflowFilter filter(Optional<String> type, String name, List<String> keys) {
    return new WorkflowFilter(
        type, Optional.empty(), name, Optional.empty(), Optional.empty(), Optional.empty(), keys);
  }
}
