package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.membership.ResolvedSeed.Endpoint;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.TlsRejectedException;
import dev.talma.cluster.internal.transport.UncachedDnsResolver;
import dev.talma.cluster.internal.transport.VersionMisfitException;
import dev.talma.plumbing.Pauses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens sessions with the seeds, and never stops trying. So a new node finds the cluster, and
/// nodes may start in any order.
///
/// *Threading*: only the thread of [MembershipEventLoop] calls the methods, except [#founders()]
/// and [#refusal()].
///
/// One timer serves all seeds, because there can be many seeds: each node may have all other nodes
/// as its seeds.
final class SeedConnector {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");
  private static final Duration FIRST_WAIT = Duration.ofMillis(100);

  /// The time between two look-ups of a name whose nodes are all connected. The name may get
  /// further nodes.
  private static final Duration CONNECTED_WAIT = Duration.ofSeconds(5);

  private final MembershipEventLoop loop;
  private final Supplier<Network> network;
  private final Duration interval;
  private final Resolver resolver;
  private final Map<Address, Entry> entries = new LinkedHashMap<>();
  private Duration wait = FIRST_WAIT;
  private volatile FoundingNodes founders;
  private volatile Optional<String> refusal = Optional.empty();

  /// Looks up the IP addresses of a host. It may block.
  interface Resolver {
    List<InetAddress> resolve(String host) throws UnknownHostException;
  }

  /// @param interval the longest pause between two tries
  SeedConnector(
      MembershipEventLoop loop,
      Supplier<Network> network,
      List<Address> seeds,
      Duration interval,
      Resolver resolver) {
    this.loop = loop;
    this.network = network;
    this.interval = interval;
    this.resolver = resolver;
    seeds.forEach(seed -> entries.put(seed, new Entry(seed)));
    founders =
        seeds.isEmpty()
            ? FoundingNodes.alone()
            : new FoundingNodes(entries.size(), false, Set.of());
  }

  /// An entry of the list of seeds.
  private static final class Entry {
    final Address address;

    /// The result of the last successful look-up.
    ResolvedSeed seed;

    /// For each endpoint, the last session. It says which node was there, even if it has ended.
    final Map<Endpoint, Session> sessions = new HashMap<>();

    final Set<Endpoint> trying = new HashSet<>();

    /// For each endpoint whose node has no version of the protocol in common with this node: the
    /// reason in words.
    final Map<Endpoint, String> mismatches = new HashMap<>();

    boolean isLookingUp;
    long lookedUpAt;

    /// Whether failed tries are not logged as warnings, because the seed was reached before, or a
    /// warning was logged already.
    boolean quiet;

    /// Whether a failure of TLS has been logged since the last session.
    boolean hasLoggedTls;

    Entry(Address address) {
      this.address = address;
      this.seed = ResolvedSeed.unresolved(address, false);
    }

    boolean isMissing(Endpoint endpoint) {
      Session session = sessions.get(endpoint);
      return !endpoint.isOwn() && (session == null || !session.isOpen());
    }
  }

  /// Begins to connect with the seeds.
  void start() {
    Address own = network.get().address();
    Entry entry = entries.get(own);
    if (entry != null) {
      entry.seed = ResolvedSeed.unresolved(own, true); // even if its name is not in the DNS yet
    }
    if (!entries.isEmpty()) {
      count();
      entries.values().forEach(this::lookUp);
      var _ = loop.after(MembershipEventLoop.about(nextWait()), this::lookAtAll);
    }
  }

  /// {@return the nodes that can create a cluster} Every thread may call this method.
  FoundingNodes founders() {
    return founders;
  }

  /// {@return the reason if this node can neither join nor create a cluster, because it has a
  /// version of the protocol in common with too few seeds; empty otherwise} Every thread may call
  /// this method.
  Optional<String> refusal() {
    return refusal;
  }

  /// Counts the nodes for which the seeds stand. A node counts once: by its identity if this node
  /// has met it, and otherwise by its IP address.
  private void count() {
    NodeId self = network.get().self();
    Map<Address, NodeId> met = new HashMap<>();
    Map<Address, String> mismatches = new HashMap<>();
    Set<NodeId> reached = new HashSet<>();
    for (Entry entry : entries.values()) {
      entry.sessions.forEach((endpoint, session) -> met.put(endpoint.key(), session.peer()));
      entry.sessions.values().stream().filter(Session::isOpen).forEach(s -> reached.add(s.peer()));
      entry.mismatches.forEach((endpoint, why) -> mismatches.put(endpoint.key(), why));
      entry.seed.endpoints().stream().filter(Endpoint::isOwn).forEach(e -> met.put(e.key(), self));
    }
    Set<Address> unknown = new HashSet<>();
    for (Entry entry : entries.values()) {
      List<Address> keys = entry.seed.endpoints().stream().map(Endpoint::key).toList();
      long known = keys.stream().filter(met::containsKey).map(met::get).distinct().count();
      long others = Math.max(0, entry.seed.nodes() - known);
      keys.stream().filter(key -> !met.containsKey(key)).limit(others).forEach(unknown::add);
    }
    int count = Set.copyOf(met.values()).size() + unknown.size();
    founders = new FoundingNodes(count, met.containsValue(self), reached);
    long unfit =
        mismatches.keySet().stream()
            .filter(key -> unknown.contains(key) || met.containsKey(key))
            .count();
    refusal =
        2 * (count - unfit) > count ? Optional.empty() : mismatches.values().stream().findFirst();
  }

