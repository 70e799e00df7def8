package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredReply;
import dev.talma.durable.Translator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Calls the store of one system, in threads of its own. Tasks that arrive during a call are
/// collected for the next call. In this way, many actors share one commit (*group commit*), without
/// a timer.
///
/// There is one thread for each [lane][Store#lanes()] of the store. All tasks of an actor go to the
/// same lane, in their order. The futures complete on these threads, so their callbacks must
/// neither wait nor call code of the program.
final class StoreWriter {
  /// The greatest number of actors or requests in one call of the store.
  private static final int MOST_TASKS = 1_000;

  /// A call that takes longer counts as an outage for [#health()].
  private static final long SLOW = Duration.ofSeconds(1).toNanos();

  private final Store store;
  private final SystemHost host;
  private final DurableLog log;
  private final StoreOutage outage;
  private final List<Lane> lanes = new ArrayList<>();
  private final Map<String, CompletableFuture<Translator>> translators = new ConcurrentHashMap<>();

  /// The number of actors with steps that are not stored yet, plus one until [#close()].
  private final AtomicInteger users = new AtomicInteger(1);

  private final AtomicInteger open;
  private final CountDownLatch closed = new CountDownLatch(1);

  StoreWriter(Store store, SystemHost host, DurableLog log) {
    this.store = store;
    this.host = host;
    this.log = log;
    this.outage = new StoreOutage(store, log);
    for (int i = 0; i < store.lanes(); i++) {
      lanes.add(new Lane(i));
    }
    open = new AtomicInteger(lanes.size());
  }

  /// The stored data of an actor, and the translator that reads them.
  record Data(Loaded stored, List<StoredFailure> failures, Translator translator) {}

  /// What the store has on a handled message or request.
  record Found(StoredReply reply, Optional<RequestNote> note) {}

  private sealed interface Task {
    CompletableFuture<?> result();

    /// A task that can share a call with the tasks of other actors.
    sealed interface OfActor extends Task {
      ActorId actor();
    }

    record Load(ActorId actor, ActorType<?> type, CompletableFuture<Data> result)
        implements OfActor {}

    record Save(
        ActorId actor, Change change, Remarks remarks, CompletableFuture<Store.Outcome> result)
        implements OfActor {}

    record Check(
        ActorId actor, Store.Owned owned, long revision, CompletableFuture<Store.Outcome> result)
        implements OfActor {}

    record Find(
        ActorId actor, List<String> ids, CompletableFuture<Map<String, Optional<Found>>> result)
        implements OfActor {}

    record Alone<T>(Supplier<T> call, CompletableFuture<T> result) implements Task {}

    record Close(CompletableFuture<Void> result) implements Task {}
  }

  boolean isShared() {
    return store.isShared();
  }

  /// See [DurableSystem#health()].
  OptionalLong health() {
    long now = System.nanoTime();
    for (Lane lane : lanes) {
      if (lane.isCalling && now - lane.callBegan > SLOW) {
        return OptionalLong.empty();
      }
    }
    return outage.count();
  }

  // --- tasks

  CompletableFuture<Data> load(ActorId actor, ActorType<?> type) {
    return add(new Task.Load(actor, type, new CompletableFuture<>())).result();
  }

  CompletableFuture<Store.Outcome> save(Change change, Remarks remarks) {
    return add(new Task.Save(change.actor(), change, remarks, new CompletableFuture<>())).result();
  }

  /// {@return whether the store has the given epoch and revision, as the outcome of a change}
  CompletableFuture<Store.Outcome> check(Store.Owned owned, long revision) {
    return isShared()
        ? add(new Task.Check(owned.actor(), owned, revision, new CompletableFuture<>())).result()
        : CompletableFuture.completedFuture(new Store.Outcome.Stored());
  }

  /// {@return for each id what the store has on it}
  CompletableFuture<Map<String, Optional<Found>>> find(ActorId actor, List<String> ids) {
    return add(new Task.Find(actor, ids, new CompletableFuture<>())).result();
  }

  /// {@return the parked work with an id, after all earlier tasks of its owner}
  CompletableFuture<Optional<StoredFailure>> parked(ActorId owner, String id) {
    return alone(laneOf(owner), () -> outage.insist(() -> store.parked(id)));
  }

  /// Runs code in the first lane. The code repeats its calls with [#insist], if it has to.
  <T> CompletableFuture<T> inFirstLane(Function<Store, T> code) {
    return alone(lanes.getFirst(), () -> code.apply(store));
  }

