package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.ActorNames;
import dev.talma.internal.support.GuardedBy;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Gateway;
import dev.talma.remote.Handle;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.remote.Route;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A reference to an actor on another node. The [Route] of the reference carries messages and
/// signals to the node of the actor. The reference itself keeps the links and monitors that actors
/// of this system have with the remote actor. The cluster node calls the [Handle] methods to report
/// the end of the actor.
///
/// @param <M> the type of the messages
public final class RemoteRef<M> extends AbstractActorRef<M> implements Handle<M> {
  private final String path;
  private final Route route;
  private final @Nullable ActorId id;
  private final boolean isDurable;

  /// Contains this reference while it is [#watched], so that it is not garbage collected.
  private final Set<RemoteRef<?>> watchedRefs;

  /// The exit reason, if the actor has ended and will not run again; otherwise null.
  private volatile @Nullable ExitReason ended;

  /// Whether the route has been told to watch the actor, because there is a monitor or a callback.
  @GuardedBy("this")
  private boolean watched;

  /// Whether there is a monitor. A monitor starts a named actor that does not run; a callback does
  /// not.
  @GuardedBy("this")
  private boolean monitored;

  RemoteRef(LocalSystem system, String path, Route route, Set<RemoteRef<?>> watchedRefs) {
    super(system);
    this.watchedRefs = watchedRefs;
    this.path = Objects.requireNonNull(path, "path");
    this.route = Objects.requireNonNull(route, "route");
    this.id = ActorNames.idIn(path.substring(1));
    String typeName = id == null ? null : id.type();
    this.isDurable =
        id != null
            && system.settings().types().stream()
                .anyMatch(it -> it.isDurable() && it.name().equals(typeName));
  }

  @Override
  public @Nullable ActorId id() {
    return id;
  }

  @Override
  boolean leadsToDurable() {
    return isDurable;
  }

  Route route() {
    return route;
  }

  @Override
  public ActorRef<M> ref() {
    return this;
  }

  @Override
  public void deliver(Envelope envelope) {
    if (envelope instanceof SignalEnvelope.LinkExit exit) {
      boolean _ = relations().unlink(exit.from); // the link of `exit.from` ends, too
    }
    ExitReason reason = ended;
    if (reason != null) {
      MessageRejections.discardAsNoProcess(this, envelope, reason);
    } else if (envelope instanceof SignalEnvelope.LinkExit) {
      sendSignalOrLog(envelope);
    } else {
      route.carry(envelope);
    }
  }

  @Override
  boolean offer(Envelope envelope) {
    try {
      ScopedValue.where(Gateway.AT_ONCE, true).run(() -> deliver(envelope));
      return true;
    } catch (MailboxFullException full) {
      return false;
    }
  }

  @Override
  void deliverOrDrop(Envelope envelope) {
    try {
      ScopedValue.where(Gateway.AT_ONCE, true).run(() -> deliver(envelope));
    } catch (TalmaException notSent) {
      DeadLetter.Reason reason =
          notSent instanceof MailboxFullException
              ? DeadLetter.Reason.OVERFLOW
              : DeadLetter.Reason.NODE_LOST;
      MessageRejections.discardOne(this, envelope, reason, new AskFailure.Refused(notSent));
    }
  }

  /// Sends an exit or unlink signal. A failure is only logged, because the caller still has to
  /// notify other actors.
  private void sendSignalOrLog(Envelope envelope) {
    try {
      route.carry(envelope);
    } catch (TalmaException e) {
      RuntimeLog.logSignalNotSent(this, e);
    }
  }

  @Override
  boolean isSame(ActorCell<?> cell) {
    return here() == cell;
  }

  @Override
  void requireOutside() {
    AbstractActorRef<?> here = here();
    if (here != null) {
      here.requireOutside();
    }
  }

  /// {@return the actor in this JVM, if the route leads to one; otherwise null}
  @Nullable AbstractActorRef<?> here() {
    ActorRef<?> here = route.here().orElse(null);
    return here == null ? null : of(here);
  }

  // --- links and monitors

