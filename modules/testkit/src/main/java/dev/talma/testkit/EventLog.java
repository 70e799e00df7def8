package dev.talma.testkit;

import dev.talma.Cancellable;
import dev.talma.observation.SystemEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/// Records the events of one type that an actor system publishes. A test can expect these events.
///
/// {@snippet :
/// var restarts = system.record(SystemEvent.Restarting.class);
/// counter.send(new Counter.Break());
/// restarts.expect("the counter", restart -> restart.ref().equals(counter));
/// restarts.expectNone();
/// }
///
/// Each call of `expect` claims one event: the first event that matches and is not claimed yet.
/// [#expectNone()] checks that the test has claimed all events. The test may claim events in any
/// order.
///
/// *Threading*: any thread except the threads of actors may call every method. Methods that wait
/// block the caller.
///
/// *Defaults*: expectations wait as long as the [patience][TestSettings#withPatience] of the
/// [TestSystem]. The log keeps the first 100,000 events, and only counts later events.
///
/// @param <E> the type of the events
public final class EventLog<E extends SystemEvent> {
  private final TestContext context;
  private final Class<E> type;
  private final String what;
  private final Function<? super E, String> text;
  private final ProbeQueue<E> unclaimed = new ProbeQueue<>();

  /// Guarded by itself.
  private final List<E> all = new ArrayList<>();

  private final AtomicLong count = new AtomicLong();

  /// @param what the word for one event, such as "crash"
  /// @param text describes one event in one line
  EventLog(TestContext context, Class<E> type, String what, Function<? super E, String> text) {
    this.context = context;
    this.type = type;
    this.what = what;
    this.text = text;
  }

  /// Subscribes to the events.
  EventLog<E> open() {
    Cancellable _ = context.listen(type, this::add);
    return this;
  }

  private void add(E event) {
    if (count.get() < TrackedListener.MAX_EVENTS) {
      synchronized (all) {
        all.add(event);
      }
      unclaimed.add(event);
    }
    count.incrementAndGet(); // last, so that a thread that sees the new count also sees the event
  }

  /// Waits for an event.
  ///
  /// @param description completes the sentence "expected a crash: …"
  /// @param fits whether an event matches
  /// @return the first event that matches and was not claimed before
  /// @throws ExpectationError if no event matches in time
  public E expect(String description, Predicate<? super E> fits) {
    WaitDeadline deadline = context.deadline();
    try {
      return unclaimed
          .take(fits, deadline)
          .orElseThrow(() ->
              context.failure(
                  "Expected a %s: %s\n  but none came for %s%s"
                          .formatted(
                              what,
                              description,
                              deadline.soFar(),
                              ValueFormatter.line("others", texts(unclaimed.items())))
                      + WaitDeadline.ADVICE));
    } catch (InterruptedException e) {
      throw context.interrupted("waiting for a " + what, e);
    }
  }

  /// Expects that the test has claimed all events. Before the check, this method waits until all
  /// actors are idle, as [TestSystem#settle] does.
  ///
  /// @throws ExpectationError if there is an event that the test has not claimed
  public void expectNone() {
    context.settle();
    List<E> left = unclaimed.items();
    if (!left.isEmpty()) {
      throw context.failure(
          "Expected no further %s, but there %s %d%s"
              .formatted(
                  what,
                  left.size() == 1 ? "is" : "are",
                  left.size(),
                  ValueFormatter.line("namely", texts(left))));
    }
  }

  /// {@return all events so far, in the order in which the system published them} The method
  /// [#expect] removes no event from this list.
  public List<E> all() {
    synchronized (all) {
      return List.copyOf(all);
    }
  }

  /// {@return the events so far that [#expect] has not returned}
  public List<E> unclaimed() {
    return unclaimed.items();
  }

  /// {@return the number of events so far, including events that the log has not kept}
  public long count() {
    return count.get();
  }

  /// {@return the number of events, and the events that the test has not claimed}
  @Override
  public String toString() {
    long seen =
        Math.max(
            count(), all().size()); // add() may have stored an event that it has not counted yet
    return seen + " × " + what + ValueFormatter.line("unclaimed", texts(unclaimed.items()));
  }

  private List<String> texts(List<E> events) {
    return events.stream().map(text).toList();
  }
}
