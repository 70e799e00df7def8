package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.durable.ActorId;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.commit.Step;
import dev.talma.internal.work.Work;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The store of one actor system, and all that its durable actors share.
///
/// *Threading*: any thread.
public final class DurableSystem {
  /// The shortest time before an ended actor is started for a reminder. An actor that ends at once
  /// would otherwise be started without a pause.
  private static final Duration BEFORE_START = Duration.ofMillis(100);

  /// The name under which the store remembers the classes of a type's events.
  public static final String EVENTS = "events";

  final SystemHost host;
  final DurableLog log;
  final StoreWriter writer;
  final UnsavedTypes unsaved;
  final InitialStates initialStates = new InitialStates();
  final Channels.Budget budget;
  private final Store store;
  private final boolean hasFormat2;
  private final Set<String> served = ConcurrentHashMap.newKeySet();
  private final DueActors dueActors;
  private final Map<ActorId, Outbox> outboxes = new ConcurrentHashMap<>();

  /// Calls nothing but [SystemHost#time()] and [SystemHost#settings()] yet.
  public DurableSystem(Store store, SystemHost host) {
    this.host = host;
    this.store = store;
    this.hasFormat2 = store.format() >= 2;
    this.log = new DurableLog(host);
    this.unsaved = new UnsavedTypes(log);
    this.writer = new StoreWriter(hasFormat2() ? store : new FirstFormatStore(store), host, log);
    this.budget = hasFormat2() ? Channels.Budget.standard() : Channels.Budget.unlimited();
    this.dueActors = new DueActors(this);
  }

  boolean hasFormat2() {
    return hasFormat2;
  }

  boolean hasFormat4() {
    return store.format() >= 4;
  }

  /// Tells the store of a type. Refuses a type with settings that the store cannot keep.
  public void learn(ActorType<?> type) {
    if (type.retries().isPresent()) {
      requireFormat(2, "The type \"" + type.name() + "\" has withRetries, which");
    }
    if (type.comparesRequests()) {
      requireFormat(2, "The type \"" + type.name() + "\" has withRequestComparison, which");
    }
    if (type.hasJournal() && store.format() < 3) {
      requireFormat(3, "The type \"" + type.name() + "\" is a workflow or has a journal, which");
    }
    if ((!type.indexes().isEmpty() || type.events().isPresent()) && !hasFormat4()) {
      requireFormat(4, "The type \"" + type.name() + "\" has an index or events, which");
    }
    if (!served.contains(type.name())) {
      try {
        store.serves(type.name());
      } catch (StoreException _) {
        // The first search for this type reports the outage, and tells the store the type, too.
      }
      served.add(type.name());
    }
  }

  /// Throws an exception if the store has a lower format.
  public void requireFormat(int needed, String feature) {
    if (store.format() < needed) {
      throw new IllegalStateException(
          "%s needs a store of format %d, and the store %s has format %d. Implement the methods that Store.format() names"
              .formatted(feature, needed, store, store.format()));
    }
  }

  /// Starts the actors of a durable type that have to run, at once and then regularly.
  public void startDueActors(ActorType<?> type) {
    dueActors.add(type);
  }

  /// Starts the actors that have to run now, because their former node may have crashed.
  public void ownersChanged() {
    dueActors.searchAfterCrash();
  }

  /// Called when a transaction of the program has added a message to the inbox.
  public void expectInbox() {
    dueActors.inbox.expect();
  }

  /// {@return the types that want their old events deleted}
  List<ActorType<?>> typesWithEventRetention() {
    return served.stream()
        .flatMap(name -> Optional.<ActorType<?>>ofNullable(host.type(name)).stream())
        .filter(type -> type.eventRetention().isPresent())
        .toList();
  }

  /// Calls the store in one of its threads, and repeats the call during an outage.
  public <T> CompletableFuture<T> insist(Function<Store, T> call) {
    return writer.insist(null, call);
  }

  /// Calls the store in the calling thread. The system closes the store only afterwards, so that no
  /// connection keeps a file open when `close()` has returned.
  public <T> T callNow(Function<Store, T> call) {
    writer.beginWork();
    try {
      return call.apply(store);
    } finally {
      writer.endWork();
    }
  }

  public CompletableFuture<Translator> translator(ActorType<?> type) {
    return writer.translator(type);
  }

  CompletableFuture<Translator> newTranslator(ActorId asker, ActorType<?> type) {
    return writer.insist(asker, it -> it.translator(type, host.references()));
  }

  /// See [dev.talma.ActorSystem#parkedWork()].
  public ParkedWork parkedWork() {
    requireFormat(2, "Parked work");
    return new ParkedInStore(store, host);
  }

