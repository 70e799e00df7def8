package dev.talma.cluster.chaos;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A range of message numbers. An ascending list of ranges stores a set of numbers. The list is
/// short if few messages are lost.
///
/// @param from the first number
/// @param to the last number
record NumberRange(long from, long to) {

  /// Adds a number that is greater than all numbers in the list.
  static void append(List<NumberRange> ranges, long number) {
    if (!ranges.isEmpty() && ranges.getLast().to() == number - 1) {
      ranges.set(ranges.size() - 1, new NumberRange(ranges.getLast().from(), number));
    } else {
      ranges.add(new NumberRange(number, number));
    }
  }

  static boolean contain(List<NumberRange> ranges, long number) {
    return ranges.stream().anyMatch(range -> range.from() <= number && number <= range.to());
  }

  /// {@return the numbers that are in the first list and not in the second one}
  static List<NumberRange> minus(List<NumberRange> all, List<NumberRange> without) {
    List<NumberRange> rest = new ArrayList<>();
    for (NumberRange range : all) {
      long from = range.from();
      for (NumberRange hole : without) {
        if (hole.to() < from || hole.from() > range.to()) {
          continue;
        }
        if (hole.from() > from) {
          rest.add(new NumberRange(from, hole.from() - 1));
        }
        from = hole.to() + 1;
      }
      if (from <= range.to()) {
        rest.add(new NumberRange(from, range.to()));
      }
    }
    return rest;
  }

  /// {@return all numbers of both lists}
  static List<NumberRange> plus(List<NumberRange> one, List<NumberRange> other) {
    List<NumberRange> all = new ArrayList<>(one);
    all.addAll(minus(other, one));
    all.sort((a, b) -> Long.compare(a.from(), b.from()));
    List<NumberRange> merged = new ArrayList<>();
    for (NumberRange range : all) {
      if (!merged.isEmpty() && merged.getLast().to() == range.from() - 1) {
        merged.set(merged.size() - 1, new NumberRange(merged.getLast().from(), range.to()));
      } else {
        merged.add(range);
      }
    }
    return merged;
  }

  static long count(List<NumberRange> ranges) {
    return ranges.stream().mapToLong(r -> r.to() - r.from() + 1).sum();
  }

  static String text(List<NumberRange> ranges) {
    return ranges.isEmpty()
        ? "-"
        : ranges.stream()
            .map(r -> r.from() == r.to() ? "" + r.from() : r.from() + "-" + r.to())
            .collect(joining(","));
  }

  static List<NumberRange> parse(String text) {
    return text.equals("-")
        ? List.of()
        : Stream.of(text.split(",", -1))
            .map(part -> part.split("-", -1))
            .map(ends ->
                new NumberRange(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
            .toList();
  }
}
