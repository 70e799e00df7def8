package dev.talma.workflow.internal.limit;

/// A multiset of strings that keeps only a hash of 64 bits for each: at most 32 bytes, where a
/// `HashMap` of them would take 64. It uses linear probing, and 0 marks a free slot.
final class StringHashMultiset {
  private long[] slots = new long[16];
  private int size;

  /// {@return the FNV-1a hash of a text; never 0}
  static long of(String text) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
    }
    return hash == 0 ? 1 : hash;
  }

  boolean contains(long hash) {
    return slots[find(hash, hash)] != 0;
  }

  void add(long hash) {
    if (++size > slots.length * 3L / 4) {
      resize(slots.length * 2);
    }
    slots[find(hash, 0)] = hash;
  }

  /// Removes one occurrence of a hash that this set contains.
  void remove(long hash) {
    int hole = find(hash, hash);
    slots[hole] = 0;
    for (int i = after(hole); slots[i] != 0; i = after(i)) { // or a search would stop at the hole
      long moved = slots[i];
      slots[i] = 0;
      slots[find(moved, 0)] = moved;
    }
    if (--size < slots.length / 4 && slots.length > 16) {
      resize(slots.length / 2);
    }
  }

  /// {@return the first slot on the way of a hash that is free, or has a wanted value}
  private int find(long hash, long wanted) {
    int i = (int) ((hash * 0x9e3779b97f4a7c15L) >>> 33) & (slots.length - 1);
    while (slots[i] != 0 && slots[i] != wanted) {
      i = after(i);
    }
    return i;
  }

  private int after(int slot) {
    return (slot + 1) & (slots.length - 1);
  }

  private void resize(int length) {
    long[] before = slots;
    slots = new long[length];
    for (long hash : before) {
      if (hash != 0) {
        slots[find(hash, 0)] = hash;
      }
    }
  }
}
