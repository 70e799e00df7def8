package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.AgreementMessage;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.agreement.MessageFormat;
import dev.talma.cluster.internal.agreement.NodeReport;
import dev.talma.cluster.internal.agreement.StoreAgreement;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.SerialExecutor;
import dev.talma.cluster.internal.raft.SeedAgreement;
import dev.talma.cluster.internal.transport.ControlFrame;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.plumbing.LogOnce;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [Agreement] of this node, on a thread of its own. This thread runs no code of the
/// program, so slow actors cannot delay the renewal of the lease.
///
/// *Threading*: every thread may call every method.
public final class AgreementDriver {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  /// The first byte of a frame with a message about views. The frames of the membership begin with
  /// lower numbers.
  private static final byte KIND = 64;

  /// The number of ticks in each period.
  private static final long TICKS = 8;

  private final NodeId self;
  private final MembershipBackend engine;
  private final Supplier<FoundingNodes> founders;
  private final Listener listener;
  private final @Nullable AddressChecks addresses;
  private final ScheduledExecutorService thread;
  private final @Nullable ViewStoreCaller caller;
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
  private @Nullable Agreement agreement;

  /// The report with which the agreement will begin.
  private @Nullable NodeReport initialReport;

  private volatile long validUntil = System.nanoTime();
  private volatile boolean reachesEngine;

  /// Until when this node waits for its first vote; empty if it does not wait.
  private volatile OptionalLong voteDue = OptionalLong.empty();

  private final LogOnce loggedForeignPeers = new LogOnce();
  private volatile Set<NodeId> unconfirmed = Set.of();
  private boolean hasJoined;
  private volatile Optional<View> view = Optional.empty();

  private record Peer(Session session, boolean mayJoin) {}

  /// Gets the decisions, one after the other. No method may block.
  public interface Listener {
    /// Called when this node follows another view.
    void follow(Optional<View> former, View next);

    /// Called when the lease of this node begins or ends.
    void lease(boolean valid);

    /// Called when this node has to end.
    void refused(String why);
  }

