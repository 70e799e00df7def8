package dev.talma.workflow.internal.limit;

import dev.talma.codec.KnownAs;
import dev.talma.workflow.internal.model.LimitRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The begins that still count for a rate. Close begins share one part, which counts until the last
/// of them is over. So a window stays small, and never lets too many begin.
@KnownAs("dev.talma.workflow.RateWindow")
public record RateWindow(List<Part> parts) {
  static final RateWindow EMPTY = new RateWindow(List.of());
  private static final int MOST_PARTS = 20;

  record Part(Instant first, Instant last, int count) {}

  public RateWindow {
    parts = List.copyOf(parts);
  }

  private Stream<Part> counting(LimitRules.Rate rate, Instant now) {
    return parts.stream().filter(part -> part.last.plus(rate.time()).isAfter(now));
  }

  int count(LimitRules.Rate rate, Instant now) {
    return counting(rate, now).mapToInt(Part::count).sum();
  }

  /// {@return when the count falls next}
  Optional<Instant> nextFall(LimitRules.Rate rate, Instant now) {
    return counting(rate, now).findFirst().map(part -> part.last.plus(rate.time()));
  }

  /// {@return the window with one more begin}
  RateWindow and(LimitRules.Rate rate, Instant now) {
    List<Part> next = counting(rate, now).collect(Collectors.toCollection(ArrayList::new));
    if (!next.isEmpty()
        && next.getLast().first.plus(rate.time().dividedBy(MOST_PARTS)).isAfter(now)) {
      Part open = next.removeLast();
      next.add(new Part(open.first, now.isAfter(open.last) ? now : open.last, open.count + 1));
    } else {
      next.add(new Part(now, now, 1));
    }
    return new RateWindow(next);
  }
}