  @Override
  AbstractActorRef<?> knownTo(LocalSystem other) {
    return other == system
        ? this
        : other.extension().<AbstractActorRef<?>>map(node -> of(node.own(this))).orElse(this);
  }

  @Override
  boolean addLinkFrom(AbstractActorRef<?> other) {
    synchronized (this) {
      if (ended != null || !relations().link(other)) {
        return false;
      }
    }
    try {
      route.carry(new SignalEnvelope.Call(RoutableEnvelope.Kind.LINK, other, this));
    } catch (TalmaException notLinked) {
      boolean _ = relations().unlink(other);
      throw notLinked;
    }
    return true;
  }

  @Override
  void removeLinkFrom(AbstractActorRef<?> other) {
    if (relations().unlink(other) && ended == null) {
      sendSignalOrLog(new SignalEnvelope.Call(RoutableEnvelope.Kind.UNLINK, other, this));
    }
  }

  @Override
  synchronized boolean addMonitor(DeathWatchSubscription watch) {
    if (ended != null || !relations().watch(watch)) {
      return false;
    }
    beginWatch(true);
    return true;
  }

  @Override
  synchronized void removeMonitor(DeathWatchSubscription watch) {
    relations().unwatch(watch);
    endWatch();
  }

  @Override
  public synchronized boolean addEndCallback(Consumer<? super ExitReason> callback) {
    if (ended != null || !relations().addEndCallback(callback)) {
      return false;
    }
    beginWatch(false);
    return true;
  }

  @Override
  public synchronized void removeEndCallback(Consumer<? super ExitReason> callback) {
    relations().removeEndCallback(callback);
    endWatch();
  }

  /// Tells the route to watch the actor: for the first watcher, and again for the first monitor.
  @GuardedBy("this")
  private void beginWatch(boolean monitors) {
    if (!watched || (monitors && !monitored)) {
      watched = true;
      watchedRefs.add(this);
      monitored |= monitors;
      route.watch(monitored);
    }
  }

  /// Tells the route to stop watching the actor, if no watcher is left.
  @GuardedBy("this")
  private void endWatch() {
    if (watched && !relations().isWatched()) {
      forgetWatch();
      route.unwatch();
    }
  }

  @GuardedBy("this")
  private void forgetWatch() {
    watched = false;
    monitored = false;
    watchedRefs.remove(this);
  }

  @Override
  public synchronized boolean isWatched() {
    return watched;
  }

  @Override
  public void tell(ExitReason reason) {
    forget(reason).run();
  }

  @Override
  public Runnable forget(ExitReason reason) {
    return removeSubscribers(reason, null);
  }

  @Override
  public void end(ExitReason reason) {
    ended = Objects.requireNonNull(reason, "reason");
    removeSubscribers(reason, DeathWatchSubscribers.CLOSED).run();
  }

  /// Removes all links, monitors and callbacks. {@return the task that notifies them, which the
  /// caller runs outside of the lock of this object}
  ///
  /// @param following replaces them: null if the actor may run again, or the closed set if it will
  ///   not
  private synchronized Runnable removeSubscribers(
      ExitReason reason, @Nullable DeathWatchSubscribers following) {
    forgetWatch();
    DeathWatchSubscribers forgotten = exchangeRelations(following);
    return forgotten == null ? () -> {} : () -> forgotten.end(this, reason);
  }

  // --- lifecycle

  @Override
  public void stopAtOnce(ExitReason reason) {
    deliver(new SignalEnvelope.StopCall(reason));
  }

  @Override
  void killAtOnce() {
    if (ended == null) {
      route.carry(new SignalEnvelope.Call(RoutableEnvelope.Kind.KILL, null, this));
    }
  }

  @Override
  public boolean isAlive() {
    return ended == null;
  }

  @Override
  public boolean isEnding() {
    return ended != null;
  }

  @Override
  public Optional<ExitReason> exitReason() {
    return Optional.ofNullable(ended);
  }

  @Override
  public String name() {
    return ActorNames.nameIn(path.substring(path.lastIndexOf('/') + 1));
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public int waiting() {
    AbstractActorRef<?> here = here();
    return here == null ? 0 : here.waiting();
  }

  @Override
  public String toString() {
    return route + path;
  }
}
