package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static dev.talma.cluster.engines.PostgresEngineTest.allowConnections;
import static dev.talma.cluster.engines.PostgresEngineTest.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Outbound;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Senders continue while the cluster has no database. Each writer counts the lines that come in order.
@Tag("long")
@Timeout(180)
class OutageBacklogTest {
  private static final int MAX_MESSAGES = 100;
  private static final Duration MOMENT = Duration.ofMillis(100);

  sealed interface Writer {}

  record Line(int number, String text) implements Writer {}

  record Count() implements Writer, Request<Writer, Integer> {}

  record Pause() implements Writer {}

  private final Gate gate = Gate.closed("the writer", LONG);
  private final ActorType<Writer> writers =
      ActorType.of("writer", Writer.class, this::writer).withState(Integer.class);
  private final ActorType<Writer> boundedWriters =
      ActorType.of("bounded", Writer.class, () -> writer().bounded(5, Overflow.BLOCK))
          .withState(Integer.class);

  private PGSimpleDataSource source;
  private Nodes nodes;

  private Actor<Writer> writer() {
    return Actor.<Writer, Integer>stateful(
        () -> 0,
        (lines, message, ctx) -> {
          switch (message) {
            case Count count -> ctx.reply(count, lines);
            case Pause _ -> gate.pass();
            case Line _ -> {}
          }
          return message instanceof Line line && line.number() == lines ? lines + 1 : lines;
        });
  }

  private Cluster start(int count) throws Exception {
    Outbound limits =
        Outbound.defaults().withFrames(MAX_MESSAGES).withBytes(1_000_000).withPatience(MOMENT);
    source = TestPostgres.newDatabase("");
    nodes = on(source, s -> s.withTypes(writers, boundedWriters).withOutbound(limits)).start(count);
    nodes.awaitEndOfMoves();
    return nodes.get(0);
  }

  @AfterEach
  void close() throws Exception {
    gate.open();
    allowConnections(source, true);
    nodes.close();
  }

  private void beginOutage(int count) throws Exception {
    allowConnections(source, false);
    Await.until(
        "no node has a lease",
        LONG,
        () -> IntStream.range(0, count).noneMatch(i -> nodes.get(i).isReady()));
  }

  /// {@return how many lines were accepted, before a send has failed} Each writer gets one line.
  private static int sendUntilFull(List<ActorRef<Writer>> writers, String text) {
    var sent = new AtomicInteger();
    assertThrows(
        MailboxFullException.class,
        () -> {
          for (ActorRef<Writer> writer : writers) {
            writer.send(new Line(0, text));
            sent.incrementAndGet();
          }
        });
    return sent.get();
  }

