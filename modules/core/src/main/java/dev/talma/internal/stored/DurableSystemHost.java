package dev.talma.internal.stored;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.TargetStoppedException;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.References;
import dev.talma.internal.ActorCell;
import dev.talma.internal.InboxFilled;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.RetryParked;
import dev.talma.internal.SystemMessageSender;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.dispatch.OutOfMemoryRetryQueue;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.ActorNames;
import dev.talma.internal.support.SafeLog;
import dev.talma.internal.support.SharedThread;
import dev.talma.internal.support.VirtualThreads;
import dev.talma.jdbc.SetupAdvice;
import dev.talma.observation.Problems;
import dev.talma.plumbing.Companion;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The [SystemHost] through which a `DurableSystem` reaches its actor system.
public record DurableSystemHost(LocalSystem system) implements SystemHost, References {

  @Override
  public SystemSettings settings() {
    return system.settings();
  }

  @Override
  public SetupAdvice advice() {
    return system.advice;
  }

  @Override
  public TimeSource time() {
    return system.time();
  }

  @Override
  public boolean isLocal(ActorId actor) {
    return system.extension().map(node -> node.owns(actor)).orElse(true);
  }

  @Override
  public boolean isRunning(ActorId actor) {
    return system.registry().holder(ActorNames.segment(actor.type(), actor.name())) != null;
  }

  @Override
  public boolean hasWaitingMessages(ActorId actor) {
    ActorCell<?> cell = system.registry().holder(ActorNames.segment(actor.type(), actor.name()));
    return cell != null && cell.hasWaitingMessages();
  }

  @Override
  public void behind(String type, Supplier<String> sign) {
    system.overload.behind(type, sign);
  }

  @Override
  public void queued(String type, long nanos, Supplier<String> sign) {
    system.overload.queued(type, nanos, sign);
  }

  @Override
  public void rejected(ActorId actor, String why) {
    SystemStorage storage = system.storageIfAny();
    if (storage != null) {
      storage.rejectedCommits.report(actor, why);
    }
  }

  @Override
  public void prepareToBlock() {
    Dispatcher.prepareToBlock();
  }

  @Override
  public boolean areCoresBusy() {
    return Dispatcher.SHARED.areCoresBusy();
  }

  @Override
  public References references() {
    return this;
  }

  @Override
  public Collection<ActorType<?>> knownTypes() {
    return system.registry().knownTypes();
  }

  @Override
  public ActorId identify(ActorRef<?> reference) {
    return system.registry().identify(reference);
  }

  @Override
  public ActorRef<?> refer(ActorId actor) {
    return system.registry().refer(actor);
  }

  @Override
  public @Nullable ActorType<?> type(String name) {
    return system.registry().type(name);
  }

  @Override
  public void whenKnown(String type, Runnable task) {
    system.registry().whenKnown(type, task);
  }

  @Override
  public boolean wake(ActorId actor) {
    return start(actor, () -> system.registry().wake(actor, true));
  }

  @Override
  public boolean tellOfInbox(ActorId actor) {
    return start(actor, () -> SystemMessageSender.send(refer(actor), new InboxFilled()));
  }

  @Override
  public void searchWithCompanion(ActorType<?> type, boolean hasNewActors) {
    system.companions.of(type).ifPresent(companion -> companion.search(hasNewActors));
  }

  @Override
  public Object input(ActorType<?> type, JournalEntry first) {
    return Operable.of(type).orElseThrow().input(system, first);
  }

  @Override
  public Optional<Duration> retention(ActorType<?> type) {
    return system.companions.of(type).flatMap(Companion::retention);
  }

  private boolean start(ActorId actor, Runnable starting) {
    try {
      if (!isClosing()) {
        starting.run();
        return true;
      }
    } catch (RuntimeException notStarted) { // the system closes, or the factory of the type fails
      if (!isClosing()) {
        RuntimeLog.logWakeUpFailure(actor, notStarted);
      }
    }
    return false;
  }

  @Override
  public boolean retry(ActorId owner, String id) {
    if (type(owner.type()) == null) {
      throw system.registry().unknownType(owner);
    }
    try {
      return askToRetry(owner, id);
    } catch (TargetStoppedException ended) { // work is often parked by an actor that is ending
      return askToRetry(owner, id);
    }
  }

  private boolean askToRetry(ActorId owner, String id) {
    return SystemMessageSender.ask(refer(owner), new RetryParked(id), settings().askTimeout());
  }

  @Override
  public String carryOut(Intervention intervention) {
    try {
      return intervention.attempt(system.facade()).orElse("");
    } catch (IllegalArgumentException | IllegalStateException refused) {
      return String.valueOf(refused.getMessage());
    } catch (RuntimeException failure) {
      return Operation.UNCONFIRMED + failure;
    }
  }

  @Override
  public Problems problems() {
    return system.problems();
  }

  @Override
  public boolean isClosing() {
    return system.isClosing();
  }

  @Override
  public void inBackground(String name, Runnable task) {
    new Background(() -> system.activity.startCourier(name, task)).beginAgain();
  }

  @Override
  public void inBackgroundAsSearch(String name, Runnable task) {
    Executor newThread = search -> VirtualThreads.virtual(name, system.loader, search).start();
    new Background(() -> system.activity.searches.execute(newThread, task)).beginAgain();
  }

  @Override
  public Thread sharedThread(String name, Runnable task) {
    return new SharedThread(name, task);
  }

  @Override
  public void log(Runnable line) {
    if (!system.isWarmUp) {
      SafeLog.say(line);
    }
  }

  @Override
  public void checkMemory() {
    SystemStorage storage = system.storageIfAny();
    if (storage != null) {
      storage.eviction.checkHeap();
    }
  }

  @Override
  public void committed(int changes, boolean succeeded, long nanos) {
    checkMemory();
    if (system.telemetry != null) {
      system.telemetry.committed(changes, succeeded, nanos);
    }
  }

  @Override
  public void parked(String type) {
    if (system.telemetry != null) {
      system.telemetry.report(recorder -> recorder.parked(type));
    }
  }

  /// A task that gets its thread as soon as there is memory for it.
  private static final class Background implements OutOfMemoryRetryQueue.Retry {
    private final Runnable start;
    private OutOfMemoryRetryQueue.@Nullable Retry nextRetry;

    Background(Runnable start) {
      this.start = start;
    }

    @Override
    public void beginAgain() {
      try {
        start.run();
      } catch (OutOfMemoryError noThread) {
        OutOfMemoryRetryQueue.add(this);
      }
    }

    @Override
    public OutOfMemoryRetryQueue.@Nullable Retry nextRetry() {
      return nextRetry;
    }

    @Override
    public void nextRetry(OutOfMemoryRetryQueue.@Nullable Retry following) {
      nextRetry = following;
    }
  }
}
