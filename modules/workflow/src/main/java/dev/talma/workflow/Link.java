package dev.talma.workflow;

import dev.talma.ActorRef;
import dev.talma.Mailbox;
import dev.talma.TalmaException;
import dev.talma.durable.Storage;
import dev.talma.durable.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The runner's side of a [Run]: sends reports, waits for the keeper, and ends the run.
///
/// *Threading*: the runner; any thread may call [#fault].
final class Link {
  private static final Duration REMIND_AFTER = Duration.ofSeconds(10);

  final Run run;
  final Inbox inbox = new Inbox();
  private final Mailbox<Run.Signal> mailbox;
  private final ActorRef<Run.Signal> self;
  private final Storage storage;
  private final Optional<RunLimit> limit;
  private final AtomicReference<@Nullable Throwable> fault = new AtomicReference<>();
  private boolean hasEntered;
  private boolean isCancelled;
  private boolean isStopped;
  private int size;

  /// Unwinds the function. It is an `Error`, so that `catch (Exception e)` lets it pass.
  static final class Unwind extends Error {
    private static final long serialVersionUID = 1L;

    Unwind() {
      super("Talma frees the thread of this workflow; do not catch this", null, false, false);
    }
  }

  Link(
      Run run,
      Mailbox<Run.Signal> mailbox,
      ActorRef<Run.Signal> self,
      Storage storage,
      Optional<RunLimit> limit) {
    this.run = run;
    this.mailbox = mailbox;
    this.self = self;
    this.storage = storage;
    this.limit = limit;
  }

  /// Waits until the keeper has stored the beginning of the run, and there is room.
  void begin(List<Entry> journal) {
    arrive(journal);
    awaitKeeper();
    enter();
  }

  private void arrive(List<Entry> entries) {
    entries.forEach(inbox::add);
    size += entries.size();
  }

  /// {@return the number of entries in the journal}
  int size() {
    return size;
  }

  boolean isCancelled() {
    return isCancelled;
  }

  /// Adds a result. It shares a commit with whatever the function does next.
  void add(Entry entry) {
    run.add(entry);
    size++;
  }

  /// Waits until all results are stored.
  void flush() {
    if (run.hasEntries() || storage.isClosing()) {
      checkpoint();
    }
  }

  /// Returns only if the keeper goes on. So an exception that a shutdown, a move or a kill has
  /// caused is never stored.
  void checkpoint() {
    send(new Report.Stepped());
    awaitKeeper();
  }

  /// Stores a wait, and returns when it may be over.
  void await(Report.Waiting wait) {
    leave();
    send(wait);
    awaitKeeper();
    enter();
  }

  private void send(Report report) {
    boolean _ = Thread.interrupted(); // a step may have left it; the mailbox notices a kill anyway
    try {
      run.send(report);
    } catch (TalmaException killed) {
      throw stop();
    }
  }

  private void awaitKeeper() {
    try {
      Optional<Run.Signal> signal = mailbox.poll(REMIND_AFTER);
      while (signal.isEmpty()) {
        run.remind();
        signal = mailbox.poll(REMIND_AFTER);
      }
      if (signal.get() instanceof Run.Signal.Go go) {
        arrive(go.arrivals());
        isCancelled = go.isCancelled();
      }
      while (storage.isClosing()) { // no further step begins; the stop ends this loop
        Run.Signal _ = mailbox.take();
      }
    } catch (TalmaException stopped) {
      throw stop();
    }
  }

  private void enter() {
    hasEntered = true;
    if (limit.isPresent() && !limit.get().enter(self)) {
      try {
        Run.Signal _ = mailbox.take();
      } catch (TalmaException stopped) {
        throw stop();
      }
      checkpoint(); // the workflow may have been cancelled meanwhile
    }
  }

  /// Makes room for another function.
  void leave() {
    if (hasEntered) {
      hasEntered = false;
      limit.ifPresent(it -> it.leave(self));
    }
  }

  /// {@return the result of a conversion} Waits through an outage of the store. After any other
  /// exception, the workflow is stuck.
  <T> T converted(Supplier<T> conversion) {
    while (true) {
      try {
        return conversion.get();
      } catch (StoreException outage) {
        checkpoint();
      } catch (RuntimeException refused) {
        throw fault(refused);
      }
    }
  }

  // --- the end of the run

  /// Ends the run without a report. {@return the error to throw}
  Unwind stop() {
    isStopped = true;
    return new Unwind();
  }

  boolean isStopped() {
    return isStopped;
  }

  /// Makes the workflow stuck, even if its code catches the error. {@return the error to throw}
  Unwind fault(Throwable cause) {
    boolean _ = fault.compareAndSet(null, cause);
    return new Unwind();
  }

  Optional<Throwable> fault() {
    return Optional.ofNullable(fault.get());
  }

  /// Refuses to go on after the run has ended, for example in a `finally` block.
  void requireLive() {
    if (isStopped || fault.get() != null) {
      throw new Unwind();
    }
  }
}
