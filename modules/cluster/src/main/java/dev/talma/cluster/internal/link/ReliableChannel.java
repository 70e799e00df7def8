package dev.talma.cluster.internal.link;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ChannelResumeState;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import dev.talma.plumbing.ChangeSignal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends frames to another node, and resends the unacknowledged frames after a reconnect.
///
/// *Invariant*: until the channel is closed, each frame arrives once and in order, even if the
/// session with the other node ends and another session follows.
///
/// While a session is open and accepts frames, a frame goes directly to the session. Otherwise, the
/// frame waits in the queue of the channel, or [#offer] rejects it. When a session ends, the frames
/// that the other node has not acknowledged return to the head of the queue. At the beginning of
/// the next session, the other node says how many frames it has received; the channel sends the
/// remaining frames again. So frames need no sequence numbers: both nodes count them.
///
/// *Threading*: every thread may call every method, except [#onFrameReceived()] and
/// [#resumeState()]: only the threads of the network may call these two. No method blocks, unless
/// its comment says so.
public final class ReliableChannel {
  /// The number of queued frames at which back-pressure begins: senders that may block have to
  /// wait.
  private static final int BACK_PRESSURE_FRAMES = 10_000;

  /// The number of queued bytes at which back-pressure begins, unless the limit of the queue is
  /// lower.
  private static final long BACK_PRESSURE_BYTES = 16L << 20;

  private final NodeId peer;
  private final long id;
  private final Room limits;
  private final Deque<Session.Frame> waiting = new ArrayDeque<>();
  private long bytes;

  /// How many frames at the head of the queue come from an earlier session. The other node may
  /// already have received these frames.
  private int returned;

  /// How many frames the other node has received for certain. Updated only when a session opens or
  /// ends; in between, the session counts the acknowledgements.
  private long acknowledged;

  private @Nullable Session session;
  private long disconnectedAt = System.nanoTime();
  private boolean closed;
  private volatile int version;

  /// The session for the fast path, which does not take the lock of this channel. It was open at
  /// the last check. Null if there is no such session.
  ///
  /// *Invariant*: this field is null while frames wait in the queue, so that no later frame
  /// overtakes them.
  private volatile @Nullable Session direct;

  /// Whether frames wait in the queue. Lets [#isLong()] return without the lock.
  private volatile boolean hasQueuedFrames;

  /// Wakes the senders that wait for a shorter queue.
  private final ChangeSignal shortened = new ChangeSignal();

  /// Under back-pressure, this fair lock lets only one sender at a time create its frame.
  private final ReentrantLock senderLock = new ReentrantLock(true);

  // The number of the other node's channel (0 before the first session), and how many of its frames
  // have arrived.
  private long peerId;
  private long receivedFromPeer;

  /// @param id the number of this channel; a later channel to the same node has another number
  /// @param limits how many frames and bytes may wait in the queue while there is no session
  public ReliableChannel(NodeId peer, long id, Room limits) {
    this.peer = peer;
    this.id = id;
    this.limits = limits;
  }

  public NodeId peer() {
    return peer;
  }

  /// {@return the [version of the protocol][Session#version()]; 0 before the first session}
  public int version() {
    return version;
  }

  // --- the sessions

  /// {@return what the other node has to know to resume sending in the next session}
  public ChannelResumeState resumeState() {
    return new ChannelResumeState(id, peerId, receivedFromPeer);
  }

  /// Counts a frame that has arrived from the other node, so that the other node does not resend it
  /// in the next session.
  public void onFrameReceived() {
    receivedFromPeer++;
  }

  /// Returns whether the other node has forgotten this node since the last session, so that a new
  /// channel is necessary.
  public boolean isForgotten(ChannelResumeState peerState) {
    return peerId != 0 && peerId != peerState.id();
  }

  /// Whether a new session continues where the last session has ended.
  public enum ResumeResult {
    RESUMED,
    /// The session is out of date: the two nodes have used a newer session already, or this channel
    /// is closed.
    IS_LATE,
    /// The other node says that it has received more frames than this channel has sent.
    DIFFERS
  }

  /// Resumes sending on a new session. Drops the queued frames that the other node has already
  /// received, and sends the others. {@return whether this channel uses the session; if not,
  /// nothing has changed}
  public synchronized ResumeResult onSessionOpened(Session next) {
    long more = next.peerResumeState().receivedFrom(id) - acknowledged;
    if (closed || more < 0) {
      return ResumeResult.IS_LATE;
    }
    if (more > returned) {
      return ResumeResult.DIFFERS;
    }
    for (long i = 0; i < more; i++) {
      remove();
    }
    acknowledged += more;
    peerId = next.peerResumeState().id();
    session = next;
    version = next.version();
    drain();
    return ResumeResult.RESUMED;
  }

