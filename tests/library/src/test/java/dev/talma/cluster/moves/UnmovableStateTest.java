package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.support.LoggedErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// In a cluster, a message fails if it leaves a state in memory that cannot move. The test of paths has the
/// cases with beans, servers and machines.
class UnmovableStateTest {
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  record Do(String what) implements Request<Do, String> {}

  record Board(List<String> log, List<SortedSet<String>> rankings) {}

  private static final CountDownLatch REPLIED = new CountDownLatch(1);
  private static final ActorType<Do> BOARDS =
      ActorType.of(
              "board",
              Do.class,
              () ->
                  Actor.stateful(
                          Do.class,
                          _ -> new Board(new ArrayList<>(), new ArrayList<>()),
                          UnmovableStateTest::handle)
                      .supervised(Supervision.resume()))
          .withState(Board.class);
  private static final ActorType<Do> BORN_UNMOVABLE =
      ActorType.stateful(
          "born",
          Do.class,
          Board.class,
          () -> new Board(new ArrayList<>(), List.of(reversed())),
          UnmovableStateTest::handle);
  private static final ActorType<Do> PLAIN =
      ActorType.stateful(
          "plain",
          Do.class,
          Tally.class,
          () -> new Tally(Map.of()),
          (tally, message, ctx) -> {
            ctx.reply(message, "ok");
            assertTrue(REPLIED.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            return tally;
          });

  private static final ActorType<Do> CASE_INSENSITIVE =
      ActorType.stateful(
          "case-insensitive",
          Do.class,
          Tally.class,
          () -> new Tally(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)),
          (tally, message, ctx) -> {
            tally.counts.put(message.what, List.of(1L));
            ctx.reply(message, "ok");
            return tally;
          });

  private static final ActorType<Do> BOOKS =
      ActorType.stateful(
          "book",
          Do.class,
          Book.class,
          () -> new Book(new TreeSet<>()),
          (book, message, ctx) -> {
            ctx.reply(message, book.prices.toString());
            if (message.what.equals("reverse")) {
              return new Book(reversed());
            }
            book.prices.add(message.what);
            return book;
          });

  record Book(SortedSet<String> prices) {}

  record Tally(Map<String, List<Long>> counts) {}

  private static LoggedErrors log;
  private static DevelopmentCluster cluster;

  @BeforeAll
  static void start() {
    log = new LoggedErrors();
    cluster =
        DevelopmentCluster.start(
            1,
            node ->
                node.withTypes(BOARDS, BORN_UNMOVABLE, PLAIN, CASE_INSENSITIVE, BOOKS)
                    .withSystem(system -> system.withAskTimeout(PATIENCE)));
  }

  @AfterAll
  static void close() {
    cluster.close();
    log.close();
  }

  private static SortedSet<String> reversed() {
    return new TreeSet<>(Comparator.reverseOrder());
  }

  private static Board handle(Board board, Do message, Context<Do> ctx) {
    if (!message.what.equals("read")) {
      board.log.add(message.what);
    }
    if (message.what.equals("spoil and throw")) {
      board.rankings.add(reversed());
      throw new ArithmeticException();
    }
    ctx.reply(message, board.log.toString());
    switch (message.what) {
      case "replace" -> {
        return new Board(board.log, List.of(reversed()));
      }
      case "repair" -> {
        return new Board(board.log, List.of());
      }
      case "spoil" -> board.rankings.add(reversed());
      case "spoil and stop" -> {
        board.rankings.add(reversed());
        ctx.stopNow();
      }
      case "ask back" -> board.log.add(ctx.sender(Do.class).orElseThrow().ask(new Do("ping")));
      case "send back" -> ctx.sender(Do.class).orElseThrow().send(new Do("sent"));
      case "throw" -> throw new ArithmeticException();
      default -> {}
    }
    return board;
  }

  private static ActorRef<Do> board(String name) {
    ActorRef<Do> board = cluster.node(0).actor(BOARDS, name);
    assertEquals("[a]", board.ask(new Do("a")));
    return board;
  }

