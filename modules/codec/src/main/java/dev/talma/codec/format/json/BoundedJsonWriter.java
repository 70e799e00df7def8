package dev.talma.codec.format.json;

import dev.talma.codec.format.types.UnwritableException;
import java.io.Writer;

/// Collects JSON, and throws when it exceeds a length. Jackson passes its output on in small
/// pieces, also that of one long string.
final class BoundedJsonWriter extends Writer {
  private final StringBuilder text = new StringBuilder();
  private final int maxLength;
  private boolean isExceeded;

  BoundedJsonWriter(int maxLength) {
    this.maxLength = maxLength;
  }

  /// Converters wrap exceptions, so the caller asks this method instead.
  boolean isExceeded() {
    return isExceeded;
  }

  /// Called before work whose result has at least this many characters.
  static void beforeWriting(int length, ValueToJsonConverter.To to) {
    if (to.out.streamWriteOutputTarget() instanceof BoundedJsonWriter text) {
      text.requireRoom(length);
    }
  }

  private void requireRoom(int length) {
    if (length > maxLength - text.length()) {
      isExceeded = true;
      throw new UnwritableException("Its JSON has more than " + maxLength + " characters");
    }
  }

  @Override
  public void write(char[] characters, int offset, int length) {
    requireRoom(length);
    text.append(characters, offset, length);
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}

  @Override
  public String toString() {
    return text.toString();
  }
}