  private Duration nextWait() {
    Duration next = wait;
    wait = Pauses.next(wait, interval);
    return next;
  }

  private void lookAtAll() {
    // first, so that no error ends the loop
    var _ = loop.after(MembershipEventLoop.about(nextWait()), this::lookAtAll);
    for (Entry entry : entries.values()) {
      boolean isOld = System.nanoTime() - entry.lookedUpAt > CONNECTED_WAIT.toNanos();
      if (entry.seed.endpoints().stream().anyMatch(entry::isMissing)
          || (isOld && UncachedDnsResolver.isName(entry.address.host()))) {
        lookUp(entry);
      }
    }
  }

  private void lookUp(Entry entry) {
    if (!entry.isLookingUp) {
      entry.isLookingUp = true;
      ResolvedSeed last = entry.seed;
      Thread.startVirtualThread(() -> {
        ResolvedSeed[] found = {last};
        try {
          found[0] = resolve(entry.address);
        } catch (UnknownHostException e) { // the connection fails, too, and its error says why
          LOG.trace("To be tried again", e);
        } finally {
          loop.execute(() -> lookedUp(entry, found[0]));
        }
      });
    }
  }

  private ResolvedSeed resolve(Address seed) throws UnknownHostException {
    Network started = network.get();
    Address own = started.address();
    List<InetAddress> ips = resolver.resolve(seed.host());
    List<InetAddress> advertised = seed.equals(own) ? ips : advertised(own, seed.port());
    return ResolvedSeed.of(
        seed,
        ips,
        ip -> advertised.contains(ip) || started.listensAt(new InetSocketAddress(ip, seed.port())));
  }

  /// {@return the IP addresses at which other nodes reach this node with a port}
  private List<InetAddress> advertised(Address own, int port) {
    try {
      return own.port() == port ? resolver.resolve(own.host()) : List.of();
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  private void lookedUp(Entry entry, ResolvedSeed seed) {
    entry.isLookingUp = false;
    entry.lookedUpAt = System.nanoTime();
    entry.seed = seed;
    entry.sessions.keySet().retainAll(seed.endpoints());
    entry.mismatches.keySet().retainAll(seed.endpoints());
    seed.endpoints().forEach(endpoint -> connect(entry, endpoint));
    count();
  }

  private void connect(Entry entry, Endpoint endpoint) {
    if (entry.isMissing(endpoint) && entry.trying.add(endpoint)) {
      var _ =
          network
              .get()
              .connectAs(endpoint.address(), entry.address.host())
              .whenComplete((session, failure) ->
                  loop.execute(() -> tried(entry, endpoint, session, failure)));
    }
  }

  private void tried(
      Entry entry, Endpoint endpoint, @Nullable Session session, @Nullable Throwable failure) {
    entry.trying.remove(endpoint);
    if (!entry.seed.endpoints().contains(endpoint)) {
      return; // the name has other IP addresses by now
    }
    entry.mismatches.remove(endpoint);
    if (session != null) {
      entry.sessions.put(endpoint, session);
      entry.quiet = true;
      entry.hasLoggedTls = false;
      count();
      return;
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof VersionMisfitException mismatch) {
      entry.mismatches.put(endpoint, String.valueOf(mismatch.getMessage()));
    }
    count();
    Address address = endpoint.address();
    // An earlier line may only have said that the seed did not run yet.
    boolean isNewTlsFailure = cause instanceof TlsRejectedException && !entry.hasLoggedTls;
    if (isNewTlsFailure || (!entry.quiet && wait.equals(interval))) {
      entry.quiet = true;
      entry.hasLoggedTls |= isNewTlsFailure;
      LOG.warn(
          "The seed {} cannot be reached; it is tried every {} ms. {}",
          address,
          interval.toMillis(),
          String.valueOf(cause));
    } else {
      LOG.debug("{} cannot be reached: {}", address, String.valueOf(failure));
    }
  }
}
