package dev.talma.codec.format.wire;

import dev.talma.ActorRef;
import dev.talma.codec.format.copy.Alteration;
import dev.talma.codec.format.copy.Copier;
import dev.talma.codec.format.copy.Copiers;
import dev.talma.codec.format.copy.RoundTripDifferences;
import dev.talma.codec.format.types.BeanRoundTrip;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.RefCodec;
import dev.talma.codec.format.types.TypeGraphWalker;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.plumbing.ClassCheck;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
  private final boolean needsOnlyOrder;

  /// Null until the first snapshot, because most types need none.
  private volatile @Nullable Copier copier;

  /// Null until the first copy, because a durable type needs none.
  private volatile @Nullable PeerCodec peer;

  public RoundTripSimulator(Type type) {
    this.type = type;
    this.declared = new TypeGraphWalker(UnaryOperator.identity(), false).type(type, "the state");
    this.canFail = FragileParts.areIn(declared);
    this.needsOnlyOrder = canFail && !FragileParts.canChangeInPlace(declared);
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
      if (needsOnlyOrder) {
        FragileParts.checkOrder(declared, value, "the state");
        return value;
      }
      IdentityHashMap<Object, BeanRoundTrip> written =
          peer().writeWithBeans(value, type, new ByteOutput(MAX_BYTES), new SameReferences());
      Copier.Pass pass =
          new Copier.Pass()
              .withBeans((conversion, bean) -> {
                BeanRoundTrip trip = written.remove(bean);
                return (trip != null && trip.type() == conversion.type)
                    ? trip
                    : conversion.roundTrip(bean);
              });
      Object copy = Objects.requireNonNull(copier().copy(value, null, pass));
      pass.alterations()
          .forEach((at, actual) -> {
            if (at.alteration() == Alteration.NO_COMPARATOR
                || at.alteration() == Alteration.NO_PRIORITIES) {
              throw new UnwritableException(at.describe(actual));
            }
          });
      return copy;
    });
  }

  @Override
  public boolean isUnchanged(Object value, Object snapshot) {
    try {
      return needsOnlyOrder ? value == snapshot : copier().isSame(value, snapshot);
    } catch (UnwritableException | MalformedException _) {
      return false; // the snapshot could be written
    }
  }

  private ByteOutput write(Object value, RefCodec references) {
    var out = new ByteOutput(MAX_BYTES);
    peer().write(value, type, out, references);
    return out;
  }

  private Copier copier() {
    Copier known = copier;
    if (known == null) {
      known = Copiers.ofWhole(declared);
      copier = known;
    }
    return known;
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
