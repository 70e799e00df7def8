package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.SendInterruptedException;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Extension;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Lets named actors send messages, requests and replies only while their node has a lease: the
/// permission of the cluster to run named actors.
///
/// A node can lose its lease without noticing it, because its process or its machine was paused.
/// Meanwhile, another node may have started the same named actors. So a named actor checks the
/// lease whenever it sends a message, a request or a reply. If the lease has ended, the actor
/// waits. If the node gets its lease back, the actor continues. If the other nodes have removed the
/// node, the actor is killed.
final class NodeLease {
  private static final long PAUSE_NANOS = 5_000_000;

  private final Extension node;

  /// The reference to the name of the named actor.
  final ActorRef<?> self;

  /// @param node the node that has or does not have a lease
  /// @param self the reference to the name of the named actor. The children of the actor need the
  ///   same lease
  NodeLease(Extension node, ActorRef<?> self) {
    this.node = node;
    this.self = self;
  }

  /// Called before an actor sends something. Waits until the node has a lease, if the actor needs
  /// one.
  ///
  /// @param self the actor that runs on the current thread; null if there is none
  /// @throws ActorStoppingException if the actor was killed
  /// @throws SendInterruptedException if the thread was interrupted while it waited
  static void await(@Nullable ActorCell<?> self) {
    if (!await(self, null)) {
      throw new SendInterruptedException(
          "The thread was interrupted while "
              + self
              + " waited for the lease of its node; nothing was sent");
    }
  }

  /// As [#await(ActorCell)], but waits at most until the timeout of an ask.
  ///
  /// @param ask the ask; null if there is no timeout
  /// @return false if the timeout is over or the thread was interrupted
  static boolean await(@Nullable ActorCell<?> self, @Nullable PendingAsk ask) {
    while (!isValid(self)) {
      if (Thread.currentThread().isInterrupted() || (ask != null && ask.nanosLeft() <= 0)) {
        return false;
      }
      Dispatcher.aboutToBlock();
      LockSupport.parkNanos(self, PAUSE_NANOS);
    }
    return true;
  }

  /// Returns whether an actor may send something now.
  ///
  /// @throws ActorStoppingException if the actor needs a lease and was killed
  static boolean isValid(@Nullable ActorCell<?> self) {
    if (self == null || self.lease == null) {
      return true;
    }
    boolean valid = self.lease.node.hasLease();
    // After its removal, a node can join again with a new lease. Its former actors were killed
    // before the new lease began. So check first the lease, and then whether this actor was killed.
    self.requireNotKilled();
    return valid;
  }

  /// Replies for an actor without waiting. If the actor needs a lease and its node has none, the
  /// ask fails.
  static void answer(ActorCell<?> actor, PendingAsk ask, Object value) {
    if (actor.lease == null || (actor.lease.node.hasLease() && !actor.isKilled())) {
      ask.answer(value);
    } else {
      ask.fail(new AskFailure.NodeLost(actor, "the lease of the node has ended"));
    }
  }
}
