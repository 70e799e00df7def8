package dev.talma.codec.format.wire;

import dev.talma.ActorRef;
import dev.talma.codec.format.copy.Copier;
import dev.talma.codec.format.copy.Copiers;
import dev.talma.codec.format.copy.RoundTripDifferences;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalTypeDescriptor;
import dev.talma.codec.format.types.LocalUnion;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.RefCodec;
import dev.talma.codec.format.types.SubstituteConversion;
import dev.talma.codec.format.types.TypeGraphWalker;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.plumbing.ClassCheck;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Shows what a load or a move does to the values of one type, without a store or another node.
///
/// *Threading*: any thread.
public final class RoundTripSimulator implements ClassCheck.Transfer {
  private static final int MAX_BYTES = 256 << 20;

  private final Type type;
  private final JavaType declared;
  private final boolean canFail;
  private final Copier copier;

  /// Null until the first copy, because a durable type needs none.
  private volatile @Nullable PeerCodec peer;

  public RoundTripSimulator(Type type) {
    this.type = type;
    this.declared = new TypeGraphWalker(UnaryOperator.identity(), false).type(type, "the state");
    this.canFail = canFail(declared, new HashSet<>());
    this.copier = Copiers.ofWhole(declared);
  }

  private static boolean canFail(JavaType type, Set<LocalTypeDescriptor> seen) {
    return switch (type) {
      case JavaType.CollectionType(JavaType.CollectionKind kind, JavaType element) ->
          kind == JavaType.CollectionKind.SORTED_SET
              || kind == JavaType.CollectionKind.QUEUE
              || canFail(element, seen);
      case JavaType.MapType(JavaType.MapKind kind, JavaType key, JavaType value) ->
          kind == JavaType.MapKind.SORTED || canFail(key, seen) || canFail(value, seen);
      case JavaType.ArrayType(_, JavaType element) -> canFail(element, seen);
      case JavaType.OptionalType(_, JavaType value) -> canFail(value, seen);
      case JavaType.ConvertedType(SubstituteConversion conversion, _) -> conversion.isOfProgram();
      case JavaType.NamedType(LocalRecord record) ->
          seen.add(record) && record.components().stream().anyMatch(it -> canFail(it.type(), seen));
      case JavaType.NamedType(LocalUnion union) ->
          seen.add(union)
              && union.members().stream().anyMatch(it -> canFail(new JavaType.NamedType(it), seen));
      case JavaType.PlainType _, JavaType.RefType _, JavaType.NamedType _ -> false;
    };
  }

  @Override
  public boolean canFail() {
    return canFail;
  }

  @Override
  public Optional<String> alteration(Object value) {
    return RoundTripDifferences.first(declared, value);
  }

  @Override
  public Object sent(Object value) {
    return attempt(() -> {
      var references = new SameReferences();
      return peer().read(ByteInput.of(write(value, references).toBytes()), type, references);
    });
  }

  @Override
  public Object snapshot(Object value) {
    return attempt(() -> {
      var _ = write(value, new SameReferences());
      return Objects.requireNonNull(copier.copy(value, null, new Copier.Pass()));
    });
  }

  @Override
  public boolean isUnchanged(Object value, Object snapshot) {
    try {
      return copier.isSame(value, snapshot);
    } catch (UnwritableException | MalformedException _) {
      return false; // the snapshot could be written
    }
  }

  private ByteOutput write(Object value, RefCodec references) {
    var out = new ByteOutput(MAX_BYTES);
    peer().write(value, type, out, references);
    return out;
  }

  private PeerCodec peer() {
    PeerCodec self = peer;
    if (self == null) {
      SerializableTypeRegistry schema = SerializableTypeRegistry.of(List.of(type));
      self = schema.peer(schema.table(), "another node");
      peer = self;
    }
    return self;
  }

  private static Object attempt(Supplier<Object> conversion) {
    try {
      return conversion.get();
    } catch (UnwritableException | MalformedException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /// Reads the references in the order in which they were written.
  private static final class SameReferences implements RefCodec {
    private final List<ActorRef<?>> all = new ArrayList<>();

    @Override
    public void write(ActorRef<?> ref, Class<?> protocol, ByteOutput out) {
      out.varint(all.size());
      all.add(ref);
    }

    @Override
    public ActorRef<?> read(ByteInput in, Class<?> protocol) {
      return all.get(in.varint());
    }
  }
}
