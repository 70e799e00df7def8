package dev.talma.observer;

import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.observer.stored.StoredNames;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Answers a [Question.StoredByName], with one read of an index for each type.
final class StoredActorLookup {
  private final List<Row> rows = new ArrayList<>();
  private boolean hasMore;

  /// @param count the greatest number of actors of each type
  StoredActorLookup(StoreAdmin store, Question.StoredByName ask, int count) {
    for (String type : ask.actorType().map(List::of).orElseGet(() -> types(store))) {
      String name =
          ask.actorType().isPresent()
              ? ask.prefix()
              : ask.prefix().replaceFirst("^/?" + Pattern.quote(type) + ":", "");
      // A name may itself begin with its type, as in `user:user:7`.
      for (String prefix :
          name.equals(ask.prefix()) ? List.of(name) : List.of(name, ask.prefix())) {
        List<Row> page = StoredNames.page(store, type, prefix, ask.after(), count + 1);
        page.stream().limit(count).filter(it -> !rows.contains(it)).forEach(rows::add);
        hasMore |= page.size() > count;
      }
    }
  }

  private static List<String> types(StoreAdmin store) {
    return store.groups(1).stream()
        .filter(it -> !WorkflowFilter.isPhase(it.label()))
        .map(StoreAdmin.Group::type)
        .distinct()
        .toList();
  }

  List<Row> rows() {
    return rows;
  }

  /// Whether a type has further matches.
  boolean hasMore() {
    return hasMore;
  }
}
