package dev.talma.internal.durable.actor;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the values of one stored map that the program has changed in place.
///
/// A value that reports its changes is held weakly, and costs nothing until it changes. Any other
/// changeable value is held strongly, and each step compares it with its copy. Only a few of these
/// outlast their message: the newest ones, and those that the program seems to keep.
///
/// *Threading*: only the actor.
final class HeldValues {
  private static final int MOST_KEPT = 256;
  private static final long KEPT_BYTES = 8 << 20;
  private static final int MOST_NEW = 64;
  private static final long NEW_BYTES = 256 << 10;

  /// Replaces [#MOST_NEW] when that was too few. Such an actor should not pay for it at each step.
  private static final int FEW_NEW = 4;

  private static final class Weak extends WeakReference<HeldValue> {
    final String key;

    Weak(HeldValue held, ReferenceQueue<HeldValue> queue) {
      super(held, queue);
      this.key = held.key;
    }
  }

  private final Queue<HeldValue> reports = new ConcurrentLinkedQueue<>();
  private final ReferenceQueue<HeldValue> unused = new ReferenceQueue<>();
  private Map<String, Weak> weak = new HashMap<>();

  /// The most recently used value is the last.
  private SequencedMap<String, HeldValue> strong = new LinkedHashMap<>();

  private long weight;
  private int mostNew = MOST_NEW;

  @Nullable HeldValue get(String key) {
    Weak reference = weak.get(key);
    return reference == null ? strong.get(key) : reference.get();
  }

  /// {@return an object for [#hold]}
  HeldValue create(String key) {
    return new HeldValue(key, reports);
  }

  /// Holds a value as firmly as it needs, in place of the former value of its key.
  void hold(HeldValue held, String json) {
    forget(held.key);
    held.weight = held.needsComparing() ? weigh(json) : 0;
    if (held.needsComparing() || held.writer != null) {
      held.hash = json.hashCode();
      strong.put(held.key, held);
      weight += held.weight;
    } else if (held.snapshot != null) {
      held.hash = json.hashCode();
      weak.put(held.key, new Weak(held, unused));
      dropUnused();
    }
  }

  private static long weigh(String json) {
    long bytes = 500 + 2L * json.length();
    for (int at = json.indexOf(','); at >= 0; at = json.indexOf(',', at + 1)) {
      bytes += 48; // a further field or element
    }
    return bytes;
  }

  private void dropUnused() {
    while (unused.poll() instanceof Weak gone) {
      weak.remove(gone.key, gone);
    }
  }

  /// Whether the values that need comparing take about half of the heap.
  boolean isFull() {
    return weight > KEPT_BYTES && weight > Runtime.getRuntime().maxMemory() / 2;
  }

  void forget(String key) {
    weak.remove(key);
    HeldValue former = strong.remove(key);
    weight -= former == null ? 0 : former.weight;
  }

  void forgetAll() {
    weak = new HashMap<>(); // a cleared table would keep its size
    strong = new LinkedHashMap<>();
    weight = 0;
  }

  List<HeldValue> all() {
    return Stream.concat(strong.keySet().stream(), weak.keySet().stream())
        .map(this::get)
        .filter(Objects::nonNull)
        .toList();
  }

  /// {@return the values that differ from their rows}
  List<HeldValue> changed() {
    List<HeldValue> changed = new ArrayList<>(0);
    for (HeldValue each = reports.poll(); each != null; each = reports.poll()) {
      each.isReported = false;
      if (get(each.key) == each && !strong.containsKey(each.key) && each.hasChanged()) {
        changed.add(each);
      }
    }
    for (HeldValue each : strong.values()) {
      if (each.hasChanged()) {
        changed.add(each);
      }
    }
    return changed;
  }

  /// Called between two messages. {@return whether each change will still be found}
  boolean shrink() {
    dropUnused();
    if (strong.isEmpty()) {
      return true;
    }
    int size = strong.size();
    var forKept = new Room(MOST_KEPT, KEPT_BYTES);
    var forNew = new Room(mostNew, NEW_BYTES);
    boolean isComplete = true;
    for (var values = strong.sequencedValues().reversed().iterator(); values.hasNext(); ) {
      HeldValue each = values.next();
      if (!each.needsComparing() || !(each.isKept ? forKept : forNew).takes(each)) {
        values.remove();
        weight -= each.weight;
        if (each.needsComparing()) {
          isComplete = false;
          mostNew = FEW_NEW;
        } else if (each.snapshot != null) {
          weak.put(each.key, new Weak(each, unused));
        }
      }
    }
    if (size > 2 * MOST_KEPT) {
      strong = new LinkedHashMap<>(strong);
    }
    return isComplete;
  }

  private static final class Room {
    private int values;
    private long bytes;

    Room(int values, long bytes) {
      this.values = values;
      this.bytes = bytes;
    }

    boolean takes(HeldValue value) {
      boolean fits = values > 0 && bytes > 0;
      values--;
      bytes -= value.weight;
      return fits;
    }
  }
}
