package dev.talma.internal.durable.delivery;

import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.admission.RetryGate;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.internal.durable.admission.AdmissionControl;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.io.Committer;
import dev.talma.internal.durable.io.DurabilityLogging;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.durable.io.WakeUpIntervals;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.work.OutputAwaitingCommit;
import dev.talma.internal.work.StoredMessageTransport;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the stored messages of one name until their receivers have handled them, in their order.
///
/// An outbox outlives its actor while messages are on their way. The next actor of the name in this
/// system takes the outbox over, so these messages are not sent twice. If a message fails while no
/// actor holds the outbox, the outbox gives up and starts the actor, on whichever node it lives.
///
/// *Threading*: any thread. No thread sends, or calls [Committer], while it holds the lock.
public final class Outbox {
  /// The shortest time before an actor is started again for its messages. An actor that ends at
  /// once would otherwise be started without a pause.
  private static final Duration BEFORE_START = Duration.ofSeconds(1);

  final StoreWriter writer;
  final SystemHost host;
  private final DurabilityLogging log;
  final FailedWorkHandler failedWork;
  private final AdmissionControl admission;
  private final Runnable forget;
  final ActorId id;

  @GuardedBy("this")
  private final OutboxChannels channels;

  /// The last actor of the name, while it lives.
  @GuardedBy("this")
  private @Nullable Committer holder;

  /// Stores the answers of the receivers; null while the holder loads its state.
  @GuardedBy("this")
  private @Nullable Committer committer;

  /// Makes the transports for messages that are read from the store; null before the first load.
  @GuardedBy("this")
  private @Nullable Function<ActorId, StoredMessageTransport> transports;

  /// How many messages are stored, and are about to join their channels.
  @GuardedBy("this")
  private int expected;

  /// The bytes that the admission control counts for this outbox and its actor.
  @GuardedBy("this")
  private long heldBytes;

  /// How many threads are sending.
  private volatile int senders;

  /// @param forget lets the system forget this outbox, if it is still unused
  Outbox(
      ActorId id,
      StoreWriter writer,
      SystemHost host,
      DurabilityLogging log,
      FailedWorkHandler failedWork,
      AdmissionControl admission,
      OutboxChannels.Budget budget,
      Runnable forget) {
    this.writer = writer;
    this.host = host;
    this.log = log;
    this.failedWork = failedWork;
    this.forget = forget;
    this.admission = admission;
    this.id = id;
    this.channels =
        new OutboxChannels(
            budget,
            (channel, end) -> pause(channel, Duration.between(host.time().now(), end)),
            this::overtakes);
  }

  /// See [WorkflowStartPriority].
  boolean overtakes(StoredMessage message) {
    return message.target().equals(id)
        && WorkflowStartPriority.overtakes(host.type(id.type()), message);
  }

  // --- the actors of the name

  /// Called before an actor loads its state. Messages that the former actor stores from now on are
  /// either refused, or loaded by the new actor.
  synchronized void claim(Committer next) {
    holder = next;
    committer = null;
    expected = 0;
  }

  /// Called when the holder has loaded its data.
  public void begin(Committer next, Function<ActorId, StoredMessageTransport> ofNext) {
    UnitOfWork internal = new UnitOfWork();
    List<OutboxChannel> all;
    synchronized (this) {
      if (holder != next) {
        return;
      }
      committer = next;
      transports = ofNext;
      all = channels.load(next.loaded(), ofNext, internal);
      channels.confirmed().forEach(number -> delete(number, internal));
    }
    if (internal.hasChange()) {
      next.addInternal(internal);
    }
    all.forEach(this::sendSoon);
    readMore();
  }

  /// Called when an actor has ended.
  public void release(Committer former) {
    synchronized (this) {
      if (holder == former) {
        holder = null;
      }
    }
    readMore();
    forgetIfUnused();
  }

  /// Whether the system may forget this outbox.
  synchronized boolean isUnused() {
    return holder == null && (committer == null || (channels.isEmpty() && expected == 0));
  }

  /// Whether the store has messages that are not confirmed.
  public synchronized boolean hasStored() {
    return expected > 0 || !channels.isEmpty() || committer == null;
  }

