package dev.talma.codec.format.types;

/// Writes the values of one type.
public interface ValueWriter {
  void write(Object value, WriteContext to);
}
