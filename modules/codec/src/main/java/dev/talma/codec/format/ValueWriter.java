package dev.talma.codec.format;

/// Writes the values of one type.
interface ValueWriter {
  void write(Object value, Writing to);
}
