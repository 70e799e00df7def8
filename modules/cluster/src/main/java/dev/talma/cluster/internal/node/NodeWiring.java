package dev.talma.cluster.internal.node;

import dev.talma.ActorType;
import dev.talma.SystemClosedException;
import dev.talma.cluster.Address;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.NodeCapabilities;
import dev.talma.cluster.internal.agreement.NodeReport;
import dev.talma.cluster.internal.agreement.ShardOwners;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.coordination.AddressChecks;
import dev.talma.cluster.internal.coordination.AgreementDriver;
import dev.talma.cluster.internal.coordination.ConflictingMemberDetector;
import dev.talma.cluster.internal.coordination.Members;
import dev.talma.cluster.internal.coordination.MembershipBackend;
import dev.talma.cluster.internal.coordination.MemoryViewStore;
import dev.talma.cluster.internal.coordination.NamedLeases;
import dev.talma.cluster.internal.link.InboundFlowControl;
import dev.talma.cluster.internal.link.MessageSizes;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.PeerLinks;
import dev.talma.cluster.internal.link.PeerTypeCatalog;
import dev.talma.cluster.internal.link.SerialExecutor;
import dev.talma.cluster.internal.link.SerializableRoots;
import dev.talma.cluster.internal.link.SystemMessageTypes;
import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.link.TypeCompatibilityCheck;
import dev.talma.cluster.internal.membership.Membership;
import dev.talma.cluster.internal.placement.Placement;
import dev.talma.cluster.internal.placement.RoutingTable;
import dev.talma.cluster.internal.remoting.ExportedActors;
import dev.talma.cluster.internal.remoting.FrameSender;
import dev.talma.cluster.internal.remoting.OutboundEncoder;
import dev.talma.cluster.internal.remoting.PendingRemoteAsks;
import dev.talma.cluster.internal.sharding.EnvelopeDispatcher;
import dev.talma.cluster.internal.sharding.NamedActorRouter;
import dev.talma.cluster.internal.sharding.PlacementDriver;
import dev.talma.cluster.internal.transport.NettyNetwork;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.durable.Store;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.jdbc.StoreFeatures;
import dev.talma.jdbc.WarmUp;
import dev.talma.observation.Problem;
import dev.talma.plumbing.Causes;
import dev.talma.remote.Gateway;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/// Creates the objects of a node, and connects them. [ClusterNode] uses the objects directly.
final class NodeWiring {
  private static final long LOOK_NANOS = 1_000_000;

  /// How long a closing node waits at most until the last messages of its actors are sent.
  private static final Duration FLUSH = Duration.ofSeconds(3);

  /// How long a closing node waits at most until the cluster knows that it has left. Without this
  /// knowledge, the cluster removes the node only when its lease has ended.
  static final Duration GOODBYE = Duration.ofSeconds(2);

  /// How long a closing node waits at most for a new connection with another node, if messages for
  /// that node still wait.
  private static final Duration RECONNECTION = Duration.ofSeconds(1);

  /// The causes of an exception can form a cycle.
  private static final int MAX_CAUSES = 16;

  /// After this time without a cluster, the node logs a warning.
  private static final Duration FORMATION = Duration.ofSeconds(3);

  final Logger log = WarmUp.logger("dev.talma.cluster");
  final Map<String, ActorType<?>> types = new LinkedHashMap<>();
  final PlacementDriver driver;
  final SerializableTypeRegistry schema;
  final NamedActorRouter router;
  final NodeRefResolver resolver;
  final Membership membership;
  final AgreementDriver views;
  final Members members;
  final NamedLeases leases;
  final TrafficCounters traffic = new TrafficCounters();
  final Gateway gateway;
  final PeerLinkRegistry linkRegistry;
  final MembershipBackend engine;
  final ViewChangeNotifier viewChangeNotifier;
  final UnreachableMembers unreachableMembers;
  final RoleHostHistory roleHostHistory;
  private final ClusterSettings settings;
  private final NodeId id;
  private final Runnable end;
  private final byte[] catalogBytes;
  private final PeerLinks links = new PeerLinks();
  private final PendingRemoteAsks pendingAsks = new PendingRemoteAsks();
  final OutboundEncoder encoder;
  private final ExportedActors exportedActors;
  private final boolean isDevelopment;
  private final ProtocolVersions versions;
  private final ConflictingMemberDetector conflictDetector;
  private final AddressChecks addressChecks = new AddressChecks(this::identify);
  private final NeverConnectedClientDetector neverConnectedClients =
      new NeverConnectedClientDetector();
  private @Nullable NettyNetwork network;