  /// Logs the exception of a task, unless it was logged as an outage.
  void logFailure(Throwable failure) {
    if (!(failure instanceof StoreException)) {
      log.storeTaskFailed(store, failure);
    }
  }

  <T> T insist(Supplier<T> call) {
    return outage.insist(call);
  }

  /// {@return the translator of a type} A type that cannot be stored keeps its failure. After any
  /// other failure, the next call tries again.
  CompletableFuture<Translator> translator(ActorType<?> type) {
    CompletableFuture<Translator> known = translators.get(type.name());
    return known == null ? inFirstLane(_ -> translate(type)) : known;
  }

  private Translator translate(ActorType<?> type) {
    CompletableFuture<Translator> known =
        translators.computeIfAbsent(
            type.name(),
            _ -> {
              try {
                return CompletableFuture.completedFuture(
                    insist(() -> store.translator(type, host.references())));
              } catch (IllegalArgumentException unstorable) {
                return CompletableFuture.failedFuture(unstorable);
              }
            });
    if (known.isCompletedExceptionally()) {
      throw (RuntimeException) known.exceptionNow();
    }
    return known.resultNow();
  }

  private <T extends Task.OfActor> T add(T task) {
    laneOf(task.actor()).add(task);
    return task;
  }

  private static <T> CompletableFuture<T> alone(Lane lane, Supplier<T> call) {
    var task = new Task.Alone<>(call, new CompletableFuture<>());
    lane.add(task);
    return task.result();
  }

  private Lane laneOf(ActorId actor) {
    return lanes.get(Math.floorMod(actor.hashCode(), lanes.size()));
  }

  // --- the end

  /// Called when an actor has steps to store. The store stays open until [#endWork()].
  void beginWork() {
    users.incrementAndGet();
  }

  void endWork() {
    if (users.decrementAndGet() == 0) {
      lanes.forEach(lane -> lane.add(new Task.Close(new CompletableFuture<>())));
    }
  }

