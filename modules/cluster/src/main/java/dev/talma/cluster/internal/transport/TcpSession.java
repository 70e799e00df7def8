package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A session over one TCP connection.
///
/// Frames can be offered from the beginning. A frame that was offered early is sent after [#start],
/// which is called at the end of the handshake. Every thread may end the session. The end is
/// reported only when the connection is closed, because frames may still arrive before that.
final class TcpSession implements Session, FrameSink {
  private static final long FAREWELL_MILLIS = 500;

  /// How many handled frames, and how many handled bytes, may wait for their confirmation.
  private static final int CONFIRMED_FRAMES = 256;

  private static final long CONFIRMED_BYTES = 256 << 10;

  /// How long a handled frame may wait for its confirmation.
  private static final long CONFIRMED_MILLIS = 10;

  /// At most a quarter of the peer's room may be taken up by handled frames without a confirmation.
  private static final int PART = 4;

  private final Channel channel;
  private final EventLoop loop;
  private final FrameReader reader;
  private final Hello peer;
  private final SessionContext scope;
  private final boolean relayed;
  private final SendQueue control;
  private final SendQueue messages;
  private final FrameWriter writer;
  private final AtomicBoolean open = new AtomicBoolean(true);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /// Whether the event loop will look for frames soon.
  private final AtomicBoolean woken = new AtomicBoolean();

  private volatile String why = "";
  private volatile boolean probed;
  private volatile @Nullable Heartbeat heartbeat;

  /// A long frame that arrives in pieces.
  private @Nullable ByteBuf longFrame;

  private ChannelResumeState resumeState = ChannelResumeState.NONE;
  private ChannelResumeState peerResumeState = ChannelResumeState.NONE;
  private byte[] handshakeData = {};

  // The confirmation of handled frames.
  private int frameLimit = CONFIRMED_FRAMES;
  private long byteLimit = CONFIRMED_BYTES;
  private final AtomicInteger handled = new AtomicInteger();
  private final AtomicBoolean confirmsSoon = new AtomicBoolean();
  private long handledBytes;

  /// @param relayed whether another node forwards the connection
  TcpSession(
      Channel channel, FrameReader reader, Hello peer, boolean relayed, SessionContext scope) {
    this.channel = channel;
    this.loop = channel.eventLoop();
    this.reader = reader;
    this.peer = peer;
    this.relayed = relayed;
    this.scope = scope;
    NetworkSettings settings = scope.settings();
    this.control = new SendQueue(settings.limits().control());
    this.messages = new SendQueue(settings.limits().messages());
    this.writer =
        new FrameWriter(channel, scope.tls().isPresent(), control, messages, scope.controlFrames());
  }

  @Override
  public NodeId peer() {
    return peer.node();
  }

  @Override
  public Address address() {
    return peer.address();
  }

  @Override
  public byte[] handshakeData() {
    return handshakeData.clone();
  }

  @Override
  public int version() {
    return scope.self().versions().common(peer.versions());
  }

  @Override
  public ChannelResumeState resumeState() {
    return resumeState;
  }

  @Override
  public ChannelResumeState peerResumeState() {
    return peerResumeState;
  }

  @Override
  public long confirmed() {
    return writer.confirmed();
  }

  @Override
  public boolean isAllConfirmed() {
    return messages.frames() == 0;
  }

  @Override
  public boolean isRelayed() {
    return relayed;
  }

  @Override
  public void probed(boolean now) {
    probed = now;
  }

  @Override
  public boolean isOpen() {
    return open.get();
  }

  /// {@return how many frames wait to be sent or confirmed}
  long waiting() {
    return control.frames() + messages.frames();
  }

  @Override
  public Offer offer(TrafficClass trafficClass, Frame frame) {
    int longest = Math.min(scope.settings().limits().maxFrame(), peer.maxFrame());
    int limit =
        trafficClass == TrafficClass.CONTROL ? Math.min(longest, WireFormat.MAX_CONTROL) : longest;
    if (frame.bytes().length > limit) {
      throw new IllegalArgumentException(
          "A frame of "
              + frame.bytes().length
              + " bytes is too long for "
              + peer.node()
              + ": the limit of the two nodes is "
              + limit
              + ". Send less at once");
    }
    if (!open.get()) {
      return Offer.CLOSED;
    }
    Offer offer = (trafficClass == TrafficClass.CONTROL ? control : messages).put(frame);
    if (offer == Offer.ACCEPTED && !woken.get() && woken.compareAndSet(false, true)) {
      execute(() -> {
        woken.set(false); // before the look, so that no later frame is overlooked
        writer.drain();
      });
    }
    return offer;
  }