  private static String failure(ActorRef<Do> actor, String what) {
    return assertThrows(AskException.class, () -> actor.ask(new Do(what))).getMessage();
  }

  @Test
  @Tag("C-84")
  void newStateFailsItsMessageAlthoughTheHandlerHasReplied() {
    ActorRef<Do> board = board("replaced");
    String why = failure(board, "replace");
    assertTrue(why.contains("board:replaced") && why.contains("sorted by a comparator"), why);
    assertEquals("[a]", board.ask(new Do("read")));
  }

  @Test
  @Tag("C-84")
  void eachChangeInPlaceIsTakenBack() {
    ActorRef<Do> board = board("spoiled");
    for (String what : List.of("spoil", "spoil", "spoil and throw")) {
      String _ = failure(board, what);
      assertEquals("[a]", board.ask(new Do("read")));
    }
    assertEquals("[a, b]", board.ask(new Do("b")));
  }

  @Test
  @Tag("C-84")
  void crashWithAMovableStateKeepsItsReplyAndItsChange() {
    ActorRef<Do> board = board("crashed");
    assertEquals("[a, throw]", board.ask(new Do("throw")));
    assertEquals("[a, throw]", board.ask(new Do("read")));
  }

  @Test
  @Tag("C-84")
  void actorThatEndsNeedsNoMovableState() {
    assertEquals("[a, spoil and stop]", board("ended").ask(new Do("spoil and stop")));
  }

  @Test
  @Tag("C-84")
  void initialStateThatCannotMoveConfirmsNothingUntilItIsRepaired() {
    ActorRef<Do> board = cluster.node(0).actor(BORN_UNMOVABLE, "1");
    assertTrue(failure(board, "read").contains("sorted by a comparator"));
    assertEquals("[repair]", board.ask(new Do("repair")));
  }

  @Test
  @Tag("C-84")
  void sortedSetOfSimpleValuesMayChangeButNotGetAComparator() {
    ActorRef<Do> book = cluster.node(0).actor(BOOKS, "1");
    assertEquals("[]", book.ask(new Do("a")));
    assertTrue(failure(book, "reverse").contains("field prices of"));
    assertEquals("[a]", book.ask(new Do("b")));
  }

  @Test
  @Tag("C-84")
  void plainMapThatBeginsWithAComparatorIsChecked() {
    String why = failure(cluster.node(0).actor(CASE_INSENSITIVE, "1"), "a");
    assertTrue(why.contains("sorted by a comparator"), why);
  }

  @Test
  @Tag("C-84")
  void replyLeavesBeforeTheHandlerAsksItsAsker() throws Exception {
    ActorRef<Do> board = board("asking");
    var answered = new CompletableFuture<String>();
    ActorRef<Do> caller =
        cluster
            .node(0)
            .spawn(
                Actor.handler(
                    Do.class,
                    () ->
                        (message, ctx) -> {
                          if (message.what.equals("ping")) {
                            ctx.reply(message, "pong");
                          } else {
                            answered.complete(board.ask(message));
                          }
                        }));
    caller.send(new Do("ask back"));
    assertEquals("[a, ask back]", answered.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    assertEquals("[a, ask back, pong]", board.ask(new Do("read")));
  }

  @Test
  @Tag("C-84")
  void laterMessageToTheAskerDoesNotOvertakeTheReply() throws Exception {
    ActorRef<Do> board = board("sending");
    var first = new CompletableFuture<String>();
    ActorRef<Do> caller =
        cluster
            .node(0)
            .spawn(
                Actor.handler(
                    Do.class,
                    () ->
                        (message, ctx) -> {
                          if (message.what.equals("send back")) {
                            ctx.ask(board, message, _ -> new Do("reply"));
                          } else {
                            first.complete(message.what);
                          }
                        }));
    caller.send(new Do("send back"));
    assertEquals("reply", first.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  @Tag("C-84")
  void replyOfAnActorWithPlainCollectionsLeavesAtOnce() {
    try {
      assertEquals("ok", cluster.node(0).actor(PLAIN, "1").ask(new Do("a"), PATIENCE.dividedBy(2)));
    } finally {
      REPLIED.countDown();
    }
  }
}
