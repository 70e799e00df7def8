package dev.talma.codec.format.types;

import dev.talma.codec.RemoteCause;
import dev.talma.plumbing.SafeToString;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Writes and reads exceptions. Each exception is read as a [RemoteCause], so the reading node does
/// not need the class of the exception.
public final class ThrowableCodec {
  private static final int FRAMES = 64;
  private static final int DEPTH = 8;
  private static final int SUPPRESSED = 8;
  private static final int CHARS = 8_192;
  private static final int COPY = 64 << 20;
  private static final int LINE_UNKNOWN = -1;

  private ThrowableCodec() {}

  static void write(ByteOutput out, Throwable thrown) {
    write(out, thrown, 1);
  }

  static Object read(ByteInput in) {
    return read(in, 1);
  }

  /// {@return the exception as another node would read it} Long messages and long chains of causes
  /// are cut.
  public static RemoteCause copy(Throwable thrown) {
    ByteOutput out = new ByteOutput(COPY);
    write(out, thrown);
    return read(ByteInput.of(out.toBytes()), 1);
  }

  private static void write(ByteOutput out, Throwable thrown, int depth) {
    out.text(thrown instanceof RemoteCause remote ? remote.type() : thrown.getClass().getName());
    @Nullable String message = said(thrown, thrown::getMessage);
    out.u8(message == null ? 0 : 1);
    if (message != null) {
      out.text(message);
    }
    StackTraceElement[] frames = frames(thrown);
    int count = Math.min(frames.length, FRAMES);
    out.varint(count);
    for (int i = 0; i < count; i++) {
      write(out, frames[i]);
    }
    @Nullable Throwable cause = cause(thrown);
    boolean told = cause != null && depth < DEPTH;
    out.u8(told ? 1 : 0);
    if (told) {
      write(out, Objects.requireNonNull(cause), depth + 1);
    }
    Throwable[] suppressed = depth < DEPTH ? thrown.getSuppressed() : new Throwable[0];
    // The outermost exception keeps up to 8 suppressed exceptions. An exception directly within the
    // outermost exception keeps 1, and deeper exceptions keep none. Without these limits, there
    // could be 8^8 exceptions.
    int most = depth == 1 ? SUPPRESSED : depth == 2 ? 1 : 0;
    int others = Math.min(suppressed.length, most);
    out.varint(others);
    for (int i = 0; i < others; i++) {
      write(out, suppressed[i], depth + 1);
    }
  }

  /// {@return the result of a method of the program, such as `getMessage`; cut if it is long} If
  /// the method of the program throws an exception, the result is a text that says so.
  public static @Nullable String said(Object by, Supplier<@Nullable String> text) {
    try {
      @Nullable String said = text.get();
      return said == null ? null : SafeToString.cut(said, CHARS);
    } catch (Throwable itself) {
      return "a " + by.getClass().getName() + " whose own text cannot be read";
    }
  }

  private static StackTraceElement[] frames(Throwable thrown) {
    try {
      return thrown.getStackTrace();
    } catch (Throwable itself) {
      return new StackTraceElement[0];
    }
  }

  private static @Nullable Throwable cause(Throwable thrown) {
    try {
      return thrown.getCause();
    } catch (Throwable itself) {
      return null;
    }
  }

  private static void write(ByteOutput out, StackTraceElement frame) {
    out.text(frame.getClassName());
    out.text(frame.getMethodName());
    out.text(Objects.requireNonNullElse(frame.getFileName(), ""));
    out.zigzag(frame.getLineNumber());
  }

  private static RemoteCause read(ByteInput in, int depth) {
    if (depth > DEPTH) {
      throw new MalformedException("A cause is nested more than " + DEPTH + " deep");
    }
    String type = in.text();
    boolean hasMessage = in.u8() != 0;
    String message = hasMessage ? in.text() : "";
    int count = in.count();
    if (count > FRAMES) {
      throw new MalformedException("A stack has more than " + FRAMES + " frames");
    }
    StackTraceElement[] frames = new StackTraceElement[count];
    for (int i = 0; i < count; i++) {
      frames[i] = frame(in);
    }
    RemoteCause read = new RemoteCause(type, message, hasMessage, frames);
    if (in.u8() != 0) {
      read.initCause(read(in, depth + 1));
    }
    int others = in.count();
    for (int i = 0; i < others; i++) {
      read.addSuppressed(read(in, depth + 1));
    }
    return read;
  }

  private static StackTraceElement frame(ByteInput in) {
    String type = in.text();
    String method = in.text();
    @Nullable String file = in.text();
    int line = in.zigzag();
    return new StackTraceElement(
        type, method, file.isEmpty() ? null : file, Math.max(line, LINE_UNKNOWN - 1));
  }
}