  /// Closes the store when all steps are stored. From now on, failed calls are not repeated.
  void close() {
    outage.isClosing = true;
    endWork();
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  boolean awaitClosed(long nanos) throws InterruptedException {
    return closed.await(nanos, TimeUnit.NANOSECONDS);
  }

  private void closeStore() {
    if (open.decrementAndGet() == 0) {
      try {
        store.close();
      } catch (RuntimeException e) {
        log.storeNotClosed(store, e);
      }
      closed.countDown();
    }
  }

  /// A thread that carries out the tasks of all actors that belong to this lane.
  private final class Lane implements Runnable {
    private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
    private final int number;
    private boolean isStarted;
    private boolean isClosed;
    private volatile boolean isCalling;
    private volatile long callBegan;

    Lane(int number) {
      this.number = number;
    }

    void add(Task task) {
      synchronized (this) {
        if (!isClosed) {
          if (!isStarted) {
            host.sharedThread("talma-store-" + number, this).start();
            isStarted = true;
          }
          isClosed = task instanceof Task.Close;
          tasks.add(task);
          return;
        }
      }
      task.result().completeExceptionally(new StoreException("The store " + store + " is closed"));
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
        callBegan = System.nanoTime();
        isCalling = true;
        try {
          serve(group);
        } catch (Throwable failure) { // the thread must continue for the other actors
          logFailure(failure);
          group.forEach(task -> task.result().completeExceptionally(failure));
        }
        if (System.nanoTime() - callBegan > SLOW) {
          outage.wasSlow();
        }
        isCalling = false;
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

    /// Removes the first tasks that can share their calls: they belong to different actors. A
    /// search for ids may share the group of its actor's change, because the actor remembers the
    /// ids of that change.
    private static List<Task> group(Deque<Task> taken) {
      if (!(taken.getFirst() instanceof Task.OfActor)) {
        return List.of(taken.removeFirst());
      }
      List<Task> group = new ArrayList<>();
      Set<ActorId> actors = new HashSet<>();
      while (taken.peekFirst() instanceof Task.OfActor task
          && (task instanceof Task.Find || actors.add(task.actor()))) {
        group.add(taken.removeFirst());
      }
      return group;
    }
  }

  // --- the calls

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
        case Task.Alone<?> alone -> serve(alone);
        case Task.Close _ -> throw new AssertionError();
      }
    }
    if (!finds.isEmpty()) {
      find(finds);
    }
    if (!saves.isEmpty()) {
      save(saves);
    }
    if (!loads.isEmpty()) {
      load(loads);
    }
    if (!checks.isEmpty()) {
      check(checks);
    }
  }

  private static <T> void serve(Task.Alone<T> task) {
    try {
      task.result().complete(task.call().get());
    } catch (RuntimeException failure) {
      task.result().completeExceptionally(failure);
    }
  }

  private void save(List<Task.Save> saves) {
    List<Change> changes = saves.stream().map(Task.Save::change).toList();
    List<Remarks> remarks = saves.stream().map(Task.Save::remarks).toList();
    List<Store.Outcome> outcomes = insist(() -> commit(changes, remarks));
    for (int i = 0; i < saves.size(); i++) {
      saves.get(i).result().complete(outcomes.get(i));
    }
  }

  private List<Store.Outcome> commit(List<Change> changes, List<Remarks> remarks) {
    long begin = System.nanoTime();
    boolean succeeded = false;
    try {
      List<Store.Outcome> outcomes = store.commit(changes, remarks);
      succeeded = true;
      return outcomes;
    } finally {
      host.committed(changes.size(), succeeded, System.nanoTime() - begin);
    }
  }

  private void load(List<Task.Load> all) {
    List<Task.Load> loads = new ArrayList<>();
    for (Task.Load load : all) {
      try {
        Translator _ = translate(load.type());
        loads.add(load);
      } catch (RuntimeException unreadable) {
        load.result().completeExceptionally(unreadable);
      }
    }
    if (loads.isEmpty()) {
      return;
    }
    List<ActorId> actors = loads.stream().map(Task.Load::actor).toList();
    List<Loaded> loaded = insist(() -> store.load(actors, host.time().now()));
    List<ActorId> changed =
        IntStream.range(0, actors.size())
            .filter(i -> loaded.get(i).revision() > 0)
            .mapToObj(actors::get)
            .toList();
    Map<ActorId, List<StoredFailure>> failures =
        changed.isEmpty()
            ? Map.of()
            : insist(() -> store.failures(changed)).stream()
                .collect(Collectors.groupingBy(StoredFailure::owner));
    for (int i = 0; i < loads.size(); i++) {
      Task.Load load = loads.get(i);
      loaded.get(i).outbox().forEach(message -> MessageNumbers.stayAbove(message.number()));
      load.result()
          .complete(
              new Data(
                  loaded.get(i),
                  failures.getOrDefault(load.actor(), List.of()),
                  translate(load.type())));
    }
  }

  private void check(List<Task.Check> checks) {
    List<Store.Owned> owned = checks.stream().map(Task.Check::owned).toList();
    List<Long> revisions = checks.stream().map(Task.Check::revision).toList();
    List<Boolean> answers = insist(() -> store.isCurrent(owned, revisions));
    for (int i = 0; i < checks.size(); i++) {
      checks
          .get(i)
          .result()
          .complete(answers.get(i) ? new Store.Outcome.Stored() : new Store.Outcome.NotOwner());
    }
  }

  private void find(List<Task.Find> finds) {
    List<Store.RequestId> all = new ArrayList<>();
    finds.forEach(find -> find.ids().forEach(id -> all.add(new Store.RequestId(find.actor(), id))));
    Map<Store.RequestId, Found> found = new HashMap<>();
    for (int i = 0; i < all.size(); i += MOST_TASKS) {
      find(all.subList(i, Math.min(all.size(), i + MOST_TASKS)), found);
    }
    for (Task.Find find : finds) {
      Map<String, Optional<Found>> answer = new HashMap<>();
      find.ids()
          .forEach(
              id ->
                  answer.put(
                      id, Optional.ofNullable(found.get(new Store.RequestId(find.actor(), id)))));
      find.result().complete(answer);
    }
  }

  private void find(List<Store.RequestId> requests, Map<Store.RequestId, Found> found) {
    List<Optional<StoredReply>> replies = insist(() -> store.replies(requests));
    List<Integer> known =
        IntStream.range(0, requests.size())
            .filter(i -> replies.get(i).isPresent())
            .boxed()
            .toList();
    if (!known.isEmpty()) {
      List<Optional<RequestNote>> notes =
          insist(() -> store.notes(known.stream().map(requests::get).toList()));
      for (int i = 0; i < known.size(); i++) {
        found.put(
            requests.get(known.get(i)),
            new Found(replies.get(known.get(i)).orElseThrow(), notes.get(i)));
      }
    }
  }
}