  /// @param founders the nodes that can create a cluster
  /// @param addresses null if nodes join without a check of their addresses
  public AgreementDriver(
      NodeId self,
      MembershipBackend engine,
      Supplier<FoundingNodes> founders,
      @Nullable AddressChecks addresses,
      Listener listener) {
    this.addresses = addresses;
    this.self = self;
    this.engine = engine;
    this.founders = founders;
    this.listener = listener;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("talma-views-" + self.name()).factory());
    this.caller =
        engine
            .store()
            .map(store ->
                new ViewStoreCaller(
                    self, store, task -> agree(known -> task.accept((StoreAgreement) known))))
            .orElse(null);
  }

  /// Begins to agree with the other nodes. Other nodes may have connected before this call.
  ///
  /// @param mayJoin until it completes, this node tells the others nothing
  public void start(NodeReport report, CompletionStage<?> mayJoin) {
    if (caller == null) {
      RaftLogLevel.raiseToError();
    }
    execute(() -> initialReport = report);
    var _ = mayJoin.thenRun(() -> execute(this::begin));
    long pause = Math.max(1, engine.agreementSettings().period() / TICKS);
    var _ =
        thread.scheduleWithFixedDelay(
            SerialExecutor.guarded(this::tick), 0, pause, TimeUnit.NANOSECONDS);
  }

  private void begin() {
    NodeReport report = Objects.requireNonNull(initialReport);
    if (report.phase() == NodeReport.Phase.STAYS) {
      long now = System.nanoTime();
      Agreement begun =
          caller == null
              ? new SeedAgreement(
                  self, report, engine.agreementSettings(), new Random(), new ToOthers(), now)
              : new StoreAgreement(
                  self, report, engine.agreementSettings(), caller, new ToOthers(), now);
      agreement = begun;
      peers.forEach((id, peer) -> begun.onConnected(id, peer.mayJoin, now));
    }
  }

  /// {@return the view that this node follows; empty if it has none yet}
  public Optional<View> view() {
    return view;
  }

  /// Runs a task with the agreement. Before [#start], this method ignores the task. This does no
  /// harm, because the other nodes repeat their messages.
  private void agree(Consumer<Agreement> task) {
    execute(() -> {
      if (agreement != null) {
        task.accept(agreement);
      }
    });
  }

  private void execute(Runnable task) {
    try {
      thread.execute(SerialExecutor.guarded(task));
    } catch (RejectedExecutionException closed) {
      // the node is closed
    }
  }

  private void tick() {
    checkLease(); // first, so that a failure of the agreement cannot keep the lease alive
    if (agreement != null) {
      agreement.onTick(System.nanoTime());
      reachesEngine = agreement.reachesEngine(System.nanoTime());
      unconfirmed = agreement.unconfirmed();
    }
  }

  private void checkLease() {
    listener.lease(isValid());
  }

  // --- what the node says

  /// Changes what this node says about itself.
  public void updateReport(UnaryOperator<NodeReport> change) {
    execute(() -> {
      if (agreement != null) {
        agreement.updateReport(change, System.nanoTime());
      } else if (initialReport != null) {
        initialReport = change.apply(initialReport);
      }
    });
  }

  /// {@return why the last call of the database has failed; empty if it has worked}
  public Optional<String> failure() {
    return caller == null ? Optional.empty() : caller.failure();
  }

  /// Returns whether the lease of this node is valid.
  public boolean isValid() {
    return validUntil - System.nanoTime() > 0;
  }

  /// Returns whether this node is a seed that has just joined, and does not vote yet. Until it
  /// does, the cluster does not survive the loss of another seed, so a deploy must not go on.
  public boolean awaitsVote() {
    return voteDue.stream().anyMatch(time -> time - System.nanoTime() > 0);
  }

  /// See [Agreement#reachesEngine].
  public boolean reachesEngine() {
    return reachesEngine;
  }

  /// See [Agreement#unconfirmed].
  public boolean isConfirmed(NodeId member) {
    return !unconfirmed.contains(member);
  }

  // --- the other nodes

  /// Called when a session has opened.
  ///
  /// @param mayJoin whether the other node may join the cluster of this node
  public void opened(Session session, boolean mayJoin) {
    peers.put(session.peer(), new Peer(session, mayJoin));
    agree(known -> known.onConnected(session.peer(), mayJoin, System.nanoTime()));
  }

  public void closed(Session session) {
    Peer peer = peers.get(session.peer());
    if (peer != null && peer.session == session && peers.remove(session.peer(), peer)) {
      agree(known -> {
        if (!peers.containsKey(session.peer())) {
          known.onDisconnected(session.peer(), System.nanoTime());
          if (addresses != null) {
            addresses.forget(session.peer());
          }
        }
      });
    }
  }

  /// Returns whether a frame contains a message about views.
  public static boolean isFor(ByteBuf frame) {
    return frame.isReadable() && frame.getByte(frame.readerIndex()) == KIND;
  }

  public void received(Session session, ByteBuf frame) {
    byte[] bytes = ByteBufUtil.getBytes(frame, frame.readerIndex() + 1, frame.readableBytes() - 1);
    agree(known -> {
      try {
        known.onMessage(session.peer(), MessageFormat.read(bytes), System.nanoTime());
      } catch (MalformedException e) {
        NodeLog.refused(session.peer(), String.valueOf(e.getMessage()));
      }
    });
  }

  private final class ToOthers implements Agreement.Port {
    @Override
    public void send(NodeId to, AgreementMessage message) {
      Peer peer = peers.get(to);
      if (peer != null) {
        // if the message is lost, the agreement sends it again
        var _ =
            peer.session.offer(
                Session.TrafficClass.CONTROL, ControlFrame.of(KIND, MessageFormat.bytes(message)));
      }
    }

    @Override
    public void onViewChanged(View next) {
      Optional<View> former = view;
      unconfirmed = Objects.requireNonNull(agreement).unconfirmed();
      view = Optional.of(next);
      if (next.voters().contains(self)) {
        voteDue = OptionalLong.empty();
      } else if (!hasJoined && next.contains(self) && SeedAgreement.needsVote(founders.get())) {
        voteDue =
            OptionalLong.of(System.nanoTime() + 2 * engine.agreementSettings().lease().toNanos());
      }
      hasJoined |= next.contains(self);
      listener.follow(former, next);
    }

    @Override
    public void onLeaseExpiryChanged(long time) {
      checkLease(); // the former lease may have ended since the last tick
      validUntil = time;
      checkLease();
    }

    @Override
    public void onFatalError(String why) {
      listener.refused(why);
    }

    @Override
    public void onForeignPeer(NodeId peer) {
      if (loggedForeignPeers.isFirst(peer)) {
        Peer known = peers.get(peer);
        LOG.warn(
            "{} belongs to another cluster of the same name. One of the two clusters runs on a copy of"
                + " the other's database, or has another engine. This node, {}, stays apart from it",
            known == null ? peer : peer + " at " + known.session.address(),
            self);
      }
    }

    @Override
    public void disconnect(NodeId peer) {
      Peer known = peers.get(peer);
      if (known != null) {
        known.session.close("the two nodes use different copies of the database");
      }
    }

    @Override
    public boolean hasReached(NodeId peer, Address address) {
      return addresses == null
          || addresses.hasReached(
              peer,
              address,
              () ->
                  agree(known ->
                      known.onMessage(peer, new AgreementMessage.Changed(), System.nanoTime())));
    }

    @Override
    public void onFoundingWithoutVoters(List<String> absent) {
      LOG.warn(
          "The restarted seeds create a new cluster without the former voters {}. If these nodes"
              + " still run, there are two clusters until they reach each other",
          absent);
    }

    @Override
    public void onWaitingForVoters(List<String> absent) {
      LOG.warn(
          "A majority of the seeds is here, but creates no cluster, because the voters {} may still"
              + " run one. If these nodes are gone for good, restart this node",
          absent);
    }

    @Override
    public FoundingNodes founders() {
      return founders.get();
    }

    @Override
    public long wallClock() {
      return System.currentTimeMillis();
    }
  }

  /// Returns whether other nodes may have got a report of this node.
  public boolean isKnownToOthers() {
    return view.isPresent() || !peers.isEmpty();
  }

  /// Returns whether a leaving node still has to wait for its removal. If it did not wait, the
  /// other nodes might remove it only after the end of its lease, or might lose their quorum.
  public boolean isAwaited() {
    View known = view.filter(each -> each.contains(self)).orElse(null);
    if (known == null) {
      return false;
    }
    Stream<AgreedMember> others = known.members().stream().filter(m -> !m.id().equals(self));
    return known.voters().contains(self)
        ? others.anyMatch(member -> !member.isClient())
        : others.anyMatch(AgreedMember::serves);
  }

  /// Returns whether this node votes, and a member that stays could take over the vote.
  public boolean hasVoteToHandOver() {
    return view.filter(known -> known.awaitsVoteOf(self, peers::containsKey, isValid()))
        .isPresent();
  }

  /// Ends the threads, after the tasks that wait now. Later calls have no effect.
  public void close() {
    if (caller != null) {
      agree(known -> ((StoreAgreement) known).finish());
      execute(caller::close);
    }
    thread.shutdown();
  }

  /// Returns whether the threads have ended.
  public boolean isOver() {
    return thread.isTerminated() && (caller == null || caller.isOver());
  }
}