  /// Runs the checks that are repeated every second. This thread may run code of the program.
  private final ScheduledThreadPoolExecutor checks =
      new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().name("talma-checks").factory());

  /// @param end starts to close the node, without waiting
  /// @param memory the engine of a development cluster; null for other clusters
  /// @param versions the versions of the protocol that the node may use
  NodeWiring(
      ClusterSettings settings,
      NodeId id,
      Gateway gateway,
      Runnable end,
      @Nullable MemoryViewStore memory,
      ProtocolVersions versions) {
    this.settings = settings;
    this.versions = versions;
    this.end = end;
    this.id = id;
    this.engine =
        MembershipBackend.of(
            settings,
            id,
            memory,
            detail -> gateway.local().problems().report(Problem.Kind.LOST_COMMITS, "", detail));
    this.isDevelopment = memory != null;
    this.gateway = gateway;
    this.roleHostHistory = new RoleHostHistory(settings.system().timeSource());
    if (settings.isClient()) {
      gateway.runNoNamedActors();
    }
    for (ActorType<?> type : settings.types()) {
      gateway.learn(type);
      types.put(type.name(), type);
    }
    SystemMessageTypes systemMessageTypes =
        new SystemMessageTypes(types.values().stream().<Class<?>>map(ActorType::protocol).toList());
    this.schema =
        SerializableTypeRegistry.ofRoots(SerializableRoots.of(settings, systemMessageTypes));
    PeerTypeCatalog catalog = PeerTypeCatalog.of(settings, schema.table());
    this.catalogBytes = catalog.bytes();
    this.encoder =
        new OutboundEncoder(
            id,
            links,
            pendingAsks,
            new FrameSender(settings.outbound(), traffic),
            traffic,
            this::isOwnShutdown);
    EnvelopeDispatcher dispatcher = new EnvelopeDispatcher(gateway, encoder, traffic);
    this.exportedActors = new ExportedActors(id, gateway, links, encoder);
    this.driver =
        new PlacementDriver(
            new Placement(id, settings.minMembers()),
            links,
            encoder,
            all -> views().updateReport(report -> report.with(all)),
            () -> views().isValid());
    this.router =
        new NamedActorRouter(
            settings.clusterName(),
            Map.copyOf(types),
            dispatcher,
            links,
            driver,
            new MessageSizes(schema, systemMessageTypes),
            settings.leaveTimeout());
    this.resolver =
        new NodeRefResolver(id, settings.clusterName(), gateway, exportedActors, router);
    this.members = new Members(this::self, this::membership);
    List<String> seeds = hasSeeds() ? settings.seeds() : List.of();
    this.membership =
        new Membership(id, seeds.stream().map(Address::parse).toList(), settings.timing(), members);
    this.viewChangeNotifier = new ViewChangeNotifier(id, this);
    this.views =
        new AgreementDriver(
            id,
            engine,
            membership::founders,
            isDevelopment ? null : addressChecks,
            viewChangeNotifier);
    this.unreachableMembers = new UnreachableMembers(id, this, pendingAsks);
    membership.onSuspicions(all -> {
      views.updateReport(report -> report.withSuspects(all));
      unreachableMembers.suspects(all.keySet());
    });
    this.conflictDetector =
        new ConflictingMemberDetector(
            id,
            member -> views.isConfirmed(member.id()) && refusal(member).isPresent(),
            settings.timing().lease(),
            System.nanoTime());
    this.leases =
        new NamedLeases(
            id, all -> views.updateReport(report -> report.withLeases(all)), views::isValid);
    AtomicInteger busyActors = new AtomicInteger();
    this.linkRegistry =
        new PeerLinkRegistry(
            schema,
            NetworkSettingsMapper.messages(settings),
            new TypeCompatibilityCheck(
                id,
                Map.copyOf(types),
                catalog,
                mismatch ->
                    log.atLevel(mismatch.isHarmless() ? Level.INFO : Level.ERROR)
                        .log(mismatch.why())),
            (channel, codec) ->
                new PeerLink(
                    channel,
                    codec,
                    resolver,
                    systemMessageTypes,
                    new InboundFlowControl(
                        settings.outbound().bytes() / 2,
                        busyActors,
                        nodeMessage -> encoder.tell(channel.peer(), nodeMessage))),
            new InboundFrameHandler(dispatcher, pendingAsks, exportedActors, router, driver),
            membership,
            views,
            new OfLinks());
  }

  private AgreementDriver views() {
    return views;
  }

  private Membership membership() {
    return membership;
  }

  private AgreedMember self() {
    return AgreedMember.of(id, capabilities(), 0);
  }

  private NodeCapabilities capabilities() {
    Duration lease = settings.timing().lease();
    if (settings.isClient()) {
      return new NodeCapabilities(versions, address(), 0, Set.of(), Map.of(), lease);
    }
    boolean isShared = settings.system().store().filter(Store::isShared).isPresent();
    Map<String, NodeCapabilities.Type> known = new HashMap<>();
    types.forEach((name, type) ->
        known.put(
            name, new NodeCapabilities.Type(type.role().orElse(""), type.isDurable() && isShared)));
    return new NodeCapabilities(
        versions, address(), settings.weight(), settings.roles(), known, lease);
  }

  boolean isClient() {
    return settings.isClient();
  }

  Address address() {
    if (network == null) {
      throw new IllegalStateException(id + " does not listen yet");
    }
    return network.address();
  }

  private CompletableFuture<NodeId> identify(Address at) {
    return Objects.requireNonNull(network).identify(at);
  }

  long controlFrames() {
    return network == null ? 0 : network.controlFrames();
  }

  // --- the start

  void start() {
    try {
      network =
          NettyNetwork.start(
              NetworkSettingsMapper.settings(settings, isDevelopment, versions),
              id,
              _ -> catalogBytes,
              linkRegistry);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The node " + settings.node() + " cannot start: " + e.getMessage(), e);
    }
    log.info(
        "The node {} of the cluster {} listens, and other nodes reach it at {}, {} TLS."
            + " Its roles are {}, its weight is {}{}",
        settings.node(),
        settings.clusterName(),
        address(),
        settings.tls().isPresent() ? "with" : "without",
        new TreeSet<>(settings.roles()),
        settings.weight(),
        engineInWords());
    membership.start(network);
    views.start(NodeReport.of(capabilities()), migration());
    // Lets the thread end with the node.
    checks.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    var _ =
        checks.scheduleWithFixedDelay(SerialExecutor.guarded(this::check), 1, 1, TimeUnit.SECONDS);
    // With a database, the first node after a crash of all nodes has to wait for their leases.
    Duration formation =
        engine.store().isPresent() ? FORMATION.plus(settings.timing().lease()) : FORMATION;
    var _ =
        checks.schedule(() -> logNotJoined(formation), formation.toNanos(), TimeUnit.NANOSECONDS);
    Runnable quorum = SerialExecutor.guarded(new QuorumCheck(this, formation)::run);
    var _ = checks.scheduleWithFixedDelay(quorum, 1, 1, TimeUnit.SECONDS);
    if (settings.tls().isPresent()) {
      Runnable expiry =
          SerialExecutor.guarded(new CertificateCheck(network, gateway.local().problems())::run);
      var _ =
          checks.scheduleWithFixedDelay(
              expiry, 1, CertificateCheck.PERIOD_SECONDS, TimeUnit.SECONDS);
    }
  }

  /// {@return see [StoreDatabase#migration()]} Only durable types make a node use its store.
  CompletableFuture<?> migration() {
    StoreDatabase database =
        isClient() || types.values().stream().noneMatch(ActorType::isDurable)
            ? null
            : settings
                .system()
                .store()
                .flatMap(it -> StoreFeatures.of(it, StoreDatabase.class))
                .orElse(null);
    return database != null
        ? database.migration().toCompletableFuture()
        : CompletableFuture.completedFuture(true);
  }

  boolean hasRole(String role) {
    return settings.roles().contains(role);
  }

  private String engineInWords() {
    if (settings.postgres().isPresent()) {
      return ", and PostgreSQL keeps its view";
    }
    return hasSeeds() ? ", and its seeds are " + settings.seeds() : "";
  }

  boolean startsAlone() {
    return engine.store().isEmpty() && settings.seeds().isEmpty();
  }

  /// {@return see [dev.talma.remote.Extension#outage()]}
  Optional<String> outage() {
    RoutingTable routing = driver.routing();
    if (routing.isValid() || driver.closeReason().isPresent()) {
      return Optional.empty();
    }
    if (routing.owners().isPresent()) {
      return Optional.of(
          "This node has no lease, because it does not reach "
              + engine.shown(routing.owners().get().view()));
    }
    return Optional.of(
            "To join a cluster, this node has to reach a running member, or a majority of its seeds, "
                + settings.seeds())
        .filter(_ -> hasSeeds());
  }

  private boolean hasSeeds() {
    return engine.store().isEmpty() && !settings.seeds().isEmpty();
  }

  private void logNotJoined(Duration time) {
    if (driver.closeReason().isPresent() || !migration().isDone()) {
      return;
    }
    Optional<View> view = views.view();
    if (hasSeeds() && view.isEmpty()) {
      log.warn(
          "This node has not joined a cluster for {} s. It keeps trying its seeds, {}. Until then,"
              + " no named actors can be reached",
          time.toSeconds(),
          settings.seeds());
    } else if (engine.store().isPresent() && driver.routing().owners().isEmpty()) {
      log.warn(
          "This node has not joined a cluster for {} s. It needs the database, and a connection with"
              + " one of the members, {}. Until then, no named actors can be reached",
          time.toSeconds(),
          view.stream()
              .flatMap(known -> known.members().stream())
              .map(member -> member.id() + " at " + member.address())
              .toList());
    }
  }

  private void check() {
    if (isOpen()) {
      Optional<View> view = views.view();
      conflictDetector
          .living(view, this::hasSession, views.reachesEngine(), System.nanoTime())
          .flatMap(this::refusal)
          .or(() ->
              view.filter(known -> known.contains(id)).isEmpty()
                  ? membership.refusal()
                  : Optional.empty())
          .ifPresent(this::refused);
    }
    boolean storeFails = gateway.storeFails();
    views.updateReport(report -> report.withStoreFails(storeFails));
    pendingAsks.sweep(encoder::reaches);
    neverConnectedClients.check(this);
    unreachableMembers.report(addressChecks.failures());
  }

  boolean hasSession(NodeId node) {
    return network != null && network.session(node).isPresent();
  }

  /// {@return why this node cannot join a cluster with the given member; empty if it can}
  private Optional<String> refusal(AgreedMember member) {
    if (member.id().name().equals(id.name())) {
      return Optional.of(
          ("The name \"%s\" belongs to another running node, %s at %s. So this node, %s at %s, ends"
                  + " its membership. Start it with another name")
              .formatted(id.name(), member.id(), member.address(), id, address()));
    }
    return member.fits(versions)
        ? linkRegistry.typeMismatch(member.id())
        : Optional.of(versions.mismatch(id, member.id(), member.versions()));
  }

  /// Ends the attempts of this node to join the cluster, and closes this node.
  void refused(String why) {
    if (driver.closeReason().isPresent()) {
      return;
    }
    log.error("This node cannot be a member: {}", why);
    driver.close("The node " + id.name() + " cannot be a member: " + why);
    driver.beginLeave(closedNow());
    end.run();
  }

  // --- events

  /// Tells the parts of this node when a link with another node begins, and when the other node is
  /// lost.
  private final class OfLinks implements PeerLinkRegistry.Events {
    @Override
    public void onLinkOpened(PeerLink link) {
      driver.onLinkOpened(link);
    }

    @Override
    public void onPeerLost(PeerLink link) {
      NodeId peer = link.peer();
      boolean _ = links.remove(link);
      pendingAsks.lost(peer, "the connection with " + peer.name() + " was lost");
      exportedActors.lost(peer);
      router.watches().lost(peer);
    }
  }

  // --- the state of the node

  /// Returns whether this node is neither closed nor about to leave.
  boolean isOpen() {
    return driver.closeReason().isEmpty() && driver.leaveReason().isEmpty();
  }

  boolean isMember() {
    return views.view().filter(view -> view.contains(id)).isPresent();
  }

  /// Returns whether this node can deliver messages to named actors. The result stays true while
  /// other nodes join and leave.
  boolean isReady() {
    return isOpen()
        && driver.routing().isReady()
        && !views.awaitsVote()
        && unreachableMembers.cutOffFrom().isEmpty();
  }

  /// See [dev.talma.remote.Extension#idleStamp()].
  OptionalLong idleStamp() {
    OptionalLong tasks = driver.tasks.idleStamp();
    OptionalLong starts = router.activations().starts.idleStamp();
    return tasks.isPresent()
            && starts.isPresent()
            && links.all().stream().allMatch(link -> link.channel().isAllHandled())
        ? OptionalLong.of(tasks.getAsLong() + starts.getAsLong() + traffic.counters().received())
        : OptionalLong.empty();
  }

  /// Returns whether there are enough members, this node has a link with each of them, and it has
  /// got the actors that have to move here.
  boolean isFormed(int count) {
    driver.requireOpen();
    Optional<View> view = driver.routing().owners().map(ShardOwners::view);
    return view.isPresent()
        && view.get().members().stream().filter(AgreedMember::serves).count() >= count
        && driver.routing().isValid()
        && driver.haveAllArrived()
        && view.get().members().stream()
            .allMatch(each -> each.isClient() || encoder.reaches(each.id()));
  }

  /// Waits until a condition is true. {@return false if the time is over, or if the thread is
  /// interrupted}
  boolean await(BooleanSupplier condition, Duration most) {
    long end = System.nanoTime() + most.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(this, LOOK_NANOS);
    }
    return true;
  }

  // --- the end

  /// Lets other nodes take over the named actors of this node, while its running steps finish. Does not
  /// wait.
  void drain() {
    views.updateReport(report -> report.withDrains(true));
  }

  GracefulLeave gracefulLeave() {
    return new GracefulLeave(id, settings, this);
  }

  String closedNow() {
    return "The node " + id.name() + " is closed";
  }

  /// Returns whether the shutdown of this node has caused an exception. The program and other systems
  /// can throw a [SystemClosedException], too, but not with the reason of this node.
  private boolean isOwnShutdown(Throwable thrown) {
    return driver
        .closeReason()
        .or(driver::leaveReason)
        .filter(reason ->
            Causes.of(thrown)
                .limit(MAX_CAUSES)
                .anyMatch(it ->
                    it instanceof SystemClosedException
                        && String.valueOf(it.getMessage()).startsWith(reason)))
        .isPresent();
  }

  /// Fails all open asks of this node, with the reason that this node is closed. Call this method
  /// before the network is closed. Otherwise the askers would get the wrong reason: that the other
  /// nodes are lost.
  private void failAsks() {
    String why = driver.closeReason().orElseThrow();
    leases.close(why);
    router.close(why);
    pendingAsks.close(why);
  }

  /// Ends this node as `kill -9` ends a process. This method first cuts all connections, and then
  /// kills the actors. So no other node gets a report of how the actors end.
  void crash() {
    checks.shutdown();
    Optional.ofNullable(network).ifPresent(Network::cutOff);
    views.close();
    leases.resign();
    gateway.kill();
    driver.close(closedNow());
    failAsks();
    closeNetwork();
    membership.close();
  }

  /// Returns whether all messages and signals are sent, including the signals of actors that are
  /// just ending. When the network is closed, messages that are not sent yet are dropped.
  private boolean hasSentAll() {
    return network == null
        || (gateway.local().counters().ending() == 0
            && links.all().stream().allMatch(link -> link.channel().isClear(RECONNECTION.toNanos()))
            && network.waiting() == 0);
  }

  void close() {
    checks.shutdown();
    driver.close(closedNow());
    await(this::hasSentAll, FLUSH);
    failAsks();
    NodeLog.flush();
    // The members end their sessions when they remove this node. It must not connect again, and
    // then close in the middle of a handshake.
    membership.close();
    views.updateReport(report -> report.with(NodeReport.Phase.HAS_LEFT));
    await(() -> !views.isAwaited(), GOODBYE);
    views.close();
    await(views::isOver, GOODBYE);
    await(this::hasSentAll, GOODBYE);
    closeNetwork();
  }

  private void closeNetwork() {
    Optional.ofNullable(network).ifPresent(Network::close);
    linkRegistry.close();
    await(linkRegistry::isTerminated, FLUSH);
  }
}
