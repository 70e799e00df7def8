package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Sends the stored messages of one name until their receivers have handled them, in their order.
///
/// An outbox outlives its actor while messages are on their way. The next actor of the name in this
/// system takes the outbox over, so these messages are not sent twice. If a message fails while no
/// actor holds the outbox, the outbox gives up and starts the actor, on whichever node it lives.
///
/// *Threading*: any thread. No thread sends, or calls [Commits], while it holds the lock.
final class Outbox {
  /// The shortest time before an actor is started again for its messages. An actor that ends at
  /// once would otherwise be started without a pause.
  private static final Duration BEFORE_START = Duration.ofSeconds(1);

  private final DurableSystem system;
  private final ActorId id;

  // All fields below are guarded by the lock of this object.

  private final Map<ActorId, Channel> channels = new HashMap<>();

  /// The numbers of the handled messages whose deletion is not stored yet.
  private final Set<Long> confirmed = new HashSet<>();

  /// The last actor of the name, while it lives.
  private @Nullable Commits holder;

  /// Stores the answers of the receivers; null while the holder loads its state.
  private @Nullable Commits commits;

  /// How many messages are stored, and are about to join their channels.
  private int expected;

  /// How many threads are sending.
  private volatile int senders;

  Outbox(DurableSystem system, ActorId id) {
    this.system = system;
    this.id = id;
  }

  // --- the actors of the name

  /// Called before an actor loads its state. Messages that the former actor stores from now on are
  /// either refused, or loaded by the new actor.
  synchronized void claim(Commits next) {
    holder = next;
    commits = null;
    expected = 0;
  }

  /// Called when the holder has loaded its data. Afterwards, the channels have exactly the loaded
  /// messages.
  void begin(Commits next, List<StoredMessage> messages, List<StoredFailure> failures) {
    Map<Long, StoredFailure> failed = new HashMap<>();
    failures.stream()
        .filter(each -> each.reminder().isEmpty())
        .forEach(each -> failed.put(each.number(), each));
    Map<Long, StoredMessage> missing = new LinkedHashMap<>();
    messages.forEach(each -> missing.put(each.number(), each));
    Step aside = new Step();
    List<Channel> all;
    synchronized (this) {
      if (holder != next) {
        return;
      }
      commits = next;
      confirmed.retainAll(missing.keySet());
      for (long number : confirmed) {
        missing.remove(number);
        delete(number, aside);
      }
      for (Channel channel : channels.values()) {
        for (OutboxEntry entry : channel.entries()) {
          if (entry instanceof OutboxEntry.Stored known) {
            known.isParking = false;
            if (missing.remove(known.stored.number()) == null) {
              boolean _ = channel.remove(known);
            } else {
              failed.remove(known.stored.number());
            }
          }
        }
      }
      for (StoredMessage message : missing.values()) {
        var entry = new OutboxEntry.Stored(message, next.actor.courier(message.target()), null);
        entry.failure = failed.remove(message.number());
        Channel channel = channelTo(entry.to);
        if (entry.failure != null && channel.isEmpty()) {
          Duration rest = Duration.between(system.host.time().now(), entry.failure.time());
          pause(channel, rest);
        }
        channel.add(entry);
      }
      failed.values().forEach(aside::end); // their messages are gone
      all = List.copyOf(channels.values());
    }
    if (aside.hasChange()) {
      next.addAside(aside);
    }
    all.forEach(this::sendSoon);
  }

  /// Called when an actor has ended.
  void release(Commits former) {
    synchronized (this) {
      if (holder == former) {
        holder = null;
      }
    }
    system.forgetIfUnused(id, this);
  }

  /// Whether the system may forget this outbox.
  synchronized boolean isUnused() {
    return holder == null && (commits == null || (channels.isEmpty() && expected == 0));
  }

  /// Whether the store has messages that are not confirmed.
  synchronized boolean hasStored() {
    return expected > 0 || !channels.isEmpty() || commits == null;
  }

  boolean isSending() {
    return senders > 0;
  }

  // --- new entries

  /// Called when messages are stored, before each of them is [added][#add].
  void expect(Commits from, int messages) {
    if (messages > 0) {
      synchronized (this) {
        expected += commits == from ? messages : 0;
      }
    }
  }

  /// Sends a message that is stored now. May block.
  void add(Commits from, OutboxEntry.Stored entry) {
    Channel channel;
    synchronized (this) {
      if (commits != from) {
        return;
      }
      expected--;
      channel = channelTo(entry.to);
      channel.add(entry);
    }
    if (beginSending(channel)) {
      send(channel);
    }
  }

