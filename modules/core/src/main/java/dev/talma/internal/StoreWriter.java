package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.References;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.Translator;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Calls the store of one system, in threads of its own. Tasks that arrive during a call are
/// collected for the next call. In this way, many actors share one commit, without a timer.
///
/// There is one thread for each [lane][Store#lanes()] of the store. All tasks of an actor go to the
/// same lane, in their order.
final class StoreWriter {
  private static final int MOST_TASKS = 1_000;

  private static final Duration SOON = Duration.ofSeconds(1);

  private static final Duration PAUSE_OF_CLEANING = Duration.ofMinutes(10);

  /// The longest time for which a repeated message can still be on its way after its sender has
  /// deleted it from the store. No message waits longer than this in the network or in a mailbox.
  private static final Duration LATEST_REPEAT = Duration.ofHours(1);

  private static final long FIRST_PAUSE = Duration.ofMillis(50).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(2).toNanos();

  private final Store store;
  private final References references;
  private final TimeSource time;

  /// How long the store remembers which requests and messages an actor has handled. Older messages
  /// are not sent again, because they could be handled twice.
  final Duration retention;

  private final Set<String> untranslatable = ConcurrentHashMap.newKeySet();
  private final Map<MessageId, Mail> mails = new ConcurrentHashMap<>();
  private final List<Lane> lanes = new ArrayList<>();
  private final Map<String, Translator> translators = new ConcurrentHashMap<>();
  private final StoreOutage outage;
  private final @Nullable Instruments instruments;

  /// The actors that have to run although nobody sends them a message.
  final DueActors dueActors;

  private final AtomicInteger open;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean closing;

  /// When to delete old data next. Only the thread of the first lane uses this field.
  private Instant nextClean = Instant.MIN;

  /// @param wake starts a named actor that has to run
  StoreWriter(Store store, LocalSystem system, Consumer<ActorId> wake) {
    this.store = store;
    this.outage = new StoreOutage(store);
    this.dueActors = new DueActors(this, system, wake);
    this.time = system.time();
    this.instruments = system.instruments;
    this.retention = system.settings().requestRetention();
    this.references = new NamedReferences(system);
    for (int i = 0; i < store.lanes(); i++) {
      lanes.add(new Lane(i));
    }
    open = new AtomicInteger(lanes.size());
  }

  /// A task for the thread of a lane.
  private sealed interface Task {
    /// A task that one actor has requested.
    sealed interface OfActor extends Task {
      Commits actor();
    }

    record Load(Commits actor) implements OfActor {}

    record Save(Commits actor, Change change) implements OfActor {}

    /// Checks whether the actor still owns its state.
    record Check(Commits actor, long epoch) implements OfActor {}

    /// Starts the [DueActors], and deletes old data.
    record Search() implements Task {}

    /// Looks up whether an actor has handled a message before, and how it has replied.
    record Find(Commits actor, String request, Consumer<Optional<StoredReply>> onAnswer)
        implements OfActor {}

    /// Creates the translator for the messages to actors of a type.
    record Translate(ActorType<?> type, Runnable onEnd) implements Task {}

    record Close() implements Task {}
  }

  boolean isShared() {
    return store.isShared();
  }

  /// Asks whether an actor has handled a message before, and how it has replied.
  void find(Commits actor, String request, Consumer<Optional<StoredReply>> onAnswer) {
    laneOf(actor).add(new Task.Find(actor, request, onAnswer));
  }

  /// {@return the translator for the messages to actors of a type; null if they cannot be stored,
  /// or if there is no translator yet}
  @Nullable Translator translatorOf(String type) {
    return translators.get(type);
  }

  /// {@return whether this class has already tried to create the translator for the messages to
  /// actors of a type} If not, this class soon tries to create the translator, and then calls the
  /// given function.
  boolean isTranslated(ActorType<?> type, Runnable whenDone) {
    if (translators.containsKey(type.name()) || untranslatable.contains(type.name())) {
      return true;
    }
    lanes.getFirst().add(new Task.Translate(type, whenDone));
    return false;
  }

  /// The messages that were sent and are not confirmed, by their ids.
  Map<MessageId, Mail> mails() {
    return mails;
  }

