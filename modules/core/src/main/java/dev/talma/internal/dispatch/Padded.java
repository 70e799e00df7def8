package dev.talma.internal.dispatch;

/// The base of an object that one core writes for each message. If another core used an object in the
/// same cache line, that line would move between the cores all the time (false sharing).
///
/// With the header, these fields fill 64 bytes before the fields of a subclass. The JVM may reorder the
/// fields within a class, so a further subclass has to add the padding at the end.
@SuppressWarnings("unused") // the fields only take up space
abstract class Padded {
  /// Without this field, the JVM would put a field of the subclass next to the header.
  private int gap;

  private long p1, p2, p3, p4, p5, p6;
}
