package dev.talma.codec.format.copy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A record with mutable parts that cannot be copied, because its constructor always adds to an
/// immutable collection. A copy shares the record with its original, so only copies of the parts show a
/// change in place.
public final class UncopiedRecord {
  private final RecordCopier copier;
  private final Object value;
  private final String growing;

  /// The content of the components when the record was met.
  final List<@Nullable Object> parts;

  /// @param growing the name of the component to which the constructor adds
  UncopiedRecord(RecordCopier copier, Object value, String growing, List<@Nullable Object> parts) {
    this.copier = copier;
    this.value = value;
    this.growing = growing;
    this.parts = parts;
  }

  public boolean hasChanged() {
    return !copier.hasParts(value, parts);
  }

  /// {@return why a change in place cannot be stored, with the remedy}
  public String problem() {
    return "A %s was changed in place, and cannot be copied, because its constructor always adds to its component %s. Move the addition to a factory method"
        .formatted(value.getClass().getName(), growing);
  }
}
