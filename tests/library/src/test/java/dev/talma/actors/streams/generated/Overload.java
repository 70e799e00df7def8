package dev.talma.actors.streams.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.actors.streams.Nodes;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Outbound;
import dev.talma.cluster.Timing;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Runs a lasting overload, and judges it. In each round, each source sends one event, but the node of
/// the readers decodes only a few. Each source also has a reader on its own node.
final class Overload implements AutoCloseable {
  private static final int READERS = 36;
  private static final int ROUNDS = 40;
  private static final int MIXED_ROUNDS = 4;
  private static final String PADDING = "x".repeat(2_000);

  // An event can reach only static fields while it is encoded or decoded.
  private static final ScopedValue<Boolean> AT_SOURCE = ScopedValue.newInstance();
  private static final AtomicInteger ENCODINGS = new AtomicInteger();
  private static final Gate DECODING = Gate.closed("decoding", Nodes.PATIENCE);

  /// All that a seed decides.
  ///
  /// @param sources how many sources the readers are divided among
  /// @param room about how many events fit into the connection
  /// @param perRound how many events the node of the readers decodes in a round
  record Shape(
      int sources,
      int room,
      int perRound,
      boolean limitsBytes,
      Outbound.WhenFull whenFull,
      boolean isDurable) {
    static Shape of(long seed) {
      var random = new SplittableRandom(seed);
      return new Shape(
          List.of(1, READERS, 4, 12).get(Math.floorMod(seed, 4)),
          random.nextInt(6, 13),
          random.nextInt(5, 8),
          random.nextBoolean(),
          Plan.pick(random, Outbound.WhenFull.values()),
          random.nextBoolean());
    }

    Shape withByteLimit() {
      return new Shape(sources, room, perRound, true, whenFull, isDurable);
    }

    Outbound outbound() {
      Outbound base = Outbound.defaults().withWhenFull(whenFull);
      return limitsBytes ? base.withBytes(room * (PADDING.length() + 200L)) : base.withFrames(room);
    }

    /// {@return how many events a reader may miss in a row} Its next turn comes after those of all
    /// other readers. The events in the connection, and their late confirmations, can add to that.
    int maxMissed() {
      return (READERS + 3 * room) / perRound + 3;
    }
  }

