package dev.talma.codec.format.json;

import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.ValueWriterFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.TokenStreamContext;

/// Lists the records within a value while the value is written as JSON. An outer record comes
/// before the records within it.
final class RecordLocations {
  private final List<Location> locations = new ArrayList<>();
  private final List<Location> model;
  private @Nullable Location open;

  /// One occurrence of a record within a value.
  static final class Location {
    final LocalRecord record;
    final Object value;
    final @Nullable Location outer;

    /// The names of the fields and the map keys that lead from `outer` to this record.
    final List<String> path;

    /// Whether the path leads through a JSON array. An index is no identity, so the path lacks it.
    final boolean isElement;

    private final int depth;

    /// The stored fields of this record that its class lacks.
    Map<String, JsonNode> unknown = Map.of();

    /// Whether the program has made this object, so that it has only inherited its unknown fields.
    boolean hasInherited;

    private Location(
        LocalRecord record, Object value, @Nullable Location outer, TokenStreamContext object) {
      this.record = record;
      this.value = value;
      this.outer = outer;
      this.depth = object.getNestingDepth();
      List<String> segments = new ArrayList<>();
      boolean inArray = false;
      int top = outer == null ? 1 : outer.depth;
      for (var at = object.getParent(); at.getNestingDepth() >= top; at = at.getParent()) {
        if (at.inArray()) {
          inArray = true;
        } else {
          segments.addFirst(at.currentName());
        }
      }
      this.path = List.copyOf(segments);
      this.isElement = inArray;
    }
  }

  /// @param model the locations of an earlier write of the same value, whose unknown fields this
  ///   write adds; empty to add none
  RecordLocations(List<Location> model) {
    this.model = model;
  }

  List<Location> list() {
    return locations;
  }

  /// Called when the JSON object of a record has begun. {@return the unknown fields to add}
  Map<String, JsonNode> enter(LocalRecord record, Object value, TokenStreamContext object) {
    int index = locations.size();
    open = new Location(record, value, open, object);
    locations.add(open);
    if (model.isEmpty()) {
      return Map.of();
    }
    if (index >= model.size() || model.get(index).record != record) {
      ValueWriterFactory.checkCount(1, record.name);
    }
    return model.get(index).unknown;
  }

  void leave() {
    open = open == null ? null : open.outer;
  }
}
