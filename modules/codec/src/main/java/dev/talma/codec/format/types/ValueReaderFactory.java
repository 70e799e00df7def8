package dev.talma.codec.format.types;

import dev.talma.ActorRef;
import dev.talma.codec.format.types.JavaType.ArrayType;
import dev.talma.codec.format.types.JavaType.CollectionType;
import dev.talma.codec.format.types.JavaType.ConvertedType;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.JavaType.PlainType;
import dev.talma.codec.format.types.JavaType.RefType;
import dev.talma.codec.format.types.WireType.Mapping;
import dev.talma.codec.format.types.WireType.Maybe;
import dev.talma.codec.format.types.WireType.Named;
import dev.talma.codec.format.types.WireType.Plain;
import dev.talma.codec.format.types.WireType.Reference;
import dev.talma.codec.format.types.WireType.Sequence;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Creates the readers for the values of one peer. Each reader converts one type of the peer to one
/// type of this node. So the peer cannot choose the class of a value, and each field gets only
/// values of its declared type.
public final class ValueReaderFactory {
  private final TypeTable theirs;
  private final TypeCompatibility compatibility;
  private final Map<String, LocalTypeDescriptor> ours;
  private final UnknownFieldSkipper skipper;
  private final ValueReader[] byNumber;

  /// The readers for values that `PeerCodec.write(Object, ByteOutput, RefCodec)` has written. The
  /// index of a reader is the number of its type. If `write` cannot write a type, the reader for
  /// this type throws an exception.
  private final ValueReader[] byClass;

  private final Map<LocalUnion, ValueReader> unions = new HashMap<>();

  public ValueReaderFactory(
      Map<String, LocalTypeDescriptor> ours,
      TypeTable theirs,
      TypeCompatibility compatibility,
      String peer) {
    this.ours = ours;
    this.theirs = theirs;
    this.compatibility = compatibility;
    this.skipper = new UnknownFieldSkipper(theirs);
    this.byNumber = new ValueReader[theirs.size()];
    // This loop creates the readers of records, enums and sealed types. The next loop creates the
    // readers of the fields, because types can refer to each other.
    for (int i = 0; i < byNumber.length; i++) {
      byNumber[i] = createReader(i, peer);
    }
    for (int i = 0; i < byNumber.length; i++) {
      if (byNumber[i] instanceof RecordReader record) {
        record.link(this);
      } else if (theirs.descriptor(i) instanceof TypeDescriptor.OfValue(String name, WireType type)
          && compatibility.problem(i) == null
          && ours.get(name) instanceof LocalValueDescriptor value) {
        byNumber[i] = of(type, value.javaType());
      }
    }
    this.byClass = new ValueReader[byNumber.length];
    for (int i = 0; i < byNumber.length; i++) {
      LocalTypeDescriptor local = ours.get(theirs.descriptor(i).name());
      byClass[i] =
          local == null || local.isByClass()
              ? byNumber[i]
              : refusal("A value of " + local.name + " is not allowed here");
    }
  }

  /// {@return the reader for the type with this number in the peer's table}
  public ValueReader byNumber(int number) {
    if (number < 0 || number >= byNumber.length) {
      throw new MalformedException("The table of the peer has no type " + number);
    }
    return byNumber[number];
  }

  /// {@return the reader for a value that `PeerCodec.write(Object, ByteOutput, RefCodec)` has
  /// written}
  ///
  /// @param number the number of the value's type in the peer's table
  public ValueReader byClass(int number) {
    if (number < 0 || number >= byClass.length) {
      return byNumber(number); // throws an exception: there is no such type
    }
    return byClass[number];
  }

  UnknownFieldSkipper skipper() {
    return skipper;
  }

  private ValueReader createReader(int number, String peer) {
    String problem = compatibility.problem(number);
    if (problem != null) {
      return refusal(problem);
    }
    TypeDescriptor descriptor = theirs.descriptor(number);
    LocalTypeDescriptor local = ours.get(descriptor.name());
    return switch (descriptor) {
      case TypeDescriptor.OfRecord it when local instanceof LocalRecord record -> {
        TypeDescriptor.OfRecord known =
            (TypeDescriptor.OfRecord) Objects.requireNonNull(compatibility.partner(number));
        yield new RecordReader(
            record, it, TypeCompatibility.constructor(it, known).orElseThrow(), peer);
      }
      case TypeDescriptor.OfEnum it when local instanceof LocalEnum constants ->
          constant(number, it, constants);
      case TypeDescriptor.OfUnion _ when local instanceof LocalUnion union -> union(union);
      default -> refusal("A value of " + descriptor.name() + " is sent only within other values");
    };
  }

  private static ValueReader refusal(String problem) {
    return from -> {
      throw new MalformedException(problem);
    };
  }

  private ValueReader constant(int number, TypeDescriptor.OfEnum theirConstants, LocalEnum local) {
    @Nullable Object[] constants = new @Nullable Object[theirConstants.constants().size()];
    for (int i = 0; i < local.names().size(); i++) {
      int place = theirConstants.constants().indexOf(local.names().get(i));
      if (place >= 0) {
        constants[place] = local.constants().get(i);
      }
    }
    @Nullable String[] problems = compatibility.constantProblems(number);
    return from -> {
      int place = from.in.varint();
      if (place < 0 || place >= constants.length) {
        throw new MalformedException(local.name + " has no constant " + place);
      }
      Object constant = constants[place];
      if (constant == null) {
        throw new MalformedException(
            problems.length == 0
                ? "Constant " + place + " of " + local.name + " is not known"
                : String.valueOf(problems[place]));
      }
      return constant;
    };
  }

