package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ReplyTo;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The locks of one registry. The first caller in the queue of a key has the lock, and the other
/// callers wait, in the order of their calls. A lock stays locked when the registry's actor
/// restarts.
///
/// *Threading*: only the registry's actor uses this object.
final class RegistryLocks {
  private final Map<RegistryKey<?>, Deque<Claim>> queues = new HashMap<>();
  private final Map<RegistryLock, Claim> claims = new HashMap<>();

  /// One caller that has a lock or waits for a lock.
  private static final class Claim {
    final RegistryKey<?> key;
    final RegistryLock lock;
    final Optional<ActorRef<?>> owner;
    final ReplyTo<Boolean> reply;
    @Nullable Cancellable monitor;

    Claim(
        RegistryKey<?> key,
        RegistryLock lock,
        Optional<ActorRef<?>> owner,
        ReplyTo<Boolean> reply) {
      this.key = key;
      this.lock = lock;
      this.owner = owner;
      this.reply = reply;
    }

    boolean hasCallerOf(Claim other) {
      boolean isActor = owner.isPresent() || other.owner.isPresent();
      return isActor ? owner.equals(other.owner) : lock.thread == other.lock.thread;
    }
  }

  /// Called when the registry's actor starts or restarts. A restart makes the asks of waiting
  /// callers fail, and ends all monitors. So this method removes the waiting callers, and starts a
  /// new monitor for each actor that has a lock.
  void begin(Context<RegistryMessage> ctx) {
    for (Deque<Claim> queue : queues.values()) {
      Claim holder = queue.removeFirst();
      queue.forEach(waiting -> claims.remove(waiting.lock));
      queue.clear();
      queue.add(holder);
      monitor(holder, ctx);
    }
  }

  /// Replies true as soon as the caller gets the lock, and false if the caller already has the
  /// lock.
  void lock(RegistryMessage.Lock request, Context<RegistryMessage> ctx) {
    ReplyTo<Boolean> reply = ctx.deferReply(request);
    Deque<Claim> queue;
    try {
      queue = queues.computeIfAbsent(request.key(), _ -> new ArrayDeque<>(2));
    } catch (RuntimeException | StackOverflowError e) { // the equals of a key has thrown
      reply.fail(e);
      return;
    }
    Claim holder = queue.peekFirst();
    RegistryKey<?> key = holder == null ? request.key() : holder.key; // the key object in the map
    Claim claim = new Claim(key, request.lock(), ctx.sender(), reply);
    if (holder != null && holder.hasCallerOf(claim)) {
      claim.reply.reply(false);
      return;
    }
    queue.addLast(claim);
    claims.put(claim.lock, claim);
    monitor(claim, ctx);
    if (holder == null) {
      claim.reply.reply(true);
    }
  }

  private static void monitor(Claim claim, Context<RegistryMessage> ctx) {
    claim.owner.ifPresent(owner ->
        claim.monitor = ctx.monitor(owner, _ -> new RegistryMessage.LockOwnerEnded(claim.lock)));
  }

  /// Called when the lock was closed, when the actor that has the lock has ended, or when the
  /// caller no longer waits for the lock.
  void release(RegistryLock lock) {
    Claim claim = claims.remove(lock);
    if (claim == null) {
      return;
    }
    if (claim.monitor != null) {
      claim.monitor.cancel();
    }
    Deque<Claim> queue = Objects.requireNonNull(queues.get(claim.key));
    boolean wasHeld = queue.peekFirst() == claim;
    queue.remove(claim);
    Claim next = queue.peekFirst();
    if (next == null) {
      queues.remove(claim.key);
    } else if (wasHeld) {
      next.reply.reply(true); // if the caller has given up, it is about to release the lock
    }
  }

  boolean isEmpty() {
    return queues.isEmpty();
  }
}