  @Override
  public boolean hasRoom(int frames, long bytes) {
    return messages.hasRoom(frames, bytes);
  }

  private void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      ThrottledErrorLog.aside("{}: its network was closed before", this);
    }
  }

  /// Called on the event loop at the end of the handshake. Tells the listener about the session,
  /// and then starts to send frames.
  void start(FinalHandshakeFrame ours, FinalHandshakeFrame theirs) {
    resumeState = ours.resumeState();
    peerResumeState = theirs.resumeState();
    handshakeData = theirs.handshakeData();
    frameLimit = Math.clamp(theirs.room().frames() / PART, 1, CONFIRMED_FRAMES);
    byteLimit = Math.clamp(theirs.room().bytes() / PART, 1, CONFIRMED_BYTES);
    reader.handTo(this);
    if (!open.get() || !channel.isActive()) {
      return; // the session has ended before it was reported, so its end is not reported either
    }
    heartbeat = new Heartbeat(loop, writer, scope.settings(), () -> probed, this::giveUp);
    ThrottledErrorLog.aside("{}: opened", this);
    tell(() -> scope.listener().onOpened(this));
    writer.start();
  }

  /// Calls the listener. If the listener fails, the session is closed.
  private void tell(Runnable event) {
    try {
      event.run();
    } catch (RuntimeException e) {
      logError("A connection is closed, because its listener failed with " + e);
      close("internal error");
    }
  }

  private void logError(String sentence) {
    scope.errorLog().about(peer.node(), "session", sentence);
  }

  // Frames.

  @Override
  public int limit(byte type) {
    return switch (type) {
      case WireFormat.CONTROL ->
          Math.min(scope.settings().limits().maxFrame(), WireFormat.MAX_CONTROL);
      case WireFormat.MESSAGES, WireFormat.PIECE ->
          Math.min(scope.settings().limits().maxFrame(), WireFormat.MAX_PIECE);
      case WireFormat.LONG -> longFrame == null ? Integer.BYTES : -1;
      case WireFormat.CONFIRM -> Integer.BYTES;
      case WireFormat.PING, WireFormat.PONG -> 0;
      case WireFormat.CLOSE -> WireFormat.MAX_SENTENCE;
      default -> -1;
    };
  }

  @Override
  public void frame(byte type, ByteBuf payload) {
    if (!open.get()) {
      // This node has ended the session already, so frames are dropped. If the peer also ends the
      // session, the connection is closed at once.
      if (type == WireFormat.CLOSE) {
        ConnectionOperations.closeNow(channel);
      }
      return;
    }
    switch (type) {
      case WireFormat.CONTROL ->
          tell(() -> scope.listener().onFrame(this, TrafficClass.CONTROL, payload));
      case WireFormat.MESSAGES -> message(payload);
      case WireFormat.LONG -> longFrame = longFrame(payload);
      case WireFormat.PIECE -> piece(payload);
      case WireFormat.CONFIRM -> {
        if (payload.readableBytes() != Integer.BYTES) {
          throw new Malformed("a confirmation of " + payload.readableBytes() + " bytes");
        }
        if (writer.confirmed(payload.readInt())) {
          tell(() -> scope.listener().onCapacityAvailable(this));
        }
      }
      case WireFormat.PING -> writer.pong();
      case WireFormat.CLOSE -> end("the peer has closed: " + WireFormat.sentence(payload), false);
      default -> {}
    }
  }

  /// Reads the length of a long frame. {@return a buffer for the frame} The buffer grows with the
  /// received bytes, so a peer cannot waste memory by announcing a long frame.
  private ByteBuf longFrame(ByteBuf payload) {
    int length = payload.readableBytes() == Integer.BYTES ? payload.readInt() : -1;
    int limit = scope.settings().limits().maxFrame();
    if (length < 1 || length > limit) {
      throw new Malformed(
          "a long frame of "
              + Integer.toUnsignedString(length)
              + " bytes, where "
              + limit
              + " is the limit");
    }
    return Unpooled.buffer(Math.min(length, WireFormat.MAX_PIECE), length);
  }

  private void piece(ByteBuf payload) {
    ByteBuf whole = longFrame;
    if (whole == null
        || !payload.isReadable()
        || whole.maxWritableBytes() < payload.readableBytes()) {
      throw new Malformed("a piece that does not fit its frame");
    }
    if (whole.writableBytes() < payload.readableBytes()) {
      var _ = whole.capacity((int) Math.min(whole.maxCapacity(), 2L * whole.capacity()));
    }
    whole.writeBytes(payload);
    if (whole.maxWritableBytes() == 0) {
      longFrame = null;
      message(whole);
    }
  }

  private void message(ByteBuf payload) {
    if (longFrame != null) {
      throw new Malformed("a frame between the pieces of another frame");
    }
    tell(() -> scope.listener().onFrame(this, TrafficClass.MESSAGES, payload));
  }

  @Override
  public void handled(int bytes) {
    int frames = handled.incrementAndGet();
    handledBytes += bytes;
    if (frames == frameLimit || handledBytes >= byteLimit) {
      handledBytes = 0;
      execute(this::confirm);
    } else if (!confirmsSoon.get() && confirmsSoon.compareAndSet(false, true)) {
      execute(() -> {
        var _ = loop.schedule(this::confirmNow, CONFIRMED_MILLIS, TimeUnit.MILLISECONDS);
      });
    }
  }

  private void confirmNow() {
    confirmsSoon.set(false);
    confirm();
  }

  /// Confirms the handled frames.
  private void confirm() {
    int frames = handled.getAndSet(0);
    if (frames > 0 && open.get()) {
      writer.confirm(frames);
    }
  }

  @Override
  public void heard() {
    Heartbeat currentHeartbeat = heartbeat;
    if (currentHeartbeat != null) {
      currentHeartbeat.heard();
    }
  }

  @Override
  public void writable() {
    writer.drain();
  }

  /// Sends a ping, and closes the session if the peer does not answer in time. Every thread may
  /// call this method.
  void probe() {
    check(scope.settings().times().ping());
  }

  @Override
  public void check(Duration patience) {
    execute(() -> {
      Heartbeat currentHeartbeat = heartbeat;
      if (open.get() && currentHeartbeat != null) {
        currentHeartbeat.probe(patience.toNanos());
      }
    });
  }

  // The end.

  @Override
  public void close(String why) {
    end(why, true);
  }

  /// Ends the session without telling the peer.
  void giveUp(String why) {
    end(why, false);
  }

  private void end(String why, boolean farewell) {
    if (!open.compareAndSet(true, false)) {
      return;
    }
    this.why = why;
    scope.sessionRegistry().forget(this);
    if (loop.inEventLoop()) {
      windUp(farewell);
    } else {
      execute(() -> windUp(farewell));
    }
  }

  private void windUp(boolean farewell) {
    writer.stop();
    control.close();
    messages.close();
    Heartbeat currentHeartbeat = heartbeat;
    if (currentHeartbeat != null) {
      currentHeartbeat.stop();
    }
    if (!farewell || currentHeartbeat == null || !channel.isActive()) {
      ConnectionOperations.closeNow(channel);
      return;
    }
    // The peer closes the connection when it has read the closing frame, and therefore also all
    // frames before it. If this node closed the connection first, frames on their way could be
    // lost.
    var _ =
        channel
            .writeAndFlush(Unpooled.wrappedBuffer(WireFormat.close(why)))
            .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    var _ =
        loop.schedule(
            () -> ConnectionOperations.closeNow(channel), FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void failed(Throwable cause) {
    if (!(cause instanceof IOException)) {
      logError("A connection is closed: " + ConnectionOperations.reason(cause));
    }
    giveUp("the connection was lost: " + ConnectionOperations.reason(cause));
  }

  /// Called when the connection is closed. Reports the end of the session, and the frames that the
  /// peer has not confirmed.
  @Override
  public void ended() {
    if (ended.isDone()) {
      return;
    }
    giveUp("the connection was lost");
    ThrottledErrorLog.aside("{}: ended, {}", this, why);
    control.close(); // the thread that ends the session may not have closed the queues yet
    messages.close();
    List<Frame> frames = writer.unconfirmed();
    for (Frame frame = messages.next(); frame != null; frame = messages.next()) {
      frames.add(frame);
    }
    boolean reported = heartbeat != null;
    tell(() -> {
      if (!reported || !scope.listener().onUnconfirmed(this, frames)) {
        frames.forEach(frame -> tell(frame::lost));
      }
    });
    tell(() -> {
      if (reported) {
        scope.listener().onClosed(this, why);
      }
    });
    ended.complete(null);
  }

  /// {@return a future that completes when the end of the session has been reported}
  CompletableFuture<Void> whenEnded() {
    return ended;
  }

  @Override
  public String toString() {
    return (relayed ? "relayed " : "") + "session with " + peer.node() + " at " + peer.address();
  }
}
