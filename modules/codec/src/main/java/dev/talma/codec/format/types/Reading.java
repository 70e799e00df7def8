package dev.talma.codec.format.types;

/// Contains the bytes of a value while it is read, and the present depth of nested values.
public final class Reading {
  final Input in;
  final RefCodec refs;
  private int depth;

  public Reading(Input in, RefCodec refs) {
    this.in = in;
    this.refs = refs;
  }

  void enter() {
    if (++depth > Writing.DEPTH) {
      throw new MalformedException("A value is nested more than " + Writing.DEPTH + " deep");
    }
  }

  void leave() {
    depth--;
  }
}
