package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.Translator;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Manages the messages between one durable actor and other named actors. Each message that the
/// actor sends stays in the store until its receiver has handled it. The store also remembers which
/// messages the actor has handled, so that the actor does not handle a repeated message again.
///
/// *Threading*: only the actor calls [#admit]. Any thread may confirm messages.
final class Outbox {
  /// How many handled messages this object remembers. For older messages, this object asks the
  /// store.
  private static final int MOST_RECENT = 1_000;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /// The time after which an actor with unconfirmed messages is started again, if its process has
  /// crashed.
  static final Duration SENT_AGAIN = Duration.ofSeconds(10);

  private final ActorRuntime<?> cell;
  private final ActorId id;
  private final StoreWriter writer;
  private final Commits commits;

  /// The ids of the last handled messages, the oldest first. Only the actor uses this set.
  private final SequencedSet<String> recent = new LinkedHashSet<>();

  /// The messages that wait to be sent again, by their receivers. Guarded by the lock of this map.
  private final Map<ActorId, List<Mail>> postponed = new HashMap<>();

  /// For each receiver, the last pause before its messages were sent again.
  private final Map<ActorId, Duration> pauses = new ConcurrentHashMap<>();

  /// The sent messages that are not confirmed yet, by their numbers.
  private final Map<Long, Mail> open = new ConcurrentHashMap<>();

  Outbox(ActorRuntime<?> cell, ActorId id, StoreWriter writer, Commits commits) {
    this.cell = cell;
    this.id = id;
    this.writer = writer;
    this.commits = commits;
  }

  /// {@return the id of a message of this actor}
  MessageId idOf(long number) {
    return new MessageId(id, number);
  }

  // --- receiving

  /// {@return the next message of the mailbox, if the actor may handle it now; otherwise null} The
  /// actor must not handle a message twice, so the store may have to look for the message first.
  @Nullable Envelope admit(Delivered message) {
    String request = message.delivery.id().toString();
    if (recent.contains(request)) {
      Batch reply = new Batch();
      reply.outputs.add(new Output.Reply(message.pending, Done.DONE));
      commits.addAside(reply);
      return null;
    }
    if (message.isNew) {
      return message;
    }
    commits.find(
        request,
        known -> {
          if (known.isPresent()) {
            message.pending.answer(Done.DONE);
          } else {
            cell.deliver(message.foundNew());
          }
        });
    return null;
  }

  /// {@return the next request of the mailbox, if the actor may handle it now; otherwise null}
  @Nullable Envelope admit(RepeatableAsk ask) {
    if (recent.contains(storedId(ask))) {
      Batch lookup = new Batch();
      lookup.outputs.add(new Output.Repeated(ask, this));
      commits.addAside(lookup);
      return null;
    }
    if (ask.isNew) {
      return ask;
    }
    find(ask);
    return null;
  }

  /// Looks for the stored reply to a request. If there is none, the actor handles the request.
  void find(RepeatableAsk ask) {
    commits.find(
        storedId(ask),
        known -> {
          if (known.isEmpty()) {
            cell.deliver(ask.foundNew());
          } else {
            answerAgain(ask, known.get().reply());
          }
        });
  }

  private void answerAgain(RepeatableAsk ask, String reply) {
    if (reply.isEmpty()) {
      ask.pending.release(new AskFailure.HandledBefore(cell));
      return;
    }
    try {
      ask.pending.answer(commits.translator().readReply(ask.repeatable.request(), reply));
    } catch (RuntimeException unreadable) {
      String text =
          "%s has handled a request with the id \"%s\" before, and the stored reply is no reply to %s. Use another id"
              .formatted(cell, ask.repeatable.id(), ask.messageType());
      ask.pending.release(new AskFailure.Failed(new IllegalArgumentException(text, unreadable)));
    }
  }

  /// {@return the id under which the store keeps the reply to a request} This id differs from the
  /// ids of all messages, which begin with the type of their sender and a colon.
  private static String storedId(RepeatableAsk ask) {
    return "ask/" + ask.repeatable.id();
  }

  /// {@return the entry by which the store remembers a handled message that may arrive again}
  StoredReply handled(Delivered delivered) {
    MessageId message = delivered.delivery.id();
    remember(message.toString());
    return new StoredReply(message.toString(), "", cell.system.time().now(), Optional.of(message));
  }

