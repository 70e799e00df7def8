package dev.talma.codec.format.types;

import java.util.List;

/// The JSON of a bean, and the copy that was read from it. The copy has passed the
/// [comparison][JacksonRoundTripCheck] with the bean.
///
/// @param type the declared class of the bean
/// @param sorted the sorted collections and maps in the bean
/// @param isTextOfCopy whether a write of the copy would give this text, too
public record BeanRoundTrip(
    Class<?> type, String text, Object copy, List<Sorted> sorted, boolean isTextOfCopy) {

  /// A sorted collection or map, and what Jackson has read for it.
  public record Sorted(String path, Object value, Object read) {}
}
