package dev.talma.cluster.internal.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.SystemClosedException;
import dev.talma.cluster.NodeId;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests asks that several nodes forward. Each node reports that it has forwarded the request.
/// These reports arrive in different orders.
class PendingRemoteAsksTest {
  private static final NodeId B = new NodeId("b", "1");
  private static final NodeId C = new NodeId("c", "1");
  private static final NodeId D = new NodeId("d", "1");

  private final PendingRemoteAsks pendingAsks = new PendingRemoteAsks();

  /// An asker that records the outcomes of its ask.
  private static final class Asker implements PendingReply {
    final List<Object> outcomes = new ArrayList<>();
    boolean open = true;
    Optional<Outcome> origin = Optional.empty();

    @Override
    public boolean isOpen() {
      return open && outcomes.isEmpty();
    }

    @Override
    public long nanosLeft() {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean isSole() {
      return true;
    }

    @Override
    public void answer(Object value) {
      outcomes.add(value);
    }

    @Override
    public void fail(AskFailure failure) {
      outcomes.add(failure);
    }

    @Override
    public Optional<Outcome> origin() {
      return origin;
    }

    /// Checks that the ask has failed exactly once, with the reason that a node was lost.
    void assertLost(String why) {
      assertEquals(1, outcomes.size(), outcomes::toString);
      assertEquals(why, assertInstanceOf(AskFailure.NodeLost.class, outcomes.getFirst()).why());
    }

    void assertWaits() {
      assertEquals(List.of(), outcomes);
    }
  }

  private final Asker asker = new Asker();

  private long ask() {
    return register(pendingAsks, asker);
  }

  private static void assertClosed(Asker asker) {
    assertEquals(1, asker.outcomes.size(), asker.outcomes::toString);
    var failure = assertInstanceOf(AskFailure.Refused.class, asker.outcomes.getFirst());
    assertInstanceOf(SystemClosedException.class, failure.why());
  }

  @Test
  void closeOfOwnNodeFailsAsksAsClosedAndNotAsLost() {
    long _ = ask();
    Asker elsewhere = new Asker();
    elsewhere.origin =
        Optional.of(
            new PendingReply.Outcome() {
              @Override
              public void onReply(Object value) {}

              @Override
              public void onFailure(AskFailure failure) {}
            });
    long _ = register(pendingAsks, elsewhere);
    pendingAsks.close("closed");
    pendingAsks.lost(B, "b is gone");
    assertClosed(asker);
    elsewhere.assertWaits(); // the other node notices that this node is lost, and tells the asker

    Asker late = new Asker();
    long _ = register(pendingAsks, late);
    assertClosed(late);
    assertEquals(0, pendingAsks.size());
  }

  @Test
  void askFailsWhenNodeOfTargetIsLost() {
    long _ = ask();
    pendingAsks.lost(C, "c is gone");
    asker.assertWaits();
    pendingAsks.lost(B, "b is gone");
    asker.assertLost("b is gone");
    assertEquals(0, pendingAsks.size());
  }

  @Test
  @Tag("C-14")
  void forwardedAskSurvivesLossOfFormerNode() {
    long ask = ask();
    pendingAsks.moved(ask, B, C);
    pendingAsks.lost(B, "b is gone");
    asker.assertWaits();
    pendingAsks.answered(ask, "!");
    assertEquals(List.of("!"), asker.outcomes);
  }

  @Test
  @Tag("C-14")
  void forwardedAskFailsWhenNextNodeIsLost() {
    long ask = ask();
    pendingAsks.moved(ask, B, C);
    pendingAsks.lost(C, "c is gone");
    asker.assertLost("c is gone");
  }

  @Test
  @Tag("C-14")
  void askFailsWhenForwardIsReportedAfterLossOfNextNode() {
    long ask = ask();
    pendingAsks.lost(C, "c is gone");
    pendingAsks.moved(ask, B, C);
    asker.assertLost("c is gone");
  }

  @Test
  void askFailsWhenForwardIsReportedAfterLossOfFormerNode() {
    long ask = ask();
    pendingAsks.lost(B, "b is gone");
    pendingAsks.moved(ask, B, C);
    asker.assertLost("b is gone");
  }

  @Test
  void lossOfNodeBeforeAskDoesNotFailAsk() {
    pendingAsks.lost(C, "c was gone");
    long ask = ask();
    pendingAsks.moved(ask, B, C); // c has joined again
    asker.assertWaits();
    pendingAsks.lost(C, "c is gone");
    asker.assertLost("c is gone");
  }

  @Test
  void forwardsMayBeReportedInReverseOrder() {
    long ask = ask();
    pendingAsks.moved(ask, C, D);
    pendingAsks.moved(ask, B, C);
    pendingAsks.lost(C, "c is gone");
    pendingAsks.lost(B, "b is gone");
    asker.assertWaits();
    pendingAsks.lost(D, "d is gone");
    asker.assertLost("d is gone");
  }

  @Test
  void lossOfNodeInBetweenDoesNotFailAsk() {
    long ask = ask();
    pendingAsks.moved(ask, C, D);
    pendingAsks.lost(C, "c is gone");
    pendingAsks.moved(ask, B, C);
    asker.assertWaits();
    pendingAsks.lost(D, "d is gone");
    asker.assertLost("d is gone");
  }

  @Test
  void lossOfLastNodeFailsAskOnceAllForwardsAreReported() {
    long ask = ask();
    pendingAsks.lost(D, "d is gone");
    pendingAsks.moved(ask, C, D);
    asker.assertWaits(); // b has not reported yet that it has forwarded the request
    pendingAsks.moved(ask, B, C);
    asker.assertLost("d is gone");
  }