  /// Called when the actor has handled a request that may arrive again, and has meanwhile changed
  /// its state or its reminders, or has sent a message. The store then keeps the reply, so that the
  /// actor does not handle the request twice.
  void handled(RepeatableAsk ask) {
    remember(storedId(ask));
    ask.pending.storedFor = ask;
  }

  private void remember(String request) {
    recent.add(request);
    if (recent.size() > MOST_RECENT) {
      String _ = recent.removeFirst();
    }
  }

  /// Called when the store has refused a step. The messages of that step may have to be handled
  /// again, so the store is asked about each repeated message from now on.
  void forgetHandled() {
    recent.clear();
  }

  // --- sending

  /// Called if the receiver cannot be reached, or could not handle the message. After a pause, the
  /// message is sent again, together with all later messages to this receiver, in their order.
  void postpone(Mail mail) {
    synchronized (postponed) {
      List<Mail> waiting = postponed.get(mail.to);
      if (waiting != null) {
        waiting.add(mail);
        return;
      }
      postponed.put(mail.to, new ArrayList<>(List.of(mail)));
    }
    Duration pause = pauses.merge(mail.to, FIRST_PAUSE, (last, _) -> longer(last));
    Cancellable _ =
        cell.system
            .time()
            .schedule(pause, () -> commits.inBackground(() -> sendPostponed(mail.to)));
  }

  private static Duration longer(Duration pause) {
    Duration twice = pause.multipliedBy(2);
    return twice.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : twice;
  }

  /// If earlier messages to the same receiver wait to be sent again, adds this message to the
  /// waiting messages. {@return whether the message was added}
  boolean joinPostponed(Mail mail) {
    synchronized (postponed) {
      List<Mail> waiting = postponed.get(mail.to);
      return waiting != null && waiting.add(mail);
    }
  }

  private void sendPostponed(ActorId to) {
    if (!cell.system.root().isAlive()) {
      return;
    }
    List<Mail> waiting;
    synchronized (postponed) {
      waiting = new ArrayList<>(Objects.requireNonNull(postponed.remove(to)));
    }
    waiting.sort(Comparator.comparingLong(Mail::number));
    waiting.forEach(mail -> mail.send(true));
  }

  /// Called when the store has refused a batch: the messages of this batch will not be sent. A
  /// later batch may use the numbers of these messages again, even if another actor owns the state
  /// by then.
  void forget(Batch refused) {
    for (Output output : refused.outputs) {
      if (output instanceof Mail mail && mail.isNumbered()) {
        Mail _ = close(mail.number());
      }
    }
  }

  /// Called when the receiver has handled a message. Any thread may call this.
  void confirm(long number) {
    Mail mail = close(number);
    if (mail != null) {
      Duration _ = pauses.remove(mail.to);
      Batch confirmation = new Batch();
      confirmation.confirmed.add(number);
      commits.addAside(confirmation);
    }
  }

  private void open(Mail mail) {
    open.put(mail.number(), mail);
    writer.mails().put(idOf(mail.number()), mail);
  }

  private @Nullable Mail close(long number) {
    Mail mail = open.remove(number);
    if (mail != null) {
      Mail _ = writer.mails().remove(idOf(number));
    }
    return mail;
  }

  /// Sends all loaded messages that are not confirmed. Each receiver gets its messages in their
  /// order.
  void sendAgain(List<StoredMessage> messages) {
    Instant oldest = cell.system.time().now().minus(writer.retention);
    Map<ActorId, List<StoredMessage>> unsent = new LinkedHashMap<>();
    for (StoredMessage message : messages) {
      if (message.sent().isBefore(oldest)) {
        Log.messageTooOld(id, message);
        continue;
      }
      Mail known = writer.mails().get(idOf(message.number()));
      if (known != null && known.adopt(this)) {
        open.put(message.number(), known);
      } else {
        unsent.computeIfAbsent(message.target(), _ -> new ArrayList<>()).add(message);
      }
    }
    unsent.forEach(this::sendAgain);
  }

  private void sendAgain(ActorId target, List<StoredMessage> messages) {
    if (!cell.system.typedActors().whenKnown(target.type(), () -> sendToKnown(target, messages))) {
      Log.typeUnknown(id, target);
    }
  }