  /// Puts the unacknowledged frames of an ended session back at the head of the queue. If this
  /// channel is closed, or has not used that session, the frames are lost instead.
  ///
  /// @param frames the frames that the other node has not acknowledged, in order
  /// @return the frames that are lost; empty if the frames can be sent in the next session
  public synchronized Lost onSessionEnded(Session ended, List<Session.Frame> frames) {
    if (ended != session) {
      return new Lost(frames, frames.size());
    }
    acknowledged += ended.confirmed();
    for (Session.Frame frame : frames.reversed()) {
      waiting.addFirst(frame);
      bytes += frame.countedBytes();
    }
    returned += frames.size();
    hasQueuedFrames = !waiting.isEmpty();
    session = null;
    direct = null;
    disconnectedAt = System.nanoTime();
    shortened.signalAll();
    return closed ? takeAll() : new Lost(List.of(), 0);
  }

  /// Sends as many queued frames as the session accepts now, and wakes the senders that wait for a
  /// shorter queue.
  public synchronized void resumeSending() {
    drain();
    shortened.signalAll();
  }

  /// Closes the channel and its session. All later frames are rejected.
  ///
  /// @param why the reason for the other node
  /// @return the frames that are lost; empty if [#onSessionEnded] returns them later
  public Lost close(String why) {
    Session last;
    Lost lost = new Lost(List.of(), 0);
    synchronized (this) {
      closed = true;
      direct = null;
      last = session;
      if (last == null) {
        lost = takeAll();
      }
      shortened.signalAll();
    }
    if (last != null) {
      last.close(why);
    }
    return lost;
  }

  /// Returns whether the channel is closed.
  public synchronized boolean isClosed() {
    return closed;
  }

  /// Frames that will not be sent any more.
  ///
  /// @param frames the frames in the order of sending
  /// @param uncertain how many frames, counted from the first one, the other node may have received
  ///   nevertheless
  public record Lost(List<Session.Frame> frames, int uncertain) {
    /// Tells each frame that it is lost. This method calls code of the program.
    public void report() {
      for (int i = 0; i < frames.size(); i++) {
        try {
          if (i < uncertain) {
            frames.get(i).uncertain();
          } else {
            frames.get(i).lost();
          }
        } catch (RuntimeException | Error e) { // the other frames must be reported nevertheless
          NodeLog.notDone("report of a lost message", e);
        }
      }
    }
  }

  /// Removes frames that were never given to a session. So the other node has certainly not
  /// received them. {@return the removed frames, in order}
  ///
  /// @param selected selects the frames; it must not block
  public synchronized List<Session.Frame> withdraw(Predicate<Session.Frame> selected) {
    List<Session.Frame> withdrawn = new ArrayList<>();
    for (int i = 0, count = waiting.size(); i < count; i++) {
      Session.Frame frame = waiting.remove();
      if (i >= returned && selected.test(frame)) {
        withdrawn.add(frame);
        bytes -= frame.countedBytes();
      } else {
        waiting.add(frame);
      }
    }
    if (!withdrawn.isEmpty()) {
      hasQueuedFrames = !waiting.isEmpty();
      resumeSending();
    }
    return withdrawn;
  }

  private Lost takeAll() {
    Lost lost = new Lost(new ArrayList<>(waiting), returned);
    waiting.clear();
    bytes = 0;
    returned = 0;
    hasQueuedFrames = false;
    return lost;
  }

  /// Gives frames of the queue to the session, until the session rejects one.
  private void drain() {
    Session now = session;
    if (now == null || closed) {
      return;
    }
    boolean before = isHalfLong();
    for (Session.Frame next = waiting.peek(); next != null; next = waiting.peek()) {
      if (now.offer(TrafficClass.MESSAGES, next) != Offer.ACCEPTED) {
        break;
      }
      remove();
    }
    if (waiting.isEmpty()) {
      hasQueuedFrames = false;
      direct = now;
    }
    if (waiting.isEmpty() || (before && !isHalfLong())) {
      shortened.signalAll();
    }
  }

  private void remove() {
    bytes -= waiting.remove().countedBytes();
    returned = Math.max(0, returned - 1);
  }

  private void add(Session.Frame frame) {
    hasQueuedFrames = true;
    direct = null;
    waiting.add(frame);
    bytes += frame.countedBytes();
  }

