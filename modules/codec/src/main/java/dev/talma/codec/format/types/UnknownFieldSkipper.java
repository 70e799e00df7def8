package dev.talma.codec.format.types;

import dev.talma.codec.format.types.WireType.Mapping;
import dev.talma.codec.format.types.WireType.Maybe;
import dev.talma.codec.format.types.WireType.Named;
import dev.talma.codec.format.types.WireType.Plain;
import dev.talma.codec.format.types.WireType.Reference;
import dev.talma.codec.format.types.WireType.Sequence;

/// Skips the values of fields that the [peer][dev.talma.codec.format.wire.PeerCodec] has and this
/// node does not have. The peer's table of types says how long the values of such fields are.
final class UnknownFieldSkipper {
  private final TypeTable theirs;

  UnknownFieldSkipper(TypeTable theirs) {
    this.theirs = theirs;
  }

  void skip(WireType type, ReadContext from) {
    switch (type) {
      case Plain(Scalar kind) -> kind.skip(from.in);
      case Sequence(Plain element) -> skipElements(element, from);
      case Sequence(WireType element) -> {
        from.enter();
        skipElements(element, from);
        from.leave();
      }
      case Mapping(WireType key, WireType value) -> {
        from.enter();
        boolean hasNulls = from.in.hasNulls();
        for (int count = from.in.count(); count > 0; count--) {
          skip(key, from);
          skipElement(value, hasNulls, from);
        }
        from.leave();
      }
      case Maybe(WireType value) -> {
        if (ValueReaderFactory.present(from.in)) {
          skip(value, from);
        }
      }
      case WireType.Converted(_, WireType substitute) -> skip(substitute, from);
      case Reference _ -> from.in.skip(from.in.count());
      case Named(int number) -> skip(number, from);
    }
  }

  private void skipElements(WireType element, ReadContext from) {
    boolean hasNulls = from.in.hasNulls();
    for (int count = from.in.count(); count > 0; count--) {
      skipElement(element, hasNulls, from);
    }
  }

  private void skipElement(WireType element, boolean hasNulls, ReadContext from) {
    if (!hasNulls || ValueReaderFactory.present(from.in)) {
      skip(element, from);
    }
  }

  private void skip(int number, ReadContext from) {
    switch (theirs.descriptor(number)) {
      case TypeDescriptor.OfRecord record -> {
        from.enter();
        for (TypeDescriptor.Field each : record.fields()) {
          if (!each.nullable() || ValueReaderFactory.present(from.in)) {
            skip(each.type(), from);
          }
        }
        if (record.fields().isEmpty()) {
          from.in.u8();
        }
        from.leave();
      }
      case TypeDescriptor.OfEnum _ -> from.in.varint();
      case TypeDescriptor.OfUnion _ -> {
        int member = from.in.varint();
        if (member < 0
            || member >= theirs.size()
            || theirs.descriptor(member) instanceof TypeDescriptor.OfUnion
            || theirs.descriptor(member) instanceof TypeDescriptor.OfValue) {
          throw new MalformedException("Shape " + member + " is no part of a sealed type");
        }
        skip(member, from);
      }
      case TypeDescriptor.OfValue(_, WireType type) -> skip(type, from);
    }
  }
}
