package dev.talma.codec.format.types;

import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads records that the [peer][dev.talma.codec.format.wire.PeerCodec] has written, and creates
/// records of this node. The record class may have different fields on the two nodes.
final class RecordReader implements ValueReader {
  private static final Object SKIPPED = new Object();
  private static final int MOST_AT_ONCE = 32;

  private final LocalRecord ours;
  private final TypeDescriptor.OfRecord theirs;
  private final String peer;
  private final LocalRecord.Creator constructor;
  private final Object[] template;
  private final ValueReader[] readers;
  // For each field on the wire: the index of the constructor parameter that gets its value; -1 if
  // there is none.
  private final int[] targets;
  // The creation of the handle takes milliseconds. So the handle is created only when the first
  // record is read. If two threads create the handle at the same time, both threads get equal
  // handles.
  private volatile @Nullable MethodHandle whole;

  RecordReader(
      LocalRecord ours, TypeDescriptor.OfRecord theirs, List<Integer> places, String peer) {
    this.ours = ours;
    this.theirs = theirs;
    this.peer = peer;
    this.constructor = ours.constructor(places);
    this.template = new Object[places.size()];
    this.readers = new ValueReader[theirs.fields().size()];
    this.targets = new int[readers.length];
    List<String> names = places.stream().map(place -> ours.components().get(place).name()).toList();
    for (int i = 0; i < targets.length; i++) {
      targets[i] = names.indexOf(theirs.fields().get(i).name());
    }
    for (int i = 0; i < template.length; i++) {
      String name = names.get(i);
      if (theirs.fields().stream().noneMatch(field -> field.name().equals(name))) {
        template[i] = ours.components().get(places.get(i)).ifAbsent();
      }
    }
  }

  /// Creates the readers of the fields. [ValueReaderFactory] calls this method when all record
  /// readers exist, because records can refer to each other.
  void link(ValueReaderFactory all) {
    for (int i = 0; i < readers.length; i++) {
      TypeDescriptor.Field field = theirs.fields().get(i);
      if (targets[i] < 0) {
        readers[i] =
            from -> {
              all.skipper().skip(field.type(), from);
              return SKIPPED;
            };
      } else {
        LocalRecord.Component component =
            ours.components().stream()
                .filter(each -> each.name().equals(field.name()))
                .findFirst()
                .orElseThrow();
        readers[i] = all.of(field.type(), component.type());
      }
    }
  }

  /// {@return a handle that reads a whole record; its method type is (ReadContext)Object}
  private MethodHandle make() {
    return isInOrder()
        ? RecordHandles.reader(
            constructor.handle(),
            constructor.places().stream()
                .map(place -> ours.components().get(place).type())
                .toList(),
            List.of(readers),
            theirs.fields())
        : RecordHandles.reader(constructor.ofArray(), this);
  }

  private boolean isInOrder() {
    return targets.length > 0
        && targets.length == template.length
        && targets.length <= MOST_AT_ONCE
        && Arrays.equals(targets, IntStream.range(0, targets.length).toArray());
  }

  @Override
  public Object read(ReadContext from) {
    MethodHandle handle = whole;
    if (handle == null) {
      handle = make();
      whole = handle;
    }
    from.enter();
    try {
      Object read = handle.invokeExact(from);
      from.leave();
      return read;
    } catch (MalformedException e) {
      throw e;
    } catch (Throwable e) {
      if (e instanceof VirtualMachineError error && !(e instanceof StackOverflowError)) {
        throw error;
      }
      throw new MalformedException(
          "The constructor of " + ours.name + " refused what " + peer + " sent: " + e, e);
    }
  }

  /// Reads the fields one by one. Used if the order of the fields on the wire is not the order of
  /// the constructor's parameters. {@return the arguments of the constructor}
  @Nullable Object[] arguments(ReadContext from) {
    @Nullable Object[] arguments = template.clone();
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Collection<?> || arguments[i] instanceof Map<?, ?>) {
        arguments[i] = mutableEmpty(arguments[i]); // a field that the peer does not have yet
      }
    }
    for (int i = 0; i < readers.length; i++) {
      boolean isNull = theirs.fields().get(i).nullable() && !ValueReaderFactory.present(from.in);
      Object value = isNull ? null : readers[i].read(from);
      if (targets[i] >= 0) {
        arguments[targets[i]] = value;
      }
    }
    if (readers.length == 0) {
      from.in.u8();
    }
    return arguments;
  }

  private static Object mutableEmpty(@Nullable Object like) {
    return switch (like) {
      case SortedMap<?, ?> _ -> new TreeMap<>();
      case Map<?, ?> _ -> new LinkedHashMap<>();
      case SortedSet<?> _ -> new TreeSet<>();
      case Set<?> _ -> new LinkedHashSet<>();
      case null, default -> new ArrayList<>();
    };
  }
}