  // --- frames that may be rejected

  /// Offers a frame. {@return `FULL` if the limit of the session or of the queue is reached, or if
  /// frames are queued while a session is open; `CLOSED` if this channel is closed}
  public Offer offer(Session.Frame frame) {
    Session open = direct;
    Offer offer = open == null ? Offer.CLOSED : open.offer(TrafficClass.MESSAGES, frame);
    return offer == Offer.CLOSED ? offerSlowly(frame) : offer;
  }

  private synchronized Offer offerSlowly(Session.Frame frame) {
    Session open = direct;
    Offer offer = open == null ? Offer.CLOSED : open.offer(TrafficClass.MESSAGES, frame);
    if (offer != Offer.CLOSED) {
      return offer;
    }
    if (closed) {
      return Offer.CLOSED;
    }
    if (!queueHasRoom(1, frame.countedBytes())) {
      return Offer.FULL;
    }
    add(frame);
    return Offer.ACCEPTED;
  }

  /// Returns false if [#offer] would return `FULL` for one of so many frames with this total length.
  boolean hasRoom(int frames, long length) {
    Session open = direct;
    if (open != null && open.isOpen()) {
      return open.hasRoom(frames, length);
    }
    return queueHasRoom(frames, length);
  }

  /// While a session is open, the queue takes only the frames that must not be rejected.
  private synchronized boolean queueHasRoom(int frames, long length) {
    return closed
        || ((session == null || !session.isOpen())
            && limits.fits(waiting.size(), bytes, frames, length));
  }

  long maxBytes() {
    return limits.bytes();
  }

  // --- frames that must not be rejected

  /// Sends a frame now or as soon as a session accepts it; the limit of the queue does not apply.
  /// If the channel is closed, the frame is lost.
  public void send(Session.Frame frame) {
    Session open = direct;
    if ((open == null || open.offer(TrafficClass.MESSAGES, frame) != Offer.ACCEPTED)
        && !enqueue(frame)) {
      frame.lost();
    }
  }

  private synchronized boolean enqueue(Session.Frame frame) {
    if (!closed) {
      add(frame);
      drain();
    }
    return !closed;
  }

  /// As [#send(Session.Frame)], but with back-pressure: if the queue [is long][#isLong()], this
  /// method first blocks until the queue is shorter. Only one thread at a time creates its frame
  /// after the wait. If it has waited `nanos` nanoseconds in its turn, or is interrupted, this
  /// method sends the frame in any case. So the queue grows by at most one frame in that time.
  ///
  /// @param frame creates the frame
  public void send(Supplier<? extends Session.Frame> frame, long nanos) {
    if (!isLong()) {
      send(frame.get());
      return;
    }
    boolean isLocked = false;
    try {
      senderLock.lockInterruptibly();
      isLocked = true;
      boolean _ = awaitShorter(nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try {
      send(frame.get());
    } finally {
      if (isLocked) {
        senderLock.unlock();
      }
    }
  }

  /// Blocks until the queue is no longer [long][#isLong()], at most for `nanos` nanoseconds. An
  /// interrupt does not end the wait, because a killed actor still has to tell its linked actors
  /// about its end. {@return whether the queue is shorter now}
  public boolean awaitShorter(long nanos) {
    long end = System.nanoTime() + nanos;
    boolean interrupted = false;
    for (long left = nanos; isLong() && left > 0; left = end - System.nanoTime()) {
      try {
        boolean _ = shortened.await(() -> !isLong(), left);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return !isLong();
  }

  /// Returns whether back-pressure applies: the queue is so long that senders that may block should
  /// wait.
  public boolean isLong() {
    if (!hasQueuedFrames) {
      return false;
    }
    synchronized (this) {
      return !closed && (waiting.size() >= BACK_PRESSURE_FRAMES || bytes >= backPressureBytes());
    }
  }

  private boolean isHalfLong() {
    return waiting.size() >= BACK_PRESSURE_FRAMES / 2 || bytes >= backPressureBytes() / 2;
  }

  private long backPressureBytes() {
    return Math.min(BACK_PRESSURE_BYTES, limits.bytes());
  }

  /// Returns whether the other node has handled each frame of this channel.
  public synchronized boolean isAllHandled() {
    return waiting.isEmpty() && (session == null || session.isAllConfirmed());
  }

  /// Returns whether no frame waits here. If there is no session, frames count only for the given
  /// time after the end of the last session.
  public synchronized boolean isClear(long nanos) {
    return waiting.isEmpty() || (session == null && System.nanoTime() - disconnectedAt > nanos);
  }
}
