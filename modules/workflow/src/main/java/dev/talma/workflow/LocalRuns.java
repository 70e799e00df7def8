package dev.talma.workflow;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.SystemClosedException;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.durable.Companion;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Storage;
import dev.talma.durable.StoreException;
import dev.talma.durable.ValueType;
import dev.talma.spi.TimeSource;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The runs of one workflow type in one system, and the queue in front of them.
///
/// *Threading*: any thread.
final class LocalRuns implements Companion, RunQueue.Effects {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final int MOST_REMEMBERED = 10_000;
  private static final Duration SHOW_STUCK_AGAIN = Duration.ofSeconds(50);

  /// The pause after a workflow or the store has not answered.
  private static final Duration PAUSE = Duration.ofMillis(200);

  /// How long the search pauses for each page that the last search has read.
  private static final Duration PAUSE_FOR_PAGE = Duration.ofMillis(100);

  /// The permits of the attempts whose code has not returned.
  final Set<Permit> attempts = ConcurrentHashMap.newKeySet();

  final RunQueue queue;
  final Deadlocks deadlocks = new Deadlocks(this::inActor);
  final HungSteps hung;
  private final WorkflowType<?, ?> type;
  private final ActorSystem system;
  private final Storage storage;
  private final TimeSource time;

  /// Whether an [OuterTransaction.Commit] has not reached the transaction of a function.
  volatile boolean hasLostCommit;

  // What the functions of this system have called first.
  private volatile boolean hasBegunWithStep;
  private volatile boolean hasBegunWithChange;

  /// Whether a queued workflow may be neither in the memory of the queue, nor in its search.
  private volatile boolean hasMissed;

  /// Whether a workflow may still wait for one of the [RetiredLimits].
  private volatile boolean hasMissedLimits;

  // The lock of this object guards these fields.
  private final Set<Run> runs = new HashSet<>();
  private final Map<String, CompletableFuture<?>> handoffs = new HashMap<>();
  private @Nullable Duration drainTimeout;
  private long nextSearch;
  private long nextStuck;

  LocalRuns(WorkflowType<?, ?> type, ActorSystem system) {
    this.type = type;
    this.system = system;
    this.storage = Storage.of(system);
    this.time = system.settings().timeSource();
    this.queue = new RunQueue(type.maxRunning().orElse(Integer.MAX_VALUE), MOST_REMEMBERED, this);
    this.hung = new HungSteps(system, type.name());
    this.nextSearch = time.nanoTime();
    this.nextStuck = time.nanoTime();
  }

  /// Whether a stuck workflow is logged. Of those that are still stuck, one is logged each minute.
  synchronized boolean showsStuck(boolean isNew) {
    boolean shows = isNew || time.nanoTime() - nextStuck >= 0;
    if (shows) {
      nextStuck = time.nanoTime() + SHOW_STUCK_AGAIN.toNanos();
    }
    return shows;
  }

  // --- the first call

  /// Called with the first step or change of a workflow.
  void beginsWith(Call first) {
    if (first.kind() == Call.Kind.CHANGED) {
      hasBegunWithChange = true;
    } else {
      hasBegunWithStep = true;
    }
  }

  /// Whether the commit of a start may say that the first step has begun. That saves a commit, and
  /// is true of code that has no change before its first step.
  boolean beginsWithStep() {
    return hasBegunWithStep && !hasBegunWithChange;
  }

  // --- the queue

  /// In a cluster, the store also has the queues of the other nodes. So an idle node pauses longer
  /// after a long search.
  @Override
  public void search(boolean hasNewActors) {
    boolean isDue;
    synchronized (this) {
      isDue = type.maxRunning().isPresent() && time.nanoTime() - nextSearch >= 0;
    }
    if (hasNewActors || hasMissed || (isDue && queue.isIdle())) {
      hasMissed = false;
      queue.search();
    }
    if (hasNewActors || hasMissedLimits) {
      hasMissedLimits = true; // until the search has succeeded
      wakeForRetiredLimits();
    }
  }

  private void wakeForRetiredLimits() {
    var retired = new RetiredLimits(type, system, system.settings().store().orElseThrow());
    try {
      List<String> names = retired.names();
      hasMissedLimits = false;
      if (!names.isEmpty()) {
        inActor(() -> names.forEach(name -> wake(retired, name)));
      }
    } catch (StoreException outage) { // the system reports it
      LOG.debug("The search for retired limits has failed", outage);
    }
  }

  private void wake(RetiredLimits retired, String limit) {
    try {
      retired.wake(limit);
    } catch (TalmaException | CompletionException failure) {
      LOG.debug("The workflows of the retired limit {} were not all woken", limit, failure);
      hasMissedLimits = true;
    }
  }

  @Override
  public void read(String after) {
    Thread _ = Thread.ofVirtual().name("talma-queue").start(() -> readPage(after));
  }

