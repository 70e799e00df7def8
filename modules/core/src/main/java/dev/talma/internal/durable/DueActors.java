package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.Cancellable;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Regularly runs a [DueSearch] for each durable type, the [CleanUp] and the [Checkup]. The search
/// starts the actors that have to run even if they get no message: those with a due reminder, and
/// those whose messages are not confirmed. The [InboxPoll] and each [IndexFiller] run at the same
/// times.
///
/// *Threading*: any thread.
final class DueActors {
  /// The time between two searches. Each search also finds the actors that have to run before the
  /// next search, so their reminders come in time.
  static final Duration PERIOD = Duration.ofSeconds(5);

  /// The time after which an actor with unfinished work is started again, if its process has
  /// crashed.
  static final Duration AFTER_CRASH = Duration.ofSeconds(10);

  private static final Duration SOON = Duration.ofSeconds(1);

  private final DurableSystem system;
  private final Map<String, Job> searches = new ConcurrentHashMap<>();
  private final Map<String, Job> fillers = new ConcurrentHashMap<>();
  private final Job cleanUp;
  private final Checkup checkup;
  private final Job check;
  private final Job poll = new Job("talma-inbox", this::poll);
  final InboxPoll inbox;

  /// How often a process with actors of the store may have crashed.
  private final AtomicInteger crashes = new AtomicInteger();

  /// The timer for the next search. Guarded by the lock of this object.
  private @Nullable Cancellable next;

  /// Guarded by the lock of this object.
  private boolean isClosed;

  DueActors(DurableSystem system) {
    this.system = system;
    this.cleanUp = new Job("talma-clean-up", new CleanUp(system)::run);
    this.checkup = new Checkup(system);
    this.check = new Job("talma-checkup", checkup::run);
    this.inbox = new InboxPoll(system, poll::request);
  }

  private void poll() {
    inbox.run();
  }

  /// Code that runs in the background, in one thread at a time.
  private final class Job {
    private final String name;
    private final Runnable code;
    private final AtomicInteger requests = new AtomicInteger();

    Job(String name, Runnable code) {
      this.name = name;
      this.code = code;
    }

    /// Runs the code; if it runs now, once more afterwards.
    void request() {
      if (requests.getAndIncrement() == 0) {
        system.host.inBackground(name, this::run);
      }
    }

    private void run() {
      for (int taken = requests.get(); taken > 0; taken = requests.addAndGet(-taken)) {
        try {
          code.run();
        } catch (Throwable failure) { // the next request must still run the code
          if (!system.host.isClosing()) {
            system.log.dueActorsUnknown(
                failure instanceof CompletionException ? failure.getCause() : failure);
          }
        }
      }
    }
  }

  /// Called when the system gets to know an actor type. Starts the actors of this type that have to
  /// run, at once and then regularly.
  void add(ActorType<?> type) {
    checkup.add(type.name());
    var search = new DueSearch(type, system);
    if (!type.indexes().isEmpty()) {
      var filler = new IndexFiller(type, system);
      fillers.putIfAbsent(type.name(), new Job("talma-index", () -> filler.run(crashes.get())));
    }
    if (searches.putIfAbsent(type.name(), new Job("talma-reminders", () -> run(search))) == null) {
      requestAll();
    }
  }

  /// Searches at once, and also finds the actors that a crashed process has left unfinished.
  void searchAfterCrash() {
    crashes.incrementAndGet();
    requestSearches();
  }

  private void requestSearches() {
    searches.values().forEach(Job::request);
    fillers.values().forEach(Job::request);
    if (system.hasFormat4() && !searches.isEmpty()) {
      poll.request();
    }
  }

  /// Sets the timer first. So if a test moves its clock meanwhile, the searches see the new time.
  private void requestAll() {
    if (requestAfter(PERIOD)) {
      requestJobs();
    }
  }

  private void requestJobs() {
    requestSearches();
    cleanUp.request();
    system.writer.storeHealth.look(system.health());
    check.request();
  }

  private void run(DueSearch search) {
    Instant begin = system.host.time().now();
    boolean hasMore = search.run(crashes.get());
    if (hasMore && requestAfter(SOON) && !system.host.time().now().isBefore(begin.plus(SOON))) {
      requestJobs();
    }
  }

  /// {@return false if the system has closed}
  private synchronized boolean requestAfter(Duration pause) {
    if (next != null) {
      next.cancel();
    }
    // In the background, or a test that moves its clock by a year would wait for each period.
    Runnable later = () -> system.host.inBackground("talma-reminders", this::requestAll);
    next = isClosed ? null : system.host.time().schedule(pause, later);
    return !isClosed;
  }

  /// Ends the searches. Without the timer, nothing refers to the closed system.
  synchronized void close() {
    isClosed = true;
    boolean _ = requestAfter(PERIOD);
  }
}
