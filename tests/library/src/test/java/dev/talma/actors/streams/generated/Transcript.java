package dev.talma.actors.streams.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.streams.SlowSubscriberException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Records one stream, or one subscription to a topic, and judges it.
final class Transcript {
  private final Plan.Reading reading;
  private final List<Event> events = new ArrayList<>();
  private int subscriptions;
  private int latest = -1;
  private boolean isComplete;
  private Optional<Throwable> failure = Optional.empty();

  Transcript(Plan.Reading reading) {
    this.reading = reading;
  }

  synchronized void subscribes() {
    subscriptions++;
  }

  synchronized void add(Event event) {
    events.add(event);
    switch (event) {
      case Event.First(int number) -> latest = Math.max(latest, number);
      case Event.Next(int number) -> latest = number;
      case Event.Gap _ -> {}
    }
  }

  synchronized void complete() {
    isComplete = true;
  }

  synchronized void fail(Throwable cause) {
    failure = Optional.of(cause);
  }

  synchronized boolean hasEndedOrReached(int number) {
    return isComplete || failure.isPresent() || latest >= number;
  }

  /// @param last the number of the source's last event
  /// @param isLossy whether the network may have rejected or lost a message
  synchronized void judge(int last, boolean isLossy) {
    if (isComplete) {
      assertEquals(last, latest, this + " has completed without the last event");
    }
    failure.ifPresent(cause -> {
      assertInstanceOf(SlowSubscriberException.class, cause, toString());
      assertEquals(Plan.Policy.FAIL, reading.policy(), toString());
      assertTrue(
          isLossy || last - latest + subscriptions > reading.buffer(),
          this + " has failed although it had room");
    });
    judgeOrder(isLossy);
  }

  private void judgeOrder(boolean isLossy) {
    boolean isTopic = reading.origin() == Plan.Origin.TOPIC;
    boolean maySkip =
        (reading.hasStream() && reading.policy() == Plan.Policy.LATEST) || (isTopic && isLossy);
    int previous = -1; // unknown
    long marked = 0;
    for (Event event : events) {
      switch (event) {
        case Event.Gap(long lost) -> marked += lost;
        case Event.First(int number) -> {
          if (!isTopic) { // a topic has no latest event
            require(number >= previous, "an older state", previous, event);
            previous = number;
            marked = 0;
          }
        }
        case Event.Next(int number) -> {
          require(number > previous, "a wrong order", previous, event);
          if (previous < 0) {
            require(isTopic || maySkip || marked > 0, "no first event", previous, event);
          } else if (!maySkip && (marked == 0 || (subscriptions == 1 && !isLossy))) {
            // With several subscriptions, a mark can also hide the first event of one of them.
            // The events that a full connection has dropped count as one.
            require(number == previous + 1 + marked, marked + " marked as lost", previous, event);
          }
          previous = number;
          marked = 0;
        }
      }
    }
  }

  private void require(boolean holds, String finding, int previous, Event event) {
    assertTrue(holds, () -> "%s follows %d with %s: %s".formatted(event, previous, finding, this));
  }

  @Override
  public synchronized String toString() {
    return "%s at %d, after %d subscriptions%s"
        .formatted(reading, latest, subscriptions, failure.map(it -> " and " + it).orElse(""));
  }
}