  /// Lets an unstored output wait behind the stored messages to its receiver.
  ///
  /// @return false if there are no such messages; the caller then releases the output
  boolean addBehind(ActorId to, Output output) {
    Channel channel;
    synchronized (this) {
      channel = channels.get(to);
      if (channel == null) {
        return false;
      }
      channel.add(new OutboxEntry.Unstored(to, output));
    }
    sendSoon(channel);
    return true;
  }

  private Channel channelTo(ActorId to) {
    return channels.computeIfAbsent(to, Channel::new);
  }

  // --- sending

  private void sendSoon(Channel channel) {
    if (beginSending(channel)) {
      system.host.inBackground("talma-outbox", () -> send(channel));
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized boolean beginSending(Channel channel) {
    if (channel.isSending || channel.isEmpty()) {
      return false;
    }
    channel.isSending = true;
    senders++;
    return true;
  }

  private void send(Channel channel) {
    for (Channel.Action action = next(channel); action != null; action = next(channel)) {
      switch (action) {
        case Channel.Action.Release(Output output) -> output.release();
        case Channel.Action.Send send -> send(channel, send);
        case Channel.Action.Probe(OutboxEntry.Unstored entry, OutboxEntry.Stored before) ->
            before.courier.probe(
                new MessageId(id, before.stored.number()),
                answer -> probed(channel, entry, answer));
      }
    }
    system.forgetIfUnused(id, this);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized Channel.@Nullable Action next(Channel channel) {
    Channel.Action action = channel.next();
    if (action == null) {
      channel.isSending = false;
      senders--;
      dropIfEmpty(channel);
    }
    return action;
  }

  private void dropIfEmpty(Channel channel) {
    if (channel.isEmpty() && !channel.isSending) {
      channels.remove(channel.to, channel);
    }
  }

  private void send(Channel channel, Channel.Action.Send action) {
    OutboxEntry.Stored entry = action.entry();
    Object message = entry.message;
    if (message == null) {
      ActorType<?> type = system.host.type(entry.to.type());
      if (type == null) {
        awaitType(channel, entry);
        return;
      }
      if (action.retries() == 0 && system.mayBeForgotten(entry.stored)) {
        String error = "It is so old that its receiver may have handled it, and does not remember";
        failed(channel, entry, new Fate.Parked(StoredFailure.Status.PARKED, 0), error);
        return;
      }
      try {
        message = system.writer.translator(type).join().readMessage(entry.stored.message());
      } catch (CompletionException noTranslator) {
        answered(channel, entry, new AskFailure.NotSent(entry.to, Failures.text(noTranslator)));
        return;
      } catch (RuntimeException unreadable) {
        answered(channel, entry, new AskFailure.Failed(unreadable));
        return;
      }
    }
    var header =
        new Courier.Header(
            new MessageId(id, entry.stored.number()),
            action.after(),
            action.repeated(),
            action.retries());
    entry.courier.send(
        header,
        message,
        MessageNumbers.isCast(entry.stored.number()),
        answer -> answered(channel, entry, answer));
  }

  private void awaitType(Channel channel, OutboxEntry.Stored entry) {
    Object pause = new Object();
    synchronized (this) {
      if (channel.contains(entry)) {
        boolean _ = channel.takeBack(entry);
      }
      channel.pause = pause;
    }
    system.log.typeUnknown(id, entry.to);
    system.host.whenKnown(entry.to.type(), () -> resume(channel, pause));
  }

  // --- answers

  private void probed(Channel channel, OutboxEntry.Unstored entry, Object answer) {
    synchronized (this) {
      entry.isProbing = false;
      entry.isCleared = answer instanceof Done;
      if (!entry.isCleared && channel.contains(entry) && channel.takeBack(entry)) {
        pause(channel, Fate.pauseAfter(++channel.interruptions));
      }
    }
    sendSoon(channel);
  }

  private void answered(Channel channel, OutboxEntry.Stored entry, Object answer) {
    switch (answer) {
      case Done _ -> confirm(channel, entry);
      case AskFailure.Failed(Throwable cause) ->
          failed(channel, entry, Fate.Cause.PROGRAM, Failures.text(cause));
      case AskFailure.HandledBefore(Object error) ->
          failed(channel, entry, Fate.Cause.PARTLY_DONE, error.toString());
      default -> interrupted(channel, entry);
    }
  }

  private void confirm(Channel channel, OutboxEntry.Stored entry) {
    Step aside = new Step();
    Commits to;
    boolean hasWaiting;
    synchronized (this) {
      if (!channel.remove(entry)) {
        return;
      }
      channel.interruptions = 0;
      dropIfEmpty(channel);
      hasWaiting = channel.hasWaiting();
      confirmed.add(entry.stored.number());
      delete(entry.stored.number(), aside);
      if (entry.failure != null) {
        aside.end(entry.failure);
      }
      to = commits;
    }
    if (to != null && entry.message == null) { // a loaded message: no step may follow
      to.addAside(aside);
    } else if (to != null) {
      to.addConfirmation(aside);
    }
    if (hasWaiting) {
      sendSoon(channel);
    } else {
      system.forgetIfUnused(id, this);
    }
  }

  private void delete(long number, Step aside) {
    aside.confirmed.add(number);
    aside.outputs.add(() -> deleted(number));
  }

  private synchronized void deleted(long number) {
    confirmed.remove(number);
  }

  /// The messages behind a failed message come back, too. They wait for it without a pause of their
  /// own.
  private void interrupted(Channel channel, OutboxEntry.Stored entry) {
    synchronized (this) {
      if (channel.contains(entry) && channel.takeBack(entry) && channel.pause == null) {
        pause(channel, Fate.pauseAfter(channel.interruptions++));
      }
    }
    sendSoon(channel);
  }

  private synchronized Fate fate(Fate.Cause cause, OutboxEntry.Stored entry) {
    int attempts = entry.failure == null ? 0 : entry.failure.attempts();
    return DurableSystem.fate(cause, attempts, 0, system.host.type(entry.to.type()));
  }

  private void failed(Channel channel, OutboxEntry.Stored entry, Fate.Cause cause, String error) {
    failed(channel, entry, fate(cause, entry), error);
  }

  private void failed(Channel channel, OutboxEntry.Stored entry, Fate fate, String error) {
    Step aside = new Step();
    Commits to;
    synchronized (this) {
      if (!channel.contains(entry)) {
        return;
      }
      boolean _ = channel.takeBack(entry);
      StoredFailure before = entry.failure == null ? Failures.of(id, entry.stored) : entry.failure;
      StoredFailure after = Failures.after(before, fate, system.host.time().now(), error);
      aside.put(after);
      if (fate instanceof Fate.Again again) {
        entry.failure = after;
        pause(channel, again.pause());
      } else {
        entry.isParking = true; // later messages go on only when this message has left the store
        aside.confirmed.add(entry.stored.number());
        aside.outputs.add(new Parking(channel, entry, after));
      }
      to = commits;
    }
    if (to != null) {
      to.addAside(aside);
    }
    sendSoon(channel);
  }

  /// Takes a message out of its channel when the store has parked it.
  private final class Parking implements Output {
    private final Channel channel;
    private final OutboxEntry.Stored entry;
    private final StoredFailure parked;

    Parking(Channel channel, OutboxEntry.Stored entry, StoredFailure parked) {
      this.channel = channel;
      this.entry = entry;
      this.parked = parked;
    }

    @Override
    public void release() {
      system.reportParked(parked);
      Commits to;
      synchronized (Outbox.this) {
        boolean _ = channel.remove(entry);
        dropIfEmpty(channel);
        to = commits;
      }
      if (to != null && !hasStored()) {
        Step wakeUpTime = new Step();
        wakeUpTime.isForced = true;
        to.addAside(wakeUpTime);
      }
      sendSoon(channel);
      system.forgetIfUnused(id, Outbox.this);
    }

    @Override
    public void discard(AskFailure failure) {
      synchronized (Outbox.this) {
        entry.isParking = false;
        pause(channel, BEFORE_START);
      }
    }
  }

  // --- pauses

  /// Called with the lock.
  private void pause(Channel channel, Duration length) {
    Duration real = holder == null && length.compareTo(BEFORE_START) < 0 ? BEFORE_START : length;
    if (real.isPositive()) {
      Object pause = new Object();
      channel.pause = pause;
      Cancellable _ = system.host.time().schedule(real, () -> resume(channel, pause));
    }
  }

  private void resume(Channel channel, Object pause) {
    List<Output> unstored = new ArrayList<>();
    boolean givesUp;
    synchronized (this) {
      if (channel.pause != pause) {
        return;
      }
      channel.pause = null;
      givesUp = (holder == null || system.host.isClosing()) && !channel.isEmpty();
      if (givesUp) {
        commits = null;
        for (Channel each : channels.values()) {
          for (OutboxEntry entry : each.entries()) {
            if (each.remove(entry) && entry instanceof OutboxEntry.Unstored waiting) {
              unstored.add(waiting.output);
            }
          }
        }
        channels.clear();
      }
    }
    if (!givesUp) {
      sendSoon(channel);
      return;
    }
    system.forgetIfUnused(id, this);
    var why = new AskFailure.NotSent(id, "an earlier stored message of its sender has failed");
    system.host.inBackground(
        "talma-outbox",
        () -> {
          unstored.forEach(output -> output.refuse(why));
          system.host.wake(id);
        });
  }
}
