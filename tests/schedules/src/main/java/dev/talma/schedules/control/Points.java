package dev.talma.schedules.control;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Numbers the points of all woven classes, and records which of them a thread has reached.
public final class Points {
  private final List<Point> all = new ArrayList<>();
  private final BitSet reached = new BitSet();

  Points() {}

  /// {@return the number by which woven code names the point}
  public int register(Point point) {
    all.add(point);
    return all.size() - 1;
  }

  Point get(int number) {
    return all.get(number);
  }

  void reach(int number) {
    reached.set(number);
  }

  /// {@return whether each synchronisation point in the loaded classes of the library was reached}
  public Map<String, Boolean> coverage() {
    Map<String, Boolean> coverage = new TreeMap<>();
    for (int number = 0; number < all.size(); number++) {
      Point point = all.get(number);
      if (point.synchronises() && !point.type().startsWith("dev.talma.schedules.")) {
        // The compiler copies a finally block, so several points can have the same name.
        coverage.merge(point.toString(), reached.get(number), Boolean::logicalOr);
      }
    }
    return coverage;
  }
}
