package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.internal.durable.commit.Step;
import dev.talma.internal.work.Courier;
import dev.talma.internal.work.Output;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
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

  private final Channels channels;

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
    this.channels =
        new Channels(
            system.budget,
            (channel, end) -> pause(channel, Duration.between(system.host.time().now(), end)));
  }

  // --- the actors of the name

  /// Called before an actor loads its state. Messages that the former actor stores from now on are
  /// either refused, or loaded by the new actor.
  synchronized void claim(Commits next) {
    holder = next;
    commits = null;
    expected = 0;
  }

  /// Called when the holder has loaded its data.
  void begin(Commits next, StoreWriter.Data data) {
    Step aside = new Step();
    List<Channel> all;
    synchronized (this) {
      if (holder != next) {
        return;
      }
      commits = next;
      all = channels.load(data, next.actor::courier, aside);
      channels.confirmed().forEach(number -> delete(number, aside));
    }
    if (aside.hasChange()) {
      next.addAside(aside);
    }
    all.forEach(this::sendSoon);
    readMore();
  }

  /// Called when an actor has ended.
  void release(Commits former) {
    synchronized (this) {
      if (holder == former) {
        holder = null;
      }
    }
    readMore();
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

  /// See [Commits#needsLease()].
  synchronized boolean needsLease() {
    return commits == null || commits.needsLease(); // which takes no lock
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
      channel = channels.add(entry);
    }
    if (channel == null) {
      readMore();
    } else if (beginSending(channel)) {
      send(channel);
    }
  }

  /// Lets an unstored output wait behind the stored messages to its receiver.
  ///
  /// @return false if there are no such messages; the caller then releases the output
  boolean addBehind(ActorId to, Output output) {
    Channel channel;
    synchronized (this) {
      channel = channels.addBehind(to, output);
    }
    if (channel == null) {
      return false;
    }
    sendSoon(channel);
    readMore();
    return true;
  }

  // --- pages

  /// Reads the next page of messages, if there is room for it.
  void readMore() {
    Commits from;
    boolean isHeld;
    synchronized (this) {
      if (commits == null || !channels.hasUnread()) {
        return;
      }
      from = commits;
      isHeld = holder != null;
    }
    if (system.host.isClosing()) {
      refuse(locked(channels::dropDeferred));
    } else if (!from.isOver()) {
      read(from);
    } else if (!isHeld) {
      boolean _ = giveUp(() -> commits == from && holder == null); // a search finds the actor
    }
  }

  private synchronized <T> T locked(Supplier<T> code) {
    return code.get();
  }

  private void read(Commits from) {
    Channels.Page page;
    synchronized (this) {
      page = commits == from ? channels.nextPage() : null;
    }
    if (page != null) {
      // The thread of the store takes the page, so that no later change of the actor comes first.
      system.writer.inOrder(
          id,
          store -> store.messages(id, page.receiver(), page.first(), page.last(), page.limit()),
          messages -> {
            locked(() -> channels.read(page, messages, from.actor::courier))
                .forEach(this::sendSoon);
            readMore();
            system.forgetIfUnused(id, this);
          },
          failure -> notRead(page, failure));
    }
  }

  private void notRead(Channels.Page page, Throwable failure) {
    if (system.host.isClosing()) {
      readMore();
      return;
    }
    system.log.messagesNotRead(id, failure);
    Runnable again =
        () -> {
          synchronized (this) {
            channels.notRead(page);
          }
          readMore();
        };
    Cancellable _ = system.host.time().schedule(DueActors.PERIOD, again);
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
    readMore();
    system.forgetIfUnused(id, this);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized Channel.@Nullable Action next(Channel channel) {
    Channel.Action action = channel.next();
    if (action == null) {
      channel.isSending = false;
      senders--;
      channels.dropIfUnused(channel);
    }
    return action;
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
          failed(channel, entry, Fate.Cause.PROGRAM, Failures.withTrace(cause));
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
      if (!channels.confirm(channel, entry)) {
        return;
      }
      channel.interruptions = 0;
      hasWaiting = channel.hasWaiting();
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
    readMore();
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
    channels.deleted(number);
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
      } else if (commits == null) { // nobody can store the parking now
        pause(channel, BEFORE_START);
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
        boolean _ = channels.remove(channel, entry);
        to = commits;
      }
      if (to != null && !hasStored()) {
        Step wakeUpTime = new Step();
        wakeUpTime.isForced = true;
        to.addAside(wakeUpTime);
      }
      sendSoon(channel);
      readMore();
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
    synchronized (this) {
      if (channel.pause != pause) {
        return;
      }
      channel.pause = null;
    }
    if (giveUp(() -> (holder == null || system.host.isClosing()) && !channel.isEmpty())) {
      system.host.inBackground("talma-outbox", () -> system.host.wake(id));
    } else {
      sendSoon(channel);
    }
  }

  /// Leaves the messages to the next actor of the name. {@return whether the condition was true}
  ///
  /// @param condition checked with the lock
  private boolean giveUp(BooleanSupplier condition) {
    List<Output> unstored;
    synchronized (this) {
      if (!condition.getAsBoolean()) {
        return false;
      }
      commits = null;
      unstored = channels.clear();
    }
    system.forgetIfUnused(id, this);
    refuse(unstored);
    return true;
  }

  private void refuse(List<Output> unstored) {
    if (!unstored.isEmpty()) {
      var why = new AskFailure.NotSent(id, "an earlier stored message of its sender is stuck");
      system.host.inBackground("talma-outbox", () -> unstored.forEach(each -> each.refuse(why)));
    }
  }
}
