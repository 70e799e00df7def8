package dev.talma.cluster.internal.transport;

import dev.talma.cluster.internal.transport.Session.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Writes the frames of a session to its connection. This class copies many small frames into one
/// buffer, and splits a long frame into several pieces. The writer pauses while the connection has
/// no room. Pings, pongs and confirmations go first, then the frames of
/// [Session.TrafficClass#CONTROL], then the frames of [Session.TrafficClass#MESSAGES]. This class
/// keeps the frames of [Session.TrafficClass#MESSAGES] until the peer has confirmed them.
///
/// *Threading*: only the event loop calls the methods, except [#confirmed()].
final class FrameWriter {
  /// The usual length of a buffer with many frames.
  private static final int BUFFER = 64 << 10;

  /// Frames up to this length are sent as a whole. Longer frames are split into pieces of at most
  /// this length. Other frames can be sent between two pieces. Pieces are short. So even on a slow
  /// connection, [Heartbeat] notices that the peer still reads.
  private static final int PIECE = 64 << 10;

  private final Channel channel;
  private final boolean tls;
  private final SendQueue control;
  private final SendQueue messages;
  private final Deque<Frame> unconfirmed = new ArrayDeque<>();
  private final AtomicLong confirmed = new AtomicLong();
  private final LongAdder controlFrames;
  private long unconfirmedBytes;

  /// How many frames were written after which the peer has to send something.
  private long questions;

  /// The part that has to be written next, because it had no room in the last buffer.
  private @Nullable Part next;

  /// A long frame of which some pieces are written, and the index at which the next piece begins.
  private byte @Nullable [] longFrame;

  private int longFrameAt;

  private int confirmationDue;
  private boolean pingDue;
  private boolean pongDue;
  private boolean live;
  private long written;
  private long accepted;

  /// A frame on the connection, whose payload is a part of an array.
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Part(byte type, byte[] bytes, int start, int length) {
    static Part of(byte type, byte[] payload) {
      return new Part(type, payload, 0, payload.length);
    }

    static Part of(byte type, int number) {
      return of(type, ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    int size() {
      return WireFormat.HEADER + length;
    }
  }

  /// @param controlFrames counts the pings, the pongs, and the frames of
  ///   [Session.TrafficClass#CONTROL]
  FrameWriter(
      Channel channel,
      boolean tls,
      SendQueue control,
      SendQueue messages,
      LongAdder controlFrames) {
    this.controlFrames = controlFrames;
    this.channel = channel;
    this.tls = tls;
    this.control = control;
    this.messages = messages;
  }

  /// Starts to send frames.
  void start() {
    live = true;
    drain();
  }

  /// Stops sending frames.
  void stop() {
    live = false;
  }

  /// Sends a ping before all waiting frames.
  void ping() {
    pingDue = true;
    drain();
  }

  /// Sends a pong before all waiting frames. If another pong waits already, this method does
  /// nothing. So a peer that sends many pings and reads nothing cannot fill the memory.
  void pong() {
    pongDue = true;
    drain();
  }

  /// Sends a confirmation to the peer. The confirmation goes before all waiting frames.
  ///
  /// @param frames how many further frames were handled
  void confirm(int frames) {
    confirmationDue += frames;
    drain();
  }

  /// Called when the peer has confirmed further frames. {@return whether the senders of refused
  /// frames should try again}
  boolean confirmed(int frames) {
    if (frames < 1 || frames > unconfirmed.size()) {
      throw new Malformed(
          "a confirmation of " + frames + " frames, where " + unconfirmed.size() + " were sent");
    }
    long bytes = 0;
    for (int i = 0; i < frames; i++) {
      bytes += unconfirmed.remove().countedBytes();
    }
    unconfirmedBytes -= bytes;
    confirmed.lazySet(confirmed.getPlain() + frames);
    return messages.release(frames, bytes);
  }

  /// Writes the waiting frames, until the connection has no more room.
  void drain() {
    boolean wrote = false;
    while (live && channel.isWritable() && write()) {
      wrote = true;
    }
    if (wrote) {
      channel.flush();
    }
  }

  /// Fills a buffer with frames, and writes it. {@return false if no frame waits}
  private boolean write() {
    Part part = next == null ? next() : next;
    if (part == null) {
      return false;
    }
    long waiting = control.bytes() + messages.bytes() - unconfirmedBytes;
    int size = (int) Math.max(part.size(), Math.min(part.size() + 2 * waiting, BUFFER));
    ByteBuf out = tls ? channel.alloc().heapBuffer(size) : channel.alloc().directBuffer(size);
    while (part != null && part.size() <= out.writableBytes()) {
      out.writeInt(part.length)
          .writeByte(part.type)
          .writeBytes(part.bytes, part.start, part.length);
      part = next();
    }
    next = part;
    int length = out.readableBytes();
    written += length;
    var _ =
        channel
            .write(out)
            .addListener(done -> {
              if (done.isSuccess()) {
                accepted += length;
              } else {
                ConnectionOperations.closeNow(channel);
              }
            });
    return true;
  }

  private @Nullable Part next() {
    if (pongDue) {
      pongDue = false;
      controlFrames.increment();
      return Part.of(WireFormat.PONG, new byte[0]);
    }
    if (pingDue) {
      pingDue = false;
      controlFrames.increment();
      return Part.of(WireFormat.PING, new byte[0]);
    }
    if (confirmationDue > 0) {
      int frames = confirmationDue;
      confirmationDue = 0;
      return Part.of(WireFormat.CONFIRM, frames);
    }
    Frame urgent = control.next();
    if (urgent != null) {
      boolean _ = control.release(1, urgent.bytes().length);
      controlFrames.increment();
      questions += urgent instanceof ControlReplyFrame ? 0 : 1;
      return Part.of(WireFormat.CONTROL, urgent.bytes());
    }
    return longFrame == null ? message() : piece(longFrame);
  }

  private @Nullable Part message() {
    Frame message = messages.next();
    if (message == null) {
      return null;
    }
    byte[] bytes = message.bytes();
    questions++;
    unconfirmed.add(message);
    unconfirmedBytes += message.countedBytes();
    if (bytes.length <= PIECE) {
      return Part.of(WireFormat.MESSAGES, bytes);
    }
    longFrame = bytes;
    longFrameAt = 0;
    return Part.of(WireFormat.LONG, bytes.length);
  }

  private Part piece(byte[] bytes) {
    Part piece =
        new Part(WireFormat.PIECE, bytes, longFrameAt, Math.min(PIECE, bytes.length - longFrameAt));
    longFrameAt += piece.length;
    if (longFrameAt == bytes.length) {
      longFrame = null;
    }
    return piece;
  }

  /// {@return the frames of [Session.TrafficClass#MESSAGES] that the peer has not confirmed, in
  /// order}
  List<Frame> unconfirmed() {
    return new ArrayList<>(unconfirmed);
  }

  /// {@return how many frames the peer has confirmed}
  long confirmed() {
    return confirmed.get();
  }

  /// {@return how many frames were written after which the peer has to send something}
  long questions() {
    return questions;
  }

  /// {@return how many bytes the operating system has accepted}
  long accepted() {
    return accepted;
  }

  /// {@return whether written bytes wait for the operating system}
  boolean isWaiting() {
    return accepted < written;
  }
}