  private void sendToKnown(ActorId target, List<StoredMessage> messages) {
    ActorType<?> receiver = Objects.requireNonNull(cell.system.typedActors().type(target.type()));
    Runnable send =
        () -> commits.inBackground(() -> read(target, messages).forEach(mail -> mail.send(true)));
    if (writer.isTranslated(receiver, send)) {
      send.run();
    }
  }

  private List<Mail> read(ActorId target, List<StoredMessage> messages) {
    Translator reads = writer.translatorOf(target.type());
    if (reads == null) {
      return List.of();
    }
    ActorRef<?> reference = cell.system.typedActors().refer(target);
    List<Mail> mails = new ArrayList<>();
    for (StoredMessage message : messages) {
      Mail mail = new Mail(this, cell, reference, target, reads.readMessage(message.message()));
      mail.wasStored(message);
      open(mail);
      mails.add(mail);
    }
    return mails;
  }

  // --- storing

  /// {@return the replies of a batch as the store keeps them, by their requests}
  Map<String, StoredReply> writeReplies(Batch batch) {
    Map<String, StoredReply> replies = new LinkedHashMap<>();
    for (Output output : batch.outputs) {
      if (output instanceof Output.Reply(PendingAsk pending, Object value)) {
        RepeatableAsk ask = pending.storedFor;
        if (ask != null && !ask.hasStoredReply) { // the first reply counts
          ask.hasStoredReply = true;
          String request = storedId(ask);
          replies.put(
              request, new StoredReply(request, write(ask, value), cell.system.time().now()));
        }
      }
    }
    return replies;
  }

  /// {@return the entries by which the store remembers the messages and requests that were handled
  /// in a batch}
  ///
  /// @param replies the replies of the batch. This method removes the replies to the requests that
  ///   were handled in this batch, so that only the late replies remain in the map
  List<StoredReply> handled(Batch batch, Map<String, StoredReply> replies) {
    List<StoredReply> handled = new ArrayList<>(batch.applied);
    for (RepeatableAsk ask : batch.requests) {
      String request = storedId(ask);
      StoredReply reply = replies.remove(request);
      handled.add(reply == null ? new StoredReply(request, "", cell.system.time().now()) : reply);
    }
    return handled;
  }

  /// {@return a reply as text; empty for a failure, and for a reply that cannot be stored}
  private String write(RepeatableAsk ask, Object value) {
    if (value instanceof AskFailure) {
      return "";
    }
    try {
      return commits.translator().writeReply(ask.repeatable.request(), value);
    } catch (RuntimeException unwritable) {
      Log.replyNotStored(cell, unwritable);
      return "";
    }
  }

  /// Whether the messages of a batch can be written as text. If this is not known yet, the batch is
  /// submitted again as soon as it is known.
  boolean isTranslated(Batch batch) {
    for (Output output : batch.outputs) {
      if (output instanceof Mail mail) {
        ActorType<?> receiver =
            Objects.requireNonNull(cell.system.typedActors().type(mail.to.type()));
        if (!writer.isTranslated(receiver, () -> commits.addAside(new Batch()))) {
          return false;
        }
      }
    }
    return true;
  }

  /// {@return the messages of a batch as the store keeps them} The numbers of the messages are
  /// computed from the number of the change. So each number is used only once.
  List<StoredMessage> store(Batch batch, long change) {
    List<StoredMessage> sent = new ArrayList<>();
    int count = 0;
    for (Output output : batch.outputs) {
      if (output instanceof Mail mail) {
        long number = (change << 20) + count++;
        Optional<String> text = write(mail);
        StoredMessage stored = mail.store(number, cell.system.time().now(), text.orElse(""));
        if (text.isPresent()) {
          sent.add(stored);
          open(mail);
        }
      }
    }
    return sent;
  }

  /// {@return a message as text; empty if a part of it cannot be stored, such as a reference to an
  /// actor without a name} Such a message is sent, but not stored.
  private Optional<String> write(Mail mail) {
    Translator writes = writer.translatorOf(mail.to.type());
    try {
      return writes == null ? Optional.empty() : Optional.of(writes.writeMessage(mail.message));
    } catch (RuntimeException unwritable) {
      return Optional.empty();
    }
  }

  /// {@return the time at which the actor must be started again if the process crashes; empty if
  /// all its messages are confirmed}
  Optional<Instant> wake() {
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(cell.system.time().now().plus(SENT_AGAIN));
  }
}
