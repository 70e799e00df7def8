package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.StubSession;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RejoinTest {
  private static final Address NOBODY = new Address("127.0.0.1", 9999);

  private final Loop loop = new Loop("test");
  private final Fake network = new Fake();
  private final Rejoin rejoin = new Rejoin(loop, () -> network, Duration.ofMillis(20));

  @AfterEach
  void end() {
    loop.end();
  }

  @Test
  void seedIsTriedAgainWhenItsSessionHasEnded() {
    loop.execute(() -> rejoin.seeds(List.of(seed(1), NOBODY)));
    await("found", () -> rejoin.founders().reached().size() == 1);
    network.sessions.get(seed(1)).close("over");
    await("found again", () -> network.tries(seed(1)) == 2);
  }

  /// Each look-up of a seed asks the network for the address of this node, because the seed may be
  /// this node. So the number of these questions shows how many seeds were looked up.
  @Test
  void seedsWithSessionAreNotLookedUpAgain() {
    List<Address> seeds = IntStream.rangeClosed(1, 50).mapToObj(RejoinTest::seed).toList();
    loop.execute(() -> rejoin.seeds(Stream.concat(seeds.stream(), Stream.of(NOBODY)).toList()));
    await("all seeds are found", () -> rejoin.founders().reached().size() == seeds.size());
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

  /// A network that reaches every address except one.
  private static final class Fake implements Network {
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
    public CompletableFuture<Session> connect(Address to, Address relay) {
      return CompletableFuture.failedFuture(new IOException("no relays"));
    }

    @Override
    public CompletableFuture<Session> connect(Address address) {
      tries.merge(address, 1, Integer::sum);
      if (address.equals(NOBODY)) {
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
    public Offer offer(Lane lane, Frame frame) {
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
