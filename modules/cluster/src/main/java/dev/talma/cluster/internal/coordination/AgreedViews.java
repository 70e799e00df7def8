package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.Founders;
import dev.talma.cluster.internal.agreement.Message;
import dev.talma.cluster.internal.agreement.MessageFormat;
import dev.talma.cluster.internal.agreement.Report;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.Voting;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.Worker;
import dev.talma.cluster.internal.transport.ControlFrame;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.codec.format.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Runs the [Agreement] of this node, on a thread of its own. This thread runs no code of the
/// program, so slow actors cannot delay the renewal of the lease.
///
/// *Threading*: every thread may call every method.
public final class AgreedViews {
  /// The first byte of a frame with a message about views. The frames of the membership begin with
  /// lower numbers.
  private static final byte KIND = 64;

  private static final long TICKS = 8;

  private final NodeId self;
  private final Voting voting;
  private final Supplier<Founders> founders;
  private final @Nullable Witness witness;
  private final Listener listener;
  private final ScheduledExecutorService thread;
  private final Map<NodeId, Session> sessions = new ConcurrentHashMap<>();
  private @Nullable Agreement agreement;
  private volatile long validUntil = System.nanoTime();
  private volatile Optional<View> view = Optional.empty();

  /// Gets the decisions, one after the other. No method may block.
  public interface Listener {
    /// Called when this node follows another view.
    void follow(Optional<View> former, View next);

    /// Called when the lease of this node begins or ends.
    void lease(boolean valid);
  }

  /// @param founders the nodes that can create a cluster
  /// @param witness the voter that is no member, if there is one
  public AgreedViews(
      NodeId self,
      Voting voting,
      Supplier<Founders> founders,
      @Nullable Witness witness,
      Listener listener) {
    this.self = self;
    this.voting = voting;
    this.founders = founders;
    this.witness = witness;
    this.listener = listener;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("talma-views-" + self.name()).factory());
  }

  /// Begins to agree with the other nodes. Other nodes may have connected before this call.
  public void start(Report report) {
    execute(
        () -> {
          long now = System.nanoTime();
          Agreement begun =
              new Agreement(self, report, voting, ThreadLocalRandom.current(), new ToOthers(), now);
          agreement = begun;
          sessions.keySet().forEach(peer -> begun.connected(peer, now));
        });
    long pause = Math.max(1, voting.lease().toNanos() / 6 / TICKS);
    var _ =
        thread.scheduleWithFixedDelay(Worker.guarded(this::tick), 0, pause, TimeUnit.NANOSECONDS);
  }

  /// {@return the view that this node follows; empty if it has none yet}
  public Optional<View> view() {
    return view;
  }

  /// Runs a task with the agreement. Before [#start], this method ignores the task. This does no
  /// harm, because the other nodes repeat their messages.
  private void agree(Consumer<Agreement> task) {
    execute(
        () -> {
          if (agreement != null) {
            task.accept(agreement);
          }
        });
  }

  private void execute(Runnable task) {
    try {
      thread.execute(Worker.guarded(task));
    } catch (RejectedExecutionException closed) {
      // the node is closed
    }
  }

  private void tick() {
    if (agreement != null) {
      agreement.found(founders.get());
      agreement.tick(System.nanoTime());
      checkLease();
    }
  }

  private void checkLease() {
    listener.lease(isValid());
  }

  // --- what the node says

  /// Changes what this node says about itself.
  public void say(UnaryOperator<Report> change) {
    agree(known -> known.say(change, System.nanoTime()));
  }

  /// Returns whether the lease of this node is valid.
  public boolean isValid() {
    return validUntil - System.nanoTime() > 0;
  }

  // --- the other nodes

  public void opened(Session session) {
    sessions.put(session.peer(), session);
    agree(known -> known.connected(session.peer(), System.nanoTime()));
  }

  public void closed(Session session) {
    if (sessions.remove(session.peer(), session)) {
      agree(known -> known.disconnected(session.peer()));
    }
  }

  /// Returns whether a frame contains a message about views.
  public static boolean isFor(ByteBuf frame) {
    return frame.isReadable() && frame.getByte(frame.readerIndex()) == KIND;
  }

  /// @param mayJoin whether the other node may join the cluster of this node
  public void received(Session session, ByteBuf frame, boolean mayJoin) {
    byte[] bytes = ByteBufUtil.getBytes(frame, frame.readerIndex() + 1, frame.readableBytes() - 1);
    agree(
        known -> {
          try {
            Message message = MessageFormat.read(bytes, session.version());
            // a node whose reports are ignored does not become a member
            if (mayJoin || !(message instanceof Message.Renew) || isMember(session.peer())) {
              known.received(session.peer(), message, System.nanoTime());
            } else if (isValid()) {
              known.connected(session.peer(), System.nanoTime()); // tells the node about the view
            }
          } catch (MalformedException e) {
            NodeLog.refused(session.peer(), String.valueOf(e.getMessage()));
          }
        });
  }

  private boolean isMember(NodeId peer) {
    return view.filter(now -> now.contains(peer)).isPresent();
  }

  private final class ToOthers implements Agreement.Port {
    @Override
    public void send(NodeId to, Message message) {
      if (witness != null && voting.witness().equals(Optional.of(to))) {
        witness
            .answer(self, message)
            .forEach(answer -> agree(known -> known.received(to, answer, System.nanoTime())));
        return;
      }
      Session session = sessions.get(to);
      if (session != null) {
        // if the message is lost, the agreement sends it again
        var _ =
            session.offer(
                Session.Lane.CONTROL,
                ControlFrame.of(KIND, MessageFormat.bytes(message, session.version())));
      }
    }

    @Override
    public void follow(View next) {
      Optional<View> former = view;
      view = Optional.of(next);
      if (former.filter(known -> !known.origin().equals(next.origin())).isPresent()) {
        validUntil = System.nanoTime(); // the lease belongs to the former cluster
        checkLease();
      }
      listener.follow(former, next);
    }

    @Override
    public void renewed(long until) {
      validUntil = until;
      checkLease();
    }

    @Override
    public long wallClock() {
      return System.currentTimeMillis();
    }
  }

  /// Returns whether other nodes may have got a report of this node.
  public boolean isKnownToOthers() {
    return view.isPresent() || !sessions.isEmpty();
  }

  /// Returns whether a leaving node still has to wait for its removal: it is still a member, and at
  /// least one other member stays. If a leaving node did not wait, new voters might not know that
  /// it has left. Then they would remove it only after the end of its lease.
  public boolean isAwaited() {
    return view.filter(known -> known.contains(self))
        .filter(known -> known.members().stream().anyMatch(each -> !each.leaving()))
        .isPresent();
  }

  /// Ends the thread, after the tasks that wait now. Later calls have no effect.
  public void close() {
    thread.shutdown();
  }

  /// Returns whether the thread has ended.
  public boolean isOver() {
    return thread.isTerminated();
  }
}