  /// Deletes old replies and expired states. Does nothing if the last clean-up was a short time
  /// ago.
  private void clean() {
    Instant now = time.now();
    if (now.isBefore(nextClean)) {
      return;
    }
    try {
      boolean more = store.clean(now.minus(retention), now.minus(LATEST_REPEAT), now);
      nextClean = now.plus(more ? SOON : PAUSE_OF_CLEANING);
    } catch (RuntimeException failure) {
      nextClean = now.plus(PAUSE_OF_CLEANING);
    }
  }

  /// Searches for the [DueActors] soon, in the thread of the first lane.
  void searchDueActors() {
    lanes.getFirst().add(new Task.Search());
  }

  private void search() {
    try {
      dueActors.search();
    } catch (RuntimeException failure) {
      Log.storeFails(store, failure);
    }
    clean();
  }

  /// {@return the actors of a type that have to run, from [Store#due]}
  List<ActorId> due(String type, Instant until, int limit) {
    return insist(() -> store.due(type, until, limit));
  }

  void load(Commits actor) {
    laneOf(actor).add(new Task.Load(actor));
  }

  void save(Commits actor, Change change) {
    laneOf(actor).add(new Task.Save(actor, change));
  }

  void check(Commits actor, long epoch) {
    laneOf(actor).add(new Task.Check(actor, epoch));
  }

  private Lane laneOf(Commits actor) {
    return lanes.get(Math.floorMod(actor.id().hashCode(), lanes.size()));
  }

  /// Closes the store when all tasks are done. Called after all actors have ended.
  void close() {
    closing = true;
    lanes.forEach(lane -> lane.add(new Task.Close()));
  }