  private void readPage(String after) {
    try {
      List<String> page =
          isDraining() ? List.of() : type.list(system, Phase.RUNNING, after, RunQueue.PAGE);
      synchronized (this) {
        nextSearch = (after.isEmpty() ? time.nanoTime() : nextSearch) + PAUSE_FOR_PAGE.toNanos();
      }
      queue.found(
          page.stream().filter(name -> storage.isLocal(new ActorId(type.name(), name))).toList(),
          page.size() < RunQueue.PAGE ? Optional.empty() : Optional.of(page.getLast()));
    } catch (RuntimeException outage) { // the system reports it
      LOG.debug("The search for queued workflows has failed", outage);
      queue.notFound();
      hasMissed = true;
    }
  }

  @Override
  public void admit(String workflow) {
    if (!isDraining()) {
      inActor(
          () -> {
            try {
              var _ =
                  type.on(system, workflow).ask(new Command.Admit(), "its turn"); // outlasts a kill
            } catch (TalmaException _) {
              hasMissed = true;
              LockSupport.parkNanos(PAUSE.toNanos()); // or an outage would empty the queue at once
            } finally {
              queue.admitted(workflow);
            }
          });
    }
  }

  /// Runs code that waits. A test on virtual time waits for an actor, but not for a thread.
  private void inActor(Runnable code) {
    Actor<Object> actor = (_, _) -> code.run();
    try {
      var _ = Instruments.untraced(system, () -> system.spawn(actor.stopTimeout(Duration.ZERO)));
    } catch (SystemClosedException _) {
      // the store has all that the next system needs
    }
  }

  // --- moves and the shutdown

  void add(Run run) {
    Duration timeout;
    synchronized (this) {
      runs.add(run);
      timeout = drainTimeout;
    }
    var _ = run.ended.thenRun(() -> remove(run));
    if (timeout != null) {
      run.stop(time, timeout);
    }
  }

  private synchronized void remove(Run run) {
    runs.remove(run);
  }

  /// When a run has ended, gives its last entries to the workflow's next keeper.
  ///
  /// @param id see [Frontier.Finishing#id()]
  void handOff(WorkflowHandle<?, ?> workflow, Run run, String id) {
    var done = new CompletableFuture<Boolean>();
    synchronized (this) {
      handoffs.put(id, done);
    }
    Runnable tell =
        () -> {
          try {
            Run.Taken last = run.take();
            tell(workflow, new Command.StepEnded(id, last.entries(), last.published()));
          } finally {
            synchronized (this) {
              handoffs.remove(id);
            }
            done.complete(true);
          }
        };
    var _ = run.ended.thenRun(() -> inActor(tell));
  }

  /// Waits through an outage. A node that answers other requests and refuses this one has an older
  /// version of Talma, and runs the step again.
  private void tell(WorkflowHandle<?, ?> workflow, Command.StepEnded result) {
    for (int refusals = 0; refusals < 3 && !storage.isClosing(); ) {
      try {
        var _ = workflow.actor().ask(result);
        return;
      } catch (TalmaException _) {
        LockSupport.parkNanos(PAUSE.toNanos());
        refusals += answers(workflow) ? 1 : 0;
      }
    }
  }

  private static boolean answers(WorkflowHandle<?, ?> workflow) {
    try {
      var _ = workflow.status();
      return true;
    } catch (TalmaException _) {
      return false;
    }
  }

  /// Whether no step may begin any more.
  synchronized boolean isDraining() {
    return drainTimeout != null || storage.isClosing();
  }

  @Override
  public Duration stopTimeout() {
    return type.stopTimeout();
  }

  @Override
  public CompletableFuture<?> drain(Duration timeout) {
    List<Run> running;
    synchronized (this) {
      drainTimeout = timeout;
      running = List.copyOf(runs);
    }
    running.forEach(run -> run.stop(time, timeout));
    // The timeout is also real time: the clock of a test may stand still.
    return CompletableFuture.allOf(
            running.stream().map(Run::atRest).toArray(CompletableFuture<?>[]::new))
        .thenCompose(_ -> handoffs())
        .orTimeout(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)
        .handle(
            (_, late) -> {
              if (late != null) {
                running.stream().filter(run -> !run.atRest().isDone()).forEach(Run::giveUp);
              }
              return true;
            });
  }

  private synchronized CompletableFuture<?> handoffs() {
    return CompletableFuture.allOf(handoffs.values().toArray(CompletableFuture<?>[]::new));
  }

  // --- rehearsals

  @Override
  public boolean needsJournal(Object state) {
    return ((Progress) state).isOpen();
  }

  @Override
  public void rehearse(String name, Object state, List<JournalEntry> journal) throws Exception {
    new DryRun<>(type.on(system, name), this).check((Progress) state, journal);
  }

  @Override
  public Map<String, ValueType<?>> valueTypes(Set<String> stored) {
    Map<String, ValueType<?>> types = new HashMap<>();
    StoredTypes present = StoredTypes.of(type);
    stored.forEach(name -> present.find(name).ifPresent(it -> types.put(name, it)));
    Stream.<ValueType<?>>concat(
            Stream.of(type.input(), type.result()),
            type.declaredClasses().stream().map(ValueType::of))
        .forEach(it -> types.put(it.name(), it));
    return types;
  }

  @Override
  public void rehearseMessage(Object message) {
    if (message instanceof Command.Launch launch) {
      Object _ = new Codecs(storage, type.actors()).read(type.input(), launch.input());
    }
  }
}