  /// {@return a value that stays the same as long as the store works and answers within a second;
  /// empty while it does not}
  public OptionalLong health() {
    return writer.health();
  }

  /// {@return whether calls of the store fail now} Blocked actors do not count.
  public boolean storeFails() {
    return writer.fails();
  }

  /// Closes the store when all changes are stored. Called after all actors have ended.
  public void close() {
    dueActors.close();
    writer.close();
  }

  /// {@return whether the store was closed before the timeout}
  public boolean awaitClosed(long nanos) throws InterruptedException {
    return writer.awaitClosed(nanos);
  }

  public boolean isClosed() {
    return writer.isClosed();
  }

  /// Waits until the store is closed. Logs an error if that takes longer than the timeout.
  public void awaitClosedOrGiveUp(long nanos) {
    boolean interrupted = false;
    long deadline = System.nanoTime() + nanos;
    while (true) {
      try {
        if (!awaitClosed(deadline - System.nanoTime())) {
          log.storeNotClosed(store, new StoreException("A call to the store does not return"));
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

  // --- for the actors

  Outbox claimOutbox(ActorId actor, Commits holder) {
    return outboxes.compute(
        actor,
        (_, former) -> {
          Outbox outbox = former == null ? new Outbox(this, actor) : former;
          outbox.claim(holder);
          return outbox;
        });
  }

  /// {@return the actors that may still write, and may have no stored state}
  List<ActorId> actorsWithLease() {
    return outboxes.entrySet().stream()
        .filter(each -> each.getValue().needsLease())
        .map(Map.Entry::getKey)
        .toList();
  }

  void forgetIfUnused(ActorId actor, Outbox outbox) {
    if (outbox.isUnused()) {
      outboxes.computeIfPresent(actor, (_, there) -> there.isUnused() ? null : there);
    }
  }

  /// Starts an ended actor at a time, if the searches of the store would find it too late.
  ///
  /// @param mayBeAtOnce false if the next actor may end at once, too
  void wakeIfSoon(ActorId actor, Instant due, boolean mayBeAtOnce) {
    Duration delay = Duration.between(host.time().now(), due);
    Runnable wake = () -> host.inBackground("talma-reminders", () -> host.wake(actor));
    if (mayBeAtOnce && !delay.isPositive()) {
      wake.run();
    } else if (delay.compareTo(DueActors.PERIOD) <= 0 && !host.isClosing()) {
      Cancellable _ =
          host.time().schedule(delay.compareTo(BEFORE_START) < 0 ? BEFORE_START : delay, wake);
    }
  }

  /// Whether the receiver of a message may have forgotten that it has handled the message. A store
  /// of format 1 deletes all ids after the retention.
  boolean mayBeForgotten(StoredMessage message) {
    return (!hasFormat2() || message.number() < MessageNumbers.FIRST)
        && message.sent().isBefore(host.time().now().minus(host.settings().requestRetention()));
  }

  /// @param receiver the type that handles the work; null if it is unknown
  static Fate fate(
      Fate.Cause cause, int attempts, int interruptions, @Nullable ActorType<?> receiver) {
    Retries retries =
        Optional.ofNullable(receiver).flatMap(ActorType::retries).orElseGet(Retries::standard);
    return Fate.of(cause, attempts, interruptions, retries, ThreadLocalRandom.current());
  }

  /// Counts a failed attempt of work whose step the store has refused.
  ///
  /// @param blame the step that is stored instead
  void blame(ActorId actor, ActorType<?> type, Work work, Throwable refusal, Step blame) {
    if (work instanceof Work.Message message) {
      blame.outputs.add(message.decide(new AskFailure.Failed(refusal)));
    } else if (work instanceof DueReminder reminder) {
      ReminderEntry entry = reminder.entry;
      Optional<StoredTimer> next =
          Reminders.afterFailure(this, actor, type, entry, Fate.Cause.PROGRAM, refusal, blame)
              .map(ReminderEntry::timer);
      if (!entry.isReleased()) {
        blame.timers.put(entry.timer().key(), next);
      }
    }
  }

  /// Called when the store has parked work.
  void reportParked(StoredFailure work) {
    String advice = "Retry or discard it with talma-cli, the observer or ActorSystem.parkedWork()";
    if (!hasFormat2()) {
      advice = "The store has format 1, so the work is only set aside until the system ends";
    } else if (work.status() == StoredFailure.Status.PARTLY_DONE) {
      advice += ". A retry repeats the changes that it has stored";
    }
    log.parked(work, advice);
    host.parked(work.receiver().type());
  }
}