  /// See [Committer#needsLease()].
  synchronized boolean needsLease() {
    return committer == null || committer.needsLease(); // which takes no lock
  }

  public boolean isSending() {
    return senders > 0;
  }

  // --- new entries

  /// Called when messages are stored, before each of them is [added][#add].
  public void expect(Committer from, int messages) {
    if (messages > 0) {
      synchronized (this) {
        expected += committer == from ? messages : 0;
      }
    }
  }

  /// Sends a message that is stored now. May block.
  void add(Committer from, OutboxEntry.Stored entry) {
    OutboxChannel channel;
    synchronized (this) {
      if (committer != from) {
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
  boolean addBehind(ActorId to, OutputAwaitingCommit output) {
    OutboxChannel channel;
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
  public void readMore() {
    Committer from;
    boolean isHeld;
    synchronized (this) {
      countBytes();
      if (committer == null || !channels.hasUnread()) {
        return;
      }
      from = committer;
      isHeld = holder != null;
    }
    if (host.isClosing()) {
      refuse(dropDeferred());
    } else if (!from.isOver()) {
      read(from);
    } else if (!isHeld) {
      boolean _ = giveUp(() -> isLeftBy(from)); // a search finds the actor
    }
  }

  @GuardedBy("this")
  private void countBytes() {
    long bytes =
        committer == null || channels.isEmpty() ? 0 : 1_000 * channels.weight() + committer.size();
    if (bytes != heldBytes) {
      admission.gate(id.type()).hold(bytes - heldBytes);
      heldBytes = bytes;
    }
  }

  private synchronized List<OutputAwaitingCommit> dropDeferred() {
    return channels.dropDeferred();
  }

  private synchronized List<OutboxChannel> take(
      OutboxChannels.Page page, List<StoredMessage> messages) {
    return channels.read(page, messages, Objects.requireNonNull(transports));
  }

  private synchronized boolean isLeftBy(Committer former) {
    return committer == former && holder == null;
  }

  private synchronized boolean isStranded(OutboxChannel channel) {
    return (holder == null || host.isClosing()) && !channel.isEmpty();
  }

  private void forgetIfUnused() {
    if (isUnused()) {
      forget.run();
    }
  }

  private void read(Committer from) {
    OutboxChannels.Page page;
    synchronized (this) {
      page = committer == from ? channels.nextPage() : null;
    }
    if (page != null) {
      // The thread of the store takes the page, so that no later change of the actor comes first.
      writer.inOrder(
          id,
          store -> store.messages(id, page.receiver(), page.first(), page.last(), page.limit()),
          messages -> {
            take(page, messages).forEach(this::sendSoon);
            readMore();
            forgetIfUnused();
          },
          failure -> notRead(page, failure));
    }
  }

  private void notRead(OutboxChannels.Page page, Throwable failure) {
    if (host.isClosing()) {
      readMore();
      return;
    }
    log.messagesNotRead(id, failure);
    Runnable again =
        () -> {
          synchronized (this) {
            channels.notRead(page);
          }
          readMore();
        };
    Cancellable _ = host.time().schedule(WakeUpIntervals.PERIOD, again);
  }

  // --- sending

  private void sendSoon(OutboxChannel channel) {
    if (beginSending(channel)) {
      host.inBackground("talma-outbox", () -> send(channel));
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized boolean beginSending(OutboxChannel channel) {
    if (channel.isSending || channel.isEmpty()) {
      return false;
    }
    channel.isSending = true;
    senders++;
    if (holder != null) {
      holder.onBusy();
    }
    return true;
  }

  private synchronized boolean needsAdmission(OutboxChannel channel) {
    return channel.needsAdmission();
  }

  private synchronized void admit(OutboxChannel channel) {
    channel.admit();
  }

  private void send(OutboxChannel channel) {
    if (needsAdmission(channel)
        && admission.mayStart(
            channel.to,
            () -> {
              admit(channel);
              sendSoon(channel);
            })) {
      admit(channel);
    }
    for (OutboxChannel.Action action = next(channel); action != null; action = next(channel)) {
      switch (action) {
        case OutboxChannel.Action.Release(OutputAwaitingCommit output) -> output.release();
        case OutboxChannel.Action.Send send -> DeliveryAttempt.send(this, channel, send);
        case OutboxChannel.Action.Probe(OutboxEntry.Unstored entry, OutboxEntry.Stored before) ->
            before.transport.probe(
                new MessageId(id, before.stored.number()),
                answer -> probed(channel, entry, answer));
      }
    }
    readMore();
    forgetIfUnused();
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized OutboxChannel.@Nullable Action next(OutboxChannel channel) {
    OutboxChannel.Action action = channel.next();
    if (action == null) {
      channel.isSending = false;
      senders--;
      channels.dropIfUnused(channel);
    }
    return action;
  }

  /// Only the sender knows how often a message has failed, so its system counts the retry, in the
  /// lanes of the receiver's type. {@return null if the channel pauses}
  synchronized RetryGate.@Nullable Running enterLane(
      OutboxChannel channel, OutboxEntry.Stored entry) {
    if (entry.failure == null || entry.failure.attempts() == 0) {
      return RetryGate.Running.NONE;
    }
    int left =
        FailedWorkHandler.retries(host.type(entry.to.type())).attempts()
            - entry.failure.attempts()
            - 1;
    Object pause = new Object();
    Runnable resume = () -> host.inBackground("talma-outbox", () -> resume(channel, pause));
    // No actor has the empty name, so no receiver takes this ticket for one of its reminders.
    switch (admission.gate(entry.to.type()).retries().enter("", entry.failure.id(), left, resume)) {
      case RetryGate.Running lane -> {
        return lane;
      }
      case RetryGate.Wait(Duration atMost) -> {
        boolean _ = channel.contains(entry) && channel.takeBack(entry);
        channel.pause = pause;
        Cancellable _ = host.time().schedule(atMost, () -> resume(channel, pause));
        return null;
      }
    }
  }

  void awaitType(OutboxChannel channel, OutboxEntry.Stored entry) {
    Object pause = new Object();
    synchronized (this) {
      if (channel.contains(entry)) {
        boolean _ = channel.takeBack(entry);
      }
      channel.pause = pause;
    }
    log.typeUnknown(id, entry.to);
    host.whenKnown(entry.to.type(), () -> resume(channel, pause));
  }

  // --- answers

  private void probed(OutboxChannel channel, OutboxEntry.Unstored entry, Object answer) {
    synchronized (this) {
      entry.isProbing = false;
      entry.isCleared = answer instanceof Done;
      if (!entry.isCleared && channel.contains(entry) && channel.takeBack(entry)) {
        pause(channel, RetryDecision.pauseAfter(++channel.interruptions));
      }
    }
    sendSoon(channel);
  }

  void confirm(OutboxChannel channel, OutboxEntry.Stored entry) {
    UnitOfWork internal = new UnitOfWork();
    Committer to;
    boolean hasWaiting;
    boolean hasSuccessor;
    synchronized (this) {
      if (!channels.confirm(channel, entry)) {
        return;
      }
      channel.interruptions = 0;
      hasWaiting = channel.hasWaiting();
      hasSuccessor = !channel.isEmpty();
      delete(entry.stored.number(), internal);
      if (entry.failure != null) {
        internal.end(entry.failure);
      }
      to = committer;
    }
    if (entry.failure == null) {
      admission.delivered(entry.stored, hasSuccessor);
    }
    if (to != null && entry.message == null) { // a loaded message: no unit may follow
      to.addInternal(internal);
    } else if (to != null) {
      to.addConfirmation(internal);
    }
    readMore();
    if (hasWaiting) {
      sendSoon(channel);
    } else {
      forgetIfUnused();
    }
  }

  private void delete(long number, UnitOfWork internal) {
    internal.confirmed.add(number);
    internal.outputs.add(() -> deleted(number));
  }

  private synchronized void deleted(long number) {
    channels.deleted(number);
  }

  /// The messages behind a failed message come back, too. They wait for it without a pause of their
  /// own.
  void interrupted(OutboxChannel channel, OutboxEntry.Stored entry) {
    synchronized (this) {
      if (channel.contains(entry) && channel.takeBack(entry) && channel.pause == null) {
        pause(channel, RetryDecision.pauseAfter(channel.interruptions++));
      }
    }
    sendSoon(channel);
  }

  private synchronized RetryDecision decide(RetryDecision.Cause cause, OutboxEntry.Stored entry) {
    int attempts = entry.failure == null ? 0 : entry.failure.attempts();
    return FailedWorkHandler.decide(cause, attempts, 0, host.type(entry.to.type()));
  }

  void failed(
      OutboxChannel channel, OutboxEntry.Stored entry, RetryDecision.Cause cause, String error) {
    failed(channel, entry, decide(cause, entry), error);
  }

  void failed(
      OutboxChannel channel, OutboxEntry.Stored entry, RetryDecision decision, String error) {
    UnitOfWork internal = new UnitOfWork();
    Committer to;
    synchronized (this) {
      if (!channel.contains(entry)) {
        return;
      }
      boolean _ = channel.takeBack(entry);
      StoredFailure before =
          entry.failure == null ? StoredFailureFactory.of(id, entry.stored) : entry.failure;
      StoredFailure after = StoredFailureFactory.after(before, decision, host.time().now(), error);
      internal.put(after);
      if (decision instanceof RetryDecision.Again again) {
        entry.failure = after;
        pause(channel, again.pause());
      } else if (committer == null) { // nobody can store the parking now
        pause(channel, BEFORE_START);
      } else {
        entry.isParking = true; // later messages go on only when this message has left the store
        internal.confirmed.add(entry.stored.number());
        internal.outputs.add(new Parking(channel, entry, after));
      }
      to = committer;
    }
    if (to != null) {
      to.addInternal(internal);
    }
    sendSoon(channel);
  }

  /// Takes a message out of its channel when the store has parked it.
  private final class Parking implements OutputAwaitingCommit {
    private final OutboxChannel channel;
    private final OutboxEntry.Stored entry;
    private final StoredFailure parked;

    Parking(OutboxChannel channel, OutboxEntry.Stored entry, StoredFailure parked) {
      this.channel = channel;
      this.entry = entry;
      this.parked = parked;
    }

    @Override
    public void release() {
      failedWork.reportParked(parked);
      Committer to;
      synchronized (Outbox.this) {
        boolean _ = channels.remove(channel, entry);
        to = committer;
      }
      if (to != null && !hasStored()) {
        UnitOfWork wakeUpTime = new UnitOfWork();
        wakeUpTime.isForced = true;
        to.addInternal(wakeUpTime);
      }
      sendSoon(channel);
      readMore();
      forgetIfUnused();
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

  private synchronized void pause(OutboxChannel channel, Duration length) {
    Duration real = holder == null && length.compareTo(BEFORE_START) < 0 ? BEFORE_START : length;
    if (real.isPositive()) {
      Object pause = new Object();
      channel.pause = pause;
      Cancellable _ = host.time().schedule(real, () -> resume(channel, pause));
    }
  }

  private void resume(OutboxChannel channel, Object pause) {
    synchronized (this) {
      if (channel.pause != pause) {
        return;
      }
      channel.pause = null;
    }
    if (giveUp(() -> isStranded(channel))) {
      host.inBackground("talma-outbox", () -> host.wake(id));
    } else {
      sendSoon(channel);
    }
  }

  /// Leaves the messages to the next actor of the name. {@return whether the condition was true}
  ///
  /// @param condition checked with the lock
  private boolean giveUp(BooleanSupplier condition) {
    List<OutputAwaitingCommit> unstored;
    synchronized (this) {
      if (!condition.getAsBoolean()) {
        return false;
      }
      committer = null;
      unstored = channels.clear();
      countBytes();
    }
    forgetIfUnused();
    refuse(unstored);
    return true;
  }

  private void refuse(List<OutputAwaitingCommit> unstored) {
    if (!unstored.isEmpty()) {
      var why = new AskFailure.NotSent(id, "an earlier stored message of its sender is stuck");
      host.inBackground("talma-outbox", () -> unstored.forEach(each -> each.refuse(why)));
    }
  }
}
