package dev.talma.internal.named;

import dev.talma.ActorType;
import dev.talma.internal.AbstractActorRef;
import dev.talma.internal.ActorCell;
import dev.talma.internal.ChildrenContainer;
import dev.talma.internal.Envelope;
import dev.talma.internal.mailbox.Inbox;
import dev.talma.internal.mailbox.MailboxNode;
import dev.talma.internal.support.GuardedBy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The messages that a named actor leaves when it ends. The next actor with the same name, the
/// *successor*, gets these messages before any message that is sent to the successor directly. So a
/// caller that looks up an actor by its name loses no message if that actor is about to end.
///
/// After a crash or a kill, the waiting messages become dead letters, and the successor gets only
/// the later messages.
///
/// After the end of the former actor, actors and threads may still send messages to its reference.
/// These messages wait here until the successor has the name. From then on, each message to the old
/// reference goes to the actor that has the name at that time.
public final class MessagesForSuccessor {
  final ActorType<?> type;
  final String name;

  /// Whether the successor also gets the messages that have waited in the mailbox.
  public final boolean takesWaiting;

  private final NamedActorRegistry actors;

  /// The lock of the named actors. This object has no lock of its own, because [#pass] changes the
  /// named actors, too. With two locks, a thread could wait for the second lock while it holds the
  /// first one. An actor with a very deep stack could then wait for the first lock and keep its
  /// carrier thread, because the JDK cannot unmount such a stack. With a single carrier thread,
  /// both would wait for ever.
  private final ChildrenContainer lock;

  /// Created early, because an `OutOfMemoryError` in [#leaveAll] would lose messages.
  private final Consumer<Envelope> keep = this::keep;

  @GuardedBy("lock")
  private @Nullable Envelope first;

  @GuardedBy("lock")
  private @Nullable Envelope last;

  /// Whether the successor has got the name and the messages.
  @GuardedBy("lock")
  private boolean passed;

  /// @param siblings the children among which the actor has its name
  MessagesForSuccessor(
      NamedActorRegistry actors,
      ChildrenContainer siblings,
      ActorType<?> type,
      String name,
      boolean takesWaiting) {
    this.takesWaiting = takesWaiting;
    this.actors = actors;
    this.lock = siblings;
    this.type = type;
    this.name = name;
  }

  /// Closes the inbox of the former actor, and keeps its messages. The lock keeps the order: a
  /// message that arrives after the inbox was closed comes after the messages from the inbox, see
  /// [#forwardLate].
  ///
  /// @param front the messages that are older than the messages in the inbox
  public void leaveAll(@Nullable Envelope front, Inbox<Envelope> inbox) {
    synchronized (lock) {
      MailboxNode.drain(front, keep);
      MailboxNode.drain(inbox.close(), keep);
    }
  }

  /// Adds a message at the end of the list. Drops a signal, which was meant for the former actor.
  private void keep(Envelope envelope) {
    if (envelope.isCounted()) {
      synchronized (lock) {
        append(envelope);
      }
    }
  }

  @GuardedBy("lock")
  private void append(Envelope envelope) {
    if (last == null) {
      first = envelope;
    } else {
      last.next = envelope;
    }
    last = envelope;
  }

  /// Called by any thread if a message was sent to the reference of the former actor.
  public void forwardLate(ActorCell<?> former, Envelope envelope) {
    if (!envelope.isCounted()) {
      return;
    }
    synchronized (lock) {
      if (!passed) {
        append(envelope);
        return;
      }
    }
    AbstractActorRef.of(actors.referTo(former)).deliver(envelope);
  }

  /// Gives the messages and the name to the successor. Both happen atomically, under the lock, so
  /// no message is lost in between.
  ///
  /// @param to gets all messages, or null if there are none; returns whether it has accepted them
  boolean pass(Taker to) {
    synchronized (lock) {
      if (to.take(first)) {
        first = null;
        last = null;
        passed = true;
      }
      return passed;
    }
  }

  /// Takes the messages. Returns false if the successor cannot take the messages yet.
  @FunctionalInterface
  interface Taker {
    boolean take(@Nullable Envelope messages);
  }
}
