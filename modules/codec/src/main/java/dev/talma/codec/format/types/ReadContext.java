package dev.talma.codec.format.types;

/// Contains the bytes of a value while it is read, and the present depth of nested values.
public final class ReadContext {
  final ByteInput in;
  final RefCodec refs;
  final ExceptionMapping exceptions;
  private int depth;

  public ReadContext(ByteInput in, RefCodec refs, ExceptionMapping exceptions) {
    this.in = in;
    this.refs = refs;
    this.exceptions = exceptions;
  }

  void enter() {
    if (++depth > WriteContext.DEPTH) {
      throw new MalformedException("A value is nested more than " + WriteContext.DEPTH + " deep");
    }
  }

  void leave() {
    depth--;
  }
}