  private List<ActorRef<Writer>> writersOn(Cluster owner, int count) {
    Cluster sender = nodes.get(0);
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "w" + i)
        .filter(it -> sender.owner(writers, it).orElseThrow().id().equals(owner.id()))
        .limit(count)
        .map(it -> sender.actor(writers, it))
        .toList();
  }

  /// {@return -1 while the outage still refuses the request}
  private static int linesOf(ActorRef<Writer> writer) {
    try {
      return writer.ask(new Count(), LONG);
    } catch (MailboxFullException _) {
      return -1;
    }
  }

  private void assertOnlyTheseHaveALine(List<ActorRef<Writer>> all, int sent) throws Exception {
    allowConnections(source, true);
    for (int i = 0; i <= sent; i++) {
      ActorRef<Writer> writer = all.get(i);
      int expected = i < sent ? 1 : 0;
      Await.untilPasses(LONG, () -> assertEquals(expected, linesOf(writer)));
    }
  }

  @ParameterizedTest
  @Tag("C-83")
  @CsvSource({"1, 100", "100000, 10"})
  void threadIsRefusedAtTheLimitOfAllNames(int length, int accepted) throws Exception {
    List<ActorRef<Writer>> all = writersOn(start(1), 2 * MAX_MESSAGES);
    beginOutage(1);

    assertEquals(accepted, sendUntilFull(all, "x".repeat(length)));

    assertOnlyTheseHaveALine(all, accepted);
  }

  @Test
  @Tag("C-83")
  void ownerNodeHoldsTheSendersOfAnotherNodeBack() throws Exception {
    start(2);
    List<ActorRef<Writer>> all = writersOn(nodes.get(1), 20 * MAX_MESSAGES);
    beginOutage(2);

    int sent = sendUntilFull(all, "");

    assertTrue(sent >= MAX_MESSAGES, sent + " lines");
    assertOnlyTheseHaveALine(all, sent);
  }

  @Test
  @Tag("C-83")
  void mailboxOfAnActorThatIsPausedInAMessageCounts() throws Exception {
    ActorRef<Writer> writer = start(1).actor(writers, "main");
    writer.send(new Pause());
    gate.awaitArrivals(1);
    beginOutage(1);

    IntStream.range(0, MAX_MESSAGES).forEach(i -> writer.send(new Line(i, "")));
    assertFalse(writer.trySend(new Line(MAX_MESSAGES, "")));
    assertThrows(MailboxFullException.class, () -> writer.send(new Line(MAX_MESSAGES, "")));

    gate.open();
    allowConnections(source, true);
    Await.untilPasses(LONG, () -> assertEquals(MAX_MESSAGES, linesOf(writer)));
  }

  @Test
  @Tag("C-83")
  void boundedMailboxDropsNoMessageThatHasWaited() throws Exception {
    ActorRef<Writer> writer = start(1).actor(boundedWriters, "main");
    beginOutage(1);

    writer.send(new Pause());
    IntStream.range(0, 50).forEach(i -> writer.send(new Line(i, "")));

    allowConnections(source, true);
    Await.until("the lines are in the mailbox", LONG, () -> writer.waiting() == 50);
    gate.open();
    assertEquals(50, writer.ask(new Count(), LONG));
  }

  /// Another node holds the sender back for one busy actor, before that node is full.
  @ParameterizedTest
  @Tag("C-83")
  @ValueSource(ints = {1, 2})
  void actorWaitsUntilTheOutageEnds(int count) throws Exception {
    Cluster node = start(count);
    ActorRef<Writer> writer = writersOn(nodes.get(count - 1), 1).getFirst();
    String text = "x".repeat(50_000);
    var sent = new AtomicInteger();
    ActorRef<Integer> reader =
        node.spawn(
            Actor.handler(() ->
                (lines, _) -> {
                  while (sent.get() < lines) {
                    writer.send(new Line(sent.get(), text));
                    sent.incrementAndGet();
                  }
                }));
    beginOutage(count);

    reader.send(MAX_MESSAGES);
    Await.until("the reader has begun", LONG, () -> sent.get() >= 10);
    assertFalse(reader.awaitTermination(MOMENT.multipliedBy(10)));
    assertTrue(sent.get() < MAX_MESSAGES, sent + " lines");

    allowConnections(source, true);
    Await.untilPasses(LONG, () -> assertEquals(MAX_MESSAGES, linesOf(writer)));
  }

  @Test
  @Tag("C-83")
  void requestWhoseAskerHasLeftIsFreedAndMakesRoom() throws Exception {
    Cluster node = start(1);
    List<ActorRef<Writer>> all = writersOn(node, 2 * MAX_MESSAGES);
    beginOutage(1);

    WeakReference<Count> request = askInVain(all.getFirst());
    Await.until(
        "the request is freed",
        LONG,
        () -> {
          System.gc();
          return request.refersTo(null);
        });
    var patient = all.getLast().askAsync(new Count(), LONG);
    List<ActorRef<Writer>> rest = all.subList(0, MAX_MESSAGES - 1);
    rest.forEach(it -> Await.untilPasses(LONG, () -> it.send(new Line(0, ""))));

    allowConnections(source, true);
    assertEquals(0, patient.join());
  }

  private static WeakReference<Count> askInVain(ActorRef<Writer> writer) {
    var request = new Count();
    assertThrows(AskTimeoutException.class, () -> writer.ask(request, MOMENT));
    return new WeakReference<>(request);
  }
}
