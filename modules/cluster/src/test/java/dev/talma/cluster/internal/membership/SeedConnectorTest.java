package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.StubSession;
import dev.talma.cluster.internal.transport.UncachedDnsResolver;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeedConnectorTest {
  private static final Address NOBODY = new Address("127.0.0.1", 9999);

  private final MembershipEventLoop loop = new MembershipEventLoop("test");
  private final Fake network = new Fake();
  private final Map<String, List<String>> dns = new ConcurrentHashMap<>();
  private SeedConnector seedConnector;

  private void start(List<Address> seeds) {
    seedConnector =
        new SeedConnector(loop, () -> network, seeds, Duration.ofMillis(20), this::resolve);
    loop.execute(seedConnector::start);
  }

  private List<InetAddress> resolve(String host) throws UnknownHostException {
    if (UncachedDnsResolver.isName(host) && !dns.containsKey(host)) {
      throw new UnknownHostException(host);
    }
    return dns.getOrDefault(host, List.of(host)).stream().map(InetAddress::ofLiteral).toList();
  }

  private void awaitFounders(int count, boolean hasSelf, int reached) {
    Await.untilPasses(
        Duration.ofSeconds(20),
        () -> {
          FoundingNodes now = seedConnector.founders();
          assertEquals(
              List.of(count, hasSelf, reached),
              List.of(now.count(), now.hasSelf(), now.reached().size()));
        });
  }

  @Test
  @Tag("C-25")
  void hostWithIpv4AndIpv6AddressCountsOnce() {
    dns.put("both", List.of("::1", "127.0.0.1"));
    start(Address.parseAll("both:8888, both:1, both:9999"));
    awaitFounders(3, true, 1);
  }

  @Test
  @Tag("C-25")
  void twoSeedsOfOneNodeCountOnce() {
    dns.put("alias", List.of("127.0.0.1"));
    dns.put("two-cards", List.of("127.0.0.2", "127.0.0.3"));
    start(Address.parseAll("alias:9999 127.0.0.1:9999 two-cards:1 alias:8888 127.0.0.1:8888"));
    awaitFounders(3, true, 1);
  }

  @Test
  @Tag("C-25")
  void nameOfSeveralNodesCountsEachOfThemOnce() {
    dns.put("service", List.of("127.0.0.1", "127.0.0.2", "127.0.0.3", "::1", "::2", "::3"));
    start(Address.parseAll("service:9999 127.0.0.2:9999 127.0.0.1:1"));
    awaitFounders(4, false, 1);
  }

  @Test
  void eachAddressOfNameIsTriedUnderThatName() {
    dns.put("service", List.of("127.0.0.2", "127.0.0.3"));
    start(Address.parseAll("service:9999"));
    await("both are tried", () -> network.hosts.size() == 2);
    assertEquals(Map.of("127.0.0.2", "service", "127.0.0.3", "service"), network.hosts);
  }

  @Test
  void changedEntryIsFollowed() {
    start(Address.parseAll("late:9999 late:8888"));
    await("tried", () -> network.tries(new Address("late", 9999)) > 0);
    awaitFounders(2, false, 1);
    dns.put("late", List.of("127.0.0.2", "127.0.0.3"));
    await("new address is tried", () -> network.tries(new Address("127.0.0.3", 9999)) > 0);
  }

  @Test
  void nodeWithSeedsIsNeverAlone() {
    var seeds = List.of(seed(1), seed(2));
    assertEquals(
        new FoundingNodes(2, false, Set.of()),
        new SeedConnector(loop, () -> network, seeds, Duration.ofMillis(20), this::resolve)
            .founders());
  }

  @AfterEach
  void end() {
    loop.end();
  }

  @Test
  void seedIsTriedAgainWhenItsSessionHasEnded() {
    start(List.of(seed(1), NOBODY));
    await("found", () -> seedConnector.founders().reached().size() == 1);
    network.sessions.get(seed(1)).close("over");
    await("found again", () -> network.tries(seed(1)) == 2);
  }

  /// Each look-up of a seed asks the network for the address of this node, because the seed may be
  /// this node. So the number of these questions shows how many seeds were looked up.
  @Test
  void seedsWithSessionAreNotLookedUpAgain() {
    List<Address> seeds = IntStream.rangeClosed(1, 50).mapToObj(SeedConnectorTest::seed).toList();
    start(Stream.concat(seeds.stream(), Stream.of(NOBODY)).toList());
    await("all seeds are found", () -> seedConnector.founders().reached().size() == seeds.size());
    int tries = network.tries(NOBODY);
    int questions = network.questions.get();
    await("the missing seed is tried again", () -> network.tries(NOBODY) >= tries + 8);
    int more = network.questions.get() - questions;
    assertTrue(more < 2 * seeds.size(), () -> "asked " + more + " times for the own address");
  }

  private static Address seed(int port) {
    return new Address("127.0.0.1", port);
  }

  private static void await(String what, BooleanSupplier condition) {
    Await.until(what, Duration.ofSeconds(20), condition::getAsBoolean);
  }

  /// A network that reaches every port except one. Each port is one node.
  private static final class Fake implements Network {
    final Map<String, String> hosts = new ConcurrentHashMap<>();
    final Map<Address, FakeSession> sessions = new ConcurrentHashMap<>();
    final Map<Address, Integer> tries = new ConcurrentHashMap<>();
    final AtomicInteger questions = new AtomicInteger();

    int tries(Address address) {
      return tries.getOrDefault(address, 0);
    }

    @Override
    public NodeId self() {
      return new NodeId("self", "1");
    }

    @Override
    public Address address() {
      questions.incrementAndGet();
      return new Address("127.0.0.1", 8888);
    }

    @Override
    public Optional<Session> session(NodeId peer) {
      return Optional.empty();
    }

    @Override
    public CompletableFuture<Session> connectDirectly(Address to) {
      return connect(to);
    }

    @Override
    public CompletableFuture<Session> connectAs(Address address, String host) {
      hosts.put(address.host(), host);
      return connect(address);
    }

    @Override
    public CompletableFuture<Session> connect(Address to, Address relay) {
      return CompletableFuture.failedFuture(new IOException("no relays"));
    }

    @Override
    public CompletableFuture<Session> connect(Address address) {
      tries.merge(address, 1, Integer::sum);
      if (address.port() == NOBODY.port()) {
        return CompletableFuture.failedFuture(new IOException("nobody there"));
      }
      FakeSession session = new FakeSession(address);
      sessions.put(address, session);
      return CompletableFuture.completedFuture(session);
    }

    @Override
    public long waiting() {
      return 0;
    }

    @Override
    public void cutOff() {}

    @Override
    public void close() {}
  }

  private static final class FakeSession extends StubSession {
    private final Address address;
    private volatile boolean open = true;

    FakeSession(Address address) {
      this.address = address;
    }

    @Override
    public NodeId peer() {
      return new NodeId("n" + address.port(), "1");
    }

    @Override
    public Address address() {
      return address;
    }

    @Override
    public Offer offer(TrafficClass trafficClass, Frame frame) {
      return Offer.ACCEPTED;
    }

    @Override
    public boolean isOpen() {
      return open;
    }

    @Override
    public void close(String why) {
      open = false;
    }
  }
}