  record Board(int version, String padding) {
    Board {
      if (!AT_SOURCE.isBound()) {
        try {
          DECODING.pass();
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    public String padding() {
      ENCODINGS.incrementAndGet();
      return padding;
    }

    static Board of(int version, String padding) {
      return ScopedValue.where(AT_SOURCE, true).call(() -> new Board(version, padding));
    }
  }

  sealed interface Game {}

  record Watch(ActorRef<Board> to) implements Game, Subscribe<Game, Board> {}

  record Change(int version, int size) implements Game {}

  /// Gives the node of the sources a receiver of ordinary messages.
  record Connect(ActorRef<Board> to) implements Game {}

  private final CompletableFuture<ActorRef<Board>> uploads = new CompletableFuture<>();
  private final Shape shape;
  private final ActorType<Game> type;
  private final DevelopmentCluster cluster;

  Overload(Shape shape) {
    this.shape = shape;
    var plain = ActorType.of("game", Game.class, () -> Actor.handler(() -> this::handle));
    type = shape.isDurable ? plain.withState(Integer.class).durable() : plain;
    DECODING.open();
    var store = new MemoryStore();
    cluster =
        DevelopmentCluster.start(
            1,
            node ->
                node.withTypes(type)
                    .withTiming(Timing.wan())
                    .withOutbound(shape.outbound())
                    .withSystem(system -> system.withStore(store)));
  }

  private void handle(Game message, Context<Game> ctx) {
    var pages = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch -> pages.add(watch, Board.of(0, PADDING));
      case Change(int version, int size) -> pages.send(Board.of(version, "x".repeat(size)));
      case Connect(ActorRef<Board> to) -> uploads.complete(to);
    }
  }

  void run() {
    Cluster front = cluster.add(ClusterSettings::withClient);
    List<Probe<Board>> near = read(cluster.node(0), shape.sources);
    List<Probe<Board>> far = read(front, READERS);
    DECODING.shut();
    long decodedBefore = DECODING.passed();
    ENCODINGS.set(0);

    for (int version = 1; version <= ROUNDS; version++) {
      for (int source = 0; source < shape.sources; source++) {
        cluster.node(0).actor(type, "game-" + source).send(new Change(version, PADDING.length()));
      }
      for (Probe<Board> reader : near) { // while the connection is full
        assertEquals(version, reader.receive().version());
      }
      DECODING.letPass(shape.perRound);
      DECODING.awaitPassed(decodedBefore + (long) version * shape.perRound);
    }
    DECODING.open();

    for (Probe<Board> reader : far) {
      int missed = longestRunOfMissedEvents(reader);
      assertTrue(
          missed <= shape.maxMissed(), reader + " has missed " + missed + " events in a row");
    }
    // An encoding is wasted if it finds that the connection has just become full.
    long wasted = ENCODINGS.get() - (DECODING.passed() - decodedBefore);
    assertTrue(wasted <= ROUNDS + shape.sources, wasted + " encoded events were not sent");
  }

  /// Keeps the connection so full of ordinary messages that the large events of some readers do not fit.
  /// The small events of the other readers must arrive meanwhile, and the large ones afterwards.
  void runWithMixedSizes(SplittableRandom random) {
    Cluster front = cluster.add(ClusterSettings::withClient);
    Cluster home = cluster.node(0);
    List<Probe<Board>> small = read(front, READERS);
    List<Probe<Board>> large =
        IntStream.range(0, random.nextInt(1, 4))
            .mapToObj(i -> reader(front, "map-" + i, "map"))
            .toList();
    int largeSize = (int) (shape.outbound().bytes() * random.nextInt(40, 46) / 100);
    front
        .actor(type, "map")
        .send(new Connect(front.spawn(Actor.handler(Board.class, () -> (_, _) -> {}))));
    Await.until("the sources can send ordinary messages", Nodes.PATIENCE, uploads::isDone);
    DECODING.shut();
    fillConnection();

    for (int round = 1; round <= MIXED_ROUNDS; round++) {
      home.actor(type, "map").send(new Change(round, largeSize));
      for (int source = 0; source < shape.sources; source++) {
        home.actor(type, "game-" + source).send(new Change(round, random.nextInt(300)));
      }
      awaitVersion(small, round, this::replaceOneFrame);
    }
    DECODING.open();

    awaitVersion(large, MIXED_ROUNDS, () -> {});
  }

  private void replaceOneFrame() {
    fillConnection();
    if (DECODING.waiting() > 0) {
      long passed = DECODING.passed();
      DECODING.letOnePass();
      DECODING.awaitPassed(passed + 1);
    }
  }

  private void fillConnection() {
    for (int i = 0; i <= shape.room; i++) {
      boolean _ = uploads.join().trySend(Board.of(0, PADDING));
    }
  }

  private static void awaitVersion(List<Probe<Board>> readers, int version, Runnable meanwhile) {
    List<Probe<Board>> behind = new ArrayList<>(readers);
    Await.until(
        "each reader has the event " + version,
        Nodes.PATIENCE,
        () -> {
          meanwhile.run();
          behind.removeIf(it -> it.drain().stream().anyMatch(board -> board.version() == version));
          return behind.isEmpty();
        });
  }

  /// Lets most pages wait for their turn, and then sends small events to a default stream.
  void runBesideAFeed() {
    Cluster front = cluster.add(ClusterSettings::withClient);
    Cluster home = cluster.node(0);
    Probe<Board> far = Probe.in(front, "feed", ActorStream.of(front, type, "feed", Watch::new));
    assertEquals(0, far.receive().version());
    List<Probe<Board>> _ = read(front, READERS);
    // A source serves its readers in the order of their arrival, so these two come last.
    Probe<Board> nearPage = reader(home, 0);
    Probe<Board> near = Probe.in(home, "feed", ActorStream.of(home, type, "feed", Watch::new));
    assertEquals(0, near.receive().version());
    DECODING.shut();

    home.actor(type, "game-0").send(new Change(1, PADDING.length()));
    assertEquals(1, nearPage.receive().version());
    for (int version = 1; version <= 3; version++) {
      home.actor(type, "feed").send(new Change(version, 0));
      assertEquals(version, near.receive().version());
    }
    DECODING.open();

    for (int version = 1; version <= 3; version++) {
      assertEquals(version, far.receive().version());
    }
  }

  private List<Probe<Board>> read(Cluster node, int count) {
    return IntStream.range(0, count).mapToObj(number -> reader(node, number)).toList();
  }

  private Probe<Board> reader(Cluster node, int number) {
    return reader(node, "reader-" + number, "game-" + number % shape.sources);
  }

  private Probe<Board> reader(Cluster node, String name, String source) {
    ActorStream<Board> stream = ActorStream.of(node, type, source, Watch::new);
    Probe<Board> reader = Probe.in(node, name, stream.latestOnly().withBuffer(ROUNDS));
    assertEquals(0, reader.receive().version());
    return reader;
  }

  private static int longestRunOfMissedEvents(Probe<Board> reader) {
    List<Integer> versions = new ArrayList<>(List.of(0));
    Await.until(
        reader + " has the last event",
        Nodes.PATIENCE,
        () -> {
          reader.drain().forEach(board -> versions.add(board.version()));
          return versions.getLast() == ROUNDS;
        });
    return IntStream.range(1, versions.size())
        .map(i -> versions.get(i) - versions.get(i - 1) - 1)
        .max()
        .orElseThrow();
  }

  @Override
  public void close() {
    DECODING.open();
    cluster.close();
  }
}
