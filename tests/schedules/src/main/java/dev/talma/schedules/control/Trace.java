package dev.talma.schedules.control;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The steps of one schedule: which thread has passed which point.
final class Trace {
  private final Points points;
  private final List<String> threadNames = new ArrayList<>();
  private long[] steps = new long[4_096];
  private int size;

  Trace(Points points) {
    this.points = points;
  }

  void clear() {
    threadNames.clear();
    size = 0;
  }

  /// {@return the number of the new thread}
  int addThread(String name) {
    threadNames.add(name);
    return threadNames.size() - 1;
  }

  void addStep(ControlledThread thread, int point) {
    if (size == steps.length) {
      steps = Arrays.copyOf(steps, 2 * size);
    }
    steps[size++] = ((long) thread.number << 32) | point;
  }

  int size() {
    return size;
  }

  String nameOf(int thread) {
    return threadNames.get(thread) + "#" + thread;
  }

  /// {@return a line for each of the last steps}
  List<String> lastSteps(int count) {
    List<String> lines = new ArrayList<>();
    for (int i = Math.max(0, size - count); i < size; i++) {
      lines.add(describe(i));
    }
    return lines;
  }

  /// {@return the last steps at which a thread gave way to another one}
  List<String> lastSwitches(int count) {
    List<String> lines = new ArrayList<>();
    for (int i = size - 1; i >= 0 && lines.size() < count; i--) {
      if (i == size - 1 || threadAt(i) != threadAt(i + 1)) {
        lines.add(describe(i));
      }
    }
    return lines.reversed();
  }

  private int threadAt(int step) {
    return (int) (steps[step] >>> 32);
  }

  private String describe(int step) {
    return step + " " + nameOf(threadAt(step)) + " " + points.get((int) steps[step]);
  }
}