  private ValueReader union(LocalUnion union) {
    return unions.computeIfAbsent(union, this::made);
  }

  private ValueReader made(LocalUnion union) {
    boolean[] members = new boolean[theirs.size()];
    for (int i = 0; i < members.length; i++) {
      LocalTypeDescriptor local = ours.get(theirs.descriptor(i).name());
      members[i] = local != null && union.holds(local);
    }
    return from -> {
      int number = from.in.varint();
      ValueReader reader = byNumber(number);
      if (!members[number] && compatibility.problem(number) == null) {
        throw new MalformedException(
            theirs.descriptor(number).name() + " is no part of " + union.name + " on this node");
      }
      return reader.read(from);
    };
  }

  /// {@return a reader that converts a type of the peer to a type of this node}
  ///
  /// @param type the type on the peer
  /// @param java the type on this node
  public ValueReader of(WireType type, JavaType java) {
    return switch (java) {
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) -> {
        ValueReader reader =
            of(type instanceof WireType.Converted it ? it.substitute() : type, substitute);
        if (!conversion.isJson) {
          yield from -> conversion.fromSubstitute(reader.read(from));
        }
        UnaryOperator<String> completed = InitialValues.forMessages(conversion);
        yield from -> conversion.fromSubstitute(completed.apply((String) reader.read(from)));
      }
      case JavaType _ when type instanceof WireType.Converted(_, WireType their) -> of(their, java);
      case PlainType(Scalar kind, _) when type instanceof Plain(Scalar their) -> plain(their, kind);
      case CollectionType collection when type instanceof Sequence(WireType their) -> {
        ValueReader elements = of(their, collection.element());
        boolean allowsNull = collection.allowsNull();
        yield from -> collection.mutable(CollectionReader.read(elements, allowsNull, from));
      }
      case ArrayType(Class<?> component, JavaType element)
          when type instanceof Sequence(WireType their) ->
          CollectionReader.array(component, their, of(their, element));
      case MapType map when type instanceof Mapping(WireType theirKey, WireType theirValue) ->
          map(map, of(theirKey, map.key()), of(theirValue, map.value()));
      case OptionalType optional when type instanceof Maybe(WireType their) ->
          optional(optional, of(their, optional.value()));
      case RefType(Class<?> protocol) when type instanceof Reference -> ref(protocol);
      case NamedType(LocalTypeDescriptor descriptor) when type instanceof Named(int number) ->
          named(number, descriptor);
      default -> throw new IllegalStateException(type + " cannot be read as " + java);
    };
  }

  private ValueReader named(int number, LocalTypeDescriptor descriptor) {
    if (descriptor instanceof LocalUnion union) {
      // The two nodes may declare the field differently: the peer as a record, and this node as a
      // sealed type that permits this record.
      return theirs.descriptor(number) instanceof TypeDescriptor.OfUnion
          ? union(union)
          : from -> byNumber[number].read(from);
    }
    return theirs.descriptor(number) instanceof TypeDescriptor.OfUnion
        ? onlyPart(descriptor)
        : byNumber[number];
  }

  /// Reads the peer's sealed protocol, which is [still one record][ProtocolAlignment] on this node.
  private ValueReader onlyPart(LocalTypeDescriptor record) {
    return from -> {
      int number = from.in.varint();
      ValueReader reader = byNumber(number);
      String name = theirs.descriptor(number).name();
      if (!name.equals(record.name)) {
        throw new MalformedException(name + " is no " + record.name + " on this node");
      }
      return reader.read(from);
    };
  }

  private static ValueReader plain(Scalar their, Scalar kind) {
    if (kind == Scalar.EXIT_REASON) {
      return from -> ExitReasonCodec.read(from.in, from.exceptions);
    }
    return their == kind ? new Same(kind) : from -> kind.widen((Number) their.read(from.in));
  }

  /// Reads values of a simple type, such as int or String, that is the same on both nodes.
  ///
  /// @param kind the type
  record Same(Scalar kind) implements ValueReader {
    @Override
    public Object read(ReadContext from) {
      try {
        return kind.read(from.in);
      } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
        // The text of the exception can quote the value.
        throw new MalformedException(
            "The bytes of a " + kind.text + " cannot be read: " + e.getClass().getName());
      }
    }
  }

  private static ValueReader map(MapType type, ValueReader keys, ValueReader values) {
    boolean allowsNull = type.value().canBeNull();
    return from -> {
      boolean hasNulls = CollectionReader.hasNulls(allowsNull, from);
      int count = from.in.count();
      from.enter();
      Map<Object, @Nullable Object> map = type.newMap();
      for (int i = 0; i < count; i++) {
        map.put(keys.read(from), CollectionReader.element(values, hasNulls, from));
      }
      from.leave();
      return map;
    };
  }

  private static ValueReader optional(JavaType.OptionalType type, ValueReader reader) {
    Object empty = type.defaultValue();
    return from -> {
      if (!present(from.in)) {
        return empty;
      }
      return type.of(reader.read(from));
    };
  }

  static boolean present(ByteInput in) {
    int flag = in.u8();
    if (flag > 1) {
      throw new MalformedException("A value is neither absent nor present");
    }
    return flag == 1;
  }

  private static ValueReader ref(Class<?> protocol) {
    return from -> {
      int outer = from.in.narrow(from.in.count());
      ActorRef<?> ref;
      try {
        ref = from.refs.read(from.in, protocol);
      } catch (MalformedException e) {
        throw e;
      } catch (RuntimeException e) {
        throw new MalformedException("The bytes of a reference cannot be read: " + e, e);
      }
      from.in.widen(outer);
      return Objects.requireNonNull(ref, "ref");
    };
  }
}
