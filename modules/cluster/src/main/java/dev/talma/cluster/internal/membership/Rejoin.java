package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Founders;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.VersionMisfitException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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
/// *Threading*: only the thread of [Loop] calls the methods, except [#founders()] and [#refusal()].
///
/// One timer serves all seeds, because there can be many seeds: each node may have all other nodes
/// as its seeds.
final class Rejoin {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");
  private static final Duration FIRST_WAIT = Duration.ofMillis(100);

  private final Loop loop;
  private final Supplier<Network> network;
  private final Duration interval;
  private final List<Seed> seeds = new ArrayList<>();
  private Duration wait = FIRST_WAIT;

  /// How many seeds have the address of this node itself.
  private int own;

  private volatile Founders founders = Founders.alone();
  private volatile Optional<String> refusal = Optional.empty();

  /// @param interval the longest pause between two tries
  Rejoin(Loop loop, Supplier<Network> network, Duration interval) {
    this.loop = loop;
    this.network = network;
    this.interval = interval;
  }

  private static final class Seed {
    final Address address;
    final boolean isName;
    final Map<Address, Session> sessions = new HashMap<>();
    final Set<Address> trying = new HashSet<>();

    /// For the address of each node that has no version of the protocol in common with this node:
    /// the reason in words.
    final Map<Address, String> misfits = new HashMap<>();

    /// The resolved addresses.
    Set<Address> addresses = Set.of();

    /// Whether one of the resolved addresses was that of this node.
    volatile boolean isOwn;

    /// Whether failed tries are not logged as warnings, because the seed was reached before, or a
    /// warning was logged already.
    boolean quiet;

    Seed(Address address) {
      this.address = address;
      this.isName = isName(address.host());
    }

    private static boolean isName(String host) {
      try {
        InetAddress _ = InetAddress.ofLiteral(host);
        return false;
      } catch (IllegalArgumentException e) {
        return true;
      }
    }

    boolean isConnected(Address resolved) {
      Session session = sessions.get(resolved);
      return session != null && session.isOpen();
    }
  }

  void seeds(List<Address> addresses) {
    for (Address address : addresses) {
      if (address.equals(network.get().address())) {
        own++;
      } else {
        seeds.add(new Seed(address));
      }
    }
    count();
    if (!seeds.isEmpty()) {
      lookAtAll();
    }
  }

  /// {@return the nodes that can create a cluster} Every thread may call this method.
  Founders founders() {
    return founders;
  }

  /// {@return the reason if this node can neither join nor create a cluster, because it has a
  /// version of the protocol in common with too few seeds; empty otherwise} Every thread may call
  /// this method.
  Optional<String> refusal() {
    return refusal;
  }

  /// Counts the addresses of the seeds, and the nodes that were reached there.
  private void count() {
    int count = own;
    boolean hasSelf = own > 0;
    Set<NodeId> reached = new HashSet<>();
    List<String> misfits = new ArrayList<>();
    for (Seed seed : seeds) {
      count += Math.max(seed.isOwn ? 0 : 1, seed.addresses.size()) + (seed.isOwn ? 1 : 0);
      hasSelf |= seed.isOwn;
      misfits.addAll(seed.misfits.values());
      seed.sessions.values().removeIf(session -> !session.isOpen());
      seed.sessions.values().forEach(session -> reached.add(session.peer()));
    }
    founders = count == 0 ? Founders.alone() : new Founders(count, hasSelf, reached);
    refusal =
        2 * (count - misfits.size()) > count ? Optional.empty() : misfits.stream().findFirst();
  }

  private void lookAtAll() {
    var _ = loop.after(Loop.about(wait), this::lookAtAll); // first, so that no error ends the loop
    Duration twice = wait.multipliedBy(2);
    wait = twice.compareTo(interval) < 0 ? twice : interval;
    for (Seed seed : seeds) {
      // A host name may stand for several nodes, so one session is not enough.
      if (seed.isName || !seed.isConnected(seed.address)) {
        look(seed);
      }
    }
  }

  private void look(Seed seed) {
    Thread.startVirtualThread(
        () -> {
          Set<Address> resolved = resolve(seed); // the look-up may block
          loop.execute(
              () -> {
                seed.addresses = resolved;
                seed.misfits.keySet().retainAll(resolved);
                resolved.forEach(address -> connect(seed, address));
                count();
              });
        });
  }

  /// {@return the IP addresses of a host name, except this node's own address} Each IP address may
  /// belong to another node. If the host name has only one IP address, the result contains the host
  /// name instead.
  private Set<Address> resolve(Seed seed) {
    Address address = seed.address;
    Set<Address> all = new LinkedHashSet<>();
    try {
      InetAddress[] ips = InetAddress.getAllByName(address.host());
      for (InetAddress ip : ips) {
        if (isOwn(ip, address.port())) {
          seed.isOwn = true;
        } else {
          all.add(ips.length == 1 ? address : new Address(ip.getHostAddress(), address.port()));
        }
      }
    } catch (UnknownHostException e) {
      LOG.trace("To be tried again", e);
      all.add(address); // the connection attempt then fails, too, and its error says why
    }
    return all;
  }

  private boolean isOwn(InetAddress ip, int port) throws UnknownHostException {
    Address here = network.get().address();
    return port == here.port() && ip.equals(InetAddress.getByName(here.host()));
  }

  private void connect(Seed seed, Address address) {
    if (!seed.isConnected(address) && seed.trying.add(address)) {
      var _ =
          network
              .get()
              .connect(address)
              .whenComplete(
                  (session, failure) -> loop.execute(() -> tried(seed, address, session, failure)));
    }
  }

  private void tried(
      Seed seed, Address address, @Nullable Session session, @Nullable Throwable failure) {
    seed.trying.remove(address);
    if (session != null) {
      seed.sessions.put(address, session);
      seed.misfits.remove(address);
      seed.quiet = true;
      count();
      return;
    }
    seed.sessions.remove(address);
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof VersionMisfitException misfit) {
      seed.misfits.put(address, String.valueOf(misfit.getMessage()));
    } else {
      seed.misfits.remove(address);
    }
    count();
    if (!seed.quiet && wait.equals(interval)) {
      seed.quiet = true;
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