  boolean isClosing() {
    return closing;
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  /// Waits until the store is closed, but not longer than the timeout.
  void awaitClosedOrGiveUp(Duration timeout) {
    boolean interrupted = false;
    long deadline = System.nanoTime() + Nanos.of(timeout);
    while (true) {
      try {
        if (!closed.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          Log.storeNotClosed(store, new StoreException("A call to the store does not return"));
        }
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// {@return whether the store was closed before the timeout}
  boolean awaitClosed(Duration timeout) throws InterruptedException {
    return closed.await(Nanos.of(timeout), TimeUnit.NANOSECONDS);
  }

  /// A thread that carries out the tasks of all actors that belong to this lane.
  private final class Lane implements Runnable {
    private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
    private final int number;
    private @Nullable Thread thread;

    Lane(int number) {
      this.number = number;
    }

    void add(Task task) {
      tasks.add(task);
      start();
    }

    private synchronized void start() {
      if (thread == null) {
        Thread started = new SharedThread("talma-store-" + number, this);
        thread = started;
        started.start();
      }
    }

    @Override
    public void run() {
      Deque<Task> taken = new ArrayDeque<>();
      while (true) {
        if (taken.isEmpty()) {
          taken.add(await());
          tasks.drainTo(taken, MOST_TASKS - 1);
        }
        if (taken.getFirst() instanceof Task.Close) {
          closeStore();
          return;
        }
        List<Task> group = group(taken);
        try {
          serve(group);
        } catch (Throwable failure) { // the thread must continue for the other actors
          Log.storeTaskFailed(store, failure);
          fail(group, failure);
        }
      }
    }

    private Task await() {
      while (true) {
        try {
          return tasks.take();
        } catch (InterruptedException e) {
          // no part of the runtime interrupts this thread
        }
      }
    }

    /// Removes some tasks from the beginning of the queue, and returns them. These tasks can share
    /// one call of the store: they belong to different actors. A task that belongs to no actor is
    /// returned alone.
    private List<Task> group(Deque<Task> taken) {
      if (!(taken.getFirst() instanceof Task.OfActor)) {
        return List.of(taken.removeFirst());
      }
      Map<ActorId, Task.OfActor> group = new LinkedHashMap<>();
      while (!taken.isEmpty() && taken.getFirst() instanceof Task.OfActor task) {
        if (group.putIfAbsent(task.actor().id(), task) != null) {
          break;
        }
        taken.removeFirst();
      }
      return List.copyOf(group.values());
    }
  }

  private void closeStore() {
    if (open.decrementAndGet() == 0) {
      dueActors.close();
      try {
        store.close();
      } catch (RuntimeException e) {
        Log.storeNotClosed(store, e);
      }
      closed.countDown();
    }
  }

  // --- the work

  private static void fail(List<Task> group, Throwable failure) {
    for (Task task : group) {
      if (task instanceof Task.Load || task instanceof Task.Save || task instanceof Task.Check) {
        ((Task.OfActor) task).actor().failed(failure);
      }
    }
  }

  private void serve(List<Task> group) {
    List<Task.Save> saves = new ArrayList<>();
    List<Task.Load> loads = new ArrayList<>();
    List<Task.Check> checks = new ArrayList<>();
    List<Task.Find> finds = new ArrayList<>();
    for (Task task : group) {
      switch (task) {
        case Task.Save save -> saves.add(save);
        case Task.Load load -> loads.add(load);
        case Task.Check check -> checks.add(check);
        case Task.Find find -> finds.add(find);
        case Task.Search _ -> search();
        case Task.Translate(ActorType<?> type, Runnable onEnd) -> {
          translate(type);
          onEnd.run();
        }
        case Task.Close _ -> throw new AssertionError();
      }
    }
    call(saves, () -> commit(saves.stream().map(Task.Save::change).toList()), Commits::saved);
    List<Task.Load> readable = loads.stream().filter(this::translates).toList();
    call(
        readable,
        () -> store.load(readable.stream().map(load -> load.actor().id()).toList(), time.now()),
        Commits::loaded);
    call(
        checks,
        () ->
            store.isOwner(
                checks.stream().map(c -> new Store.Owned(c.actor().id(), c.epoch())).toList()),
        (actor, owns) ->
            actor.saved(owns ? new Store.Outcome.Stored() : new Store.Outcome.NotOwner()));
    ask(
        finds,
        () ->
            store.replies(
                finds.stream()
                    .map(each -> new Store.RequestId(each.actor().id(), each.request()))
                    .toList()),
        (find, reply) -> find.onAnswer().accept(reply));
  }

  private List<Store.Outcome> commit(List<Change> changes) {
    long begin = System.nanoTime();
    boolean succeeded = false;
    try {
      List<Store.Outcome> outcomes = store.commit(changes);
      succeeded = true;
      return outcomes;
    } finally {
      if (instruments != null) {
        instruments.committed(changes.size(), succeeded, System.nanoTime() - begin);
      }
    }
  }

  private Translator translator(ActorType<?> type) {
    return translators.computeIfAbsent(
        type.name(), _ -> insist(() -> store.translator(type, references)));
  }

  /// Creates the translator of a type if there is none. If messages to its actors cannot be stored,
  /// the type gets no translator.
  private void translate(ActorType<?> type) {
    try {
      Translator _ = translator(type);
      untranslatable.remove(type.name());
    } catch (RuntimeException failure) {
      Log.notTranslated(type, failure);
      untranslatable.add(type.name());
    }
  }

  /// Called before an actor is loaded: gives the actor the translator of its type. {@return false
  /// if there is no translator}
  private boolean translates(Task.Load load) {
    ActorType<?> type = load.actor().type();
    try {
      load.actor().translator(translator(type));
      return true;
    } catch (RuntimeException failure) {
      load.actor().failed(failure);
      return false;
    }
  }

  /// Calls the store for a group of actors, and gives each actor its result. If the store cannot
  /// answer, all actors of the group fail.
  private <T extends Task.OfActor, A> void call(
      List<T> tasks, Supplier<List<A>> call, BiConsumer<Commits, A> tell) {
    try {
      ask(tasks, call, (task, answer) -> tell.accept(task.actor(), answer));
    } catch (RuntimeException failure) {
      tasks.forEach(task -> task.actor().failed(failure));
    }
  }

  private <T, A> void ask(List<T> tasks, Supplier<List<A>> call, BiConsumer<T, A> tell) {
    if (tasks.isEmpty()) {
      return;
    }
    List<A> answers = insist(call);
    for (int i = 0; i < tasks.size(); i++) {
      tell.accept(tasks.get(i), answers.get(i));
    }
  }

  /// Repeats a call of the store until it succeeds. If the system is closed meanwhile, throws the
  /// last exception.
  private <T> T insist(Supplier<T> call) {
    long pause = FIRST_PAUSE;
    boolean failed = false;
    while (true) {
      try {
        T result = call.get();
        if (failed) {
          outage.laneWorksAgain();
        }
        return result;
      } catch (StoreException failure) {
        if (!failed) {
          failed = true;
          outage.laneFails(failure);
        }
        if (closing) {
          throw failure;
        }
        LockSupport.parkNanos(pause);
        pause = Math.min(2 * pause, LONGEST_PAUSE);
      }
    }
  }
}