  @Test
  void askForwardedBackFailsOnlyWithItsCurrentNode() {
    long ask = ask();
    pendingAsks.moved(ask, B, C);
    pendingAsks.moved(ask, C, B);
    pendingAsks.lost(C, "c is gone");
    asker.assertWaits();
    pendingAsks.lost(B, "b is gone");
    asker.assertLost("b is gone");
  }

  @Test
  void failureOfUnsentAskIsReportedOnce() {
    long first = ask();
    assertTrue(pendingAsks.forget(first));
    pendingAsks.lost(B, "b is gone");
    asker.assertWaits(); // the caller of forget() reports the failure

    long second = ask();
    pendingAsks.lost(B, "b is gone");
    assertFalse(pendingAsks.forget(second));
    asker.assertLost("b is gone");
  }

  @Test
  void firstOutcomeOfAskCounts() {
    long ask = ask();
    pendingAsks.failed(ask, new AskFailure.NotAnswered("target"));
    pendingAsks.moved(ask, B, C);
    pendingAsks.lost(C, "c is gone");
    pendingAsks.answered(ask, "late");
    assertEquals(List.of(new AskFailure.NotAnswered("target")), asker.outcomes);
  }

  @Test
  @Tag("C-47")
  void outcomeFromNodeThatWasNotAskedDoesNotCount() {
    long ask = ask();
    pendingAsks.answered(ask, C, "a guess");
    pendingAsks.failed(ask, D, new AskFailure.TimedOut());
    asker.assertWaits();
    pendingAsks.answered(ask, B, "!");
    assertEquals(List.of("!"), asker.outcomes);
  }

  @Test
  @Tag("C-47")
  void replyToFormerAskDoesNotCount() {
    long former = ask();
    pendingAsks.answered(former, B, "!");
    long ask = ask();
    pendingAsks.answered(former, B, "again");
    assertEquals(List.of("!"), asker.outcomes);
    assertEquals(Optional.of(String.class), pendingAsks.request(ask));
  }

  @Test
  @Tag("C-47")
  void replyCountsWhenItComesBeforeReportOfForward() {
    long ask = ask();
    pendingAsks.answered(ask, D, "!");
    pendingAsks.moved(ask, B, C);
    asker.assertWaits();
    pendingAsks.moved(ask, C, D);
    assertEquals(List.of("!"), asker.outcomes);
    assertEquals(0, pendingAsks.size());
  }

  /// The node has forwarded the request, but the request was lost on its way.
  @Test
  void formerNodeReportsThatForwardHasFailed() {
    long ask = ask();
    pendingAsks.moved(ask, B, C);
    pendingAsks.failed(ask, B, new AskFailure.TimedOut());
    assertEquals(List.of(new AskFailure.TimedOut()), asker.outcomes);
  }

  @Test
  void nodeWithoutConnectionCountsAsLostAfterSecondSweep() {
    long ask = ask();
    pendingAsks.moved(ask, B, C);
    pendingAsks.sweep(Set.of(B)::contains);
    asker.assertWaits();
    pendingAsks.sweep(Set.of(B, C)::contains); // the connection is open now
    pendingAsks.sweep(Set.of(B)::contains);
    asker.assertWaits();
    pendingAsks.sweep(Set.of(B)::contains);
    asker.assertLost("there is no connection with c");
  }

  @Test
  void lostNodesAreForgottenWithOlderAsks() {
    long _ = ask();
    pendingAsks.lost(C, "c is gone");
    pendingAsks.sweep(_ -> true);
    assertEquals(1, pendingAsks.lossesKnown());
    asker.open = false;
    pendingAsks.sweep(_ -> true);
    assertEquals(0, pendingAsks.size());
    assertEquals(0, pendingAsks.lossesKnown());
  }

  /// Reports a long chain of forwards in random order. The ask must stay open while the last node
  /// of the chain lives, and fail when that node is lost.
  @Test
  @Tag("C-14")
  void forwardsMayBeReportedInAnyOrder() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    Random random = new Random(seed);
    List<NodeId> nodes = List.of(B, C, D, new NodeId("e", "1"));
    for (int round = 0; round < 2_000; round++) {
      List<NodeId> way = new ArrayList<>(List.of(B));
      for (int i = random.nextInt(8); i > 0; i--) {
        NodeId next = nodes.get(random.nextInt(nodes.size()));
        if (!next.equals(way.getLast())) {
          way.add(next);
        }
      }
      Asker waits = new Asker();
      PendingRemoteAsks all = new PendingRemoteAsks();
      long ask = register(all, waits);
      List<Integer> order = new ArrayList<>();
      for (int i = 1; i < way.size(); i++) {
        order.add(i);
      }
      java.util.Collections.shuffle(order, random);
      order.forEach(i -> all.moved(ask, way.get(i - 1), way.get(i)));
      for (NodeId other : nodes) {
        if (!other.equals(way.getLast())) {
          all.lost(other, "other");
        }
      }
      assertEquals(List.of(), waits.outcomes, () -> "seed " + seed + ": " + way);
      all.lost(way.getLast(), "last");
      waits.assertLost("last");
    }
  }

  private static long register(PendingRemoteAsks in, PendingReply asker) {
    long number = in.nextNumber();
    in.register(number, asker, String.class, B, "target");
    return number;
  }
}
