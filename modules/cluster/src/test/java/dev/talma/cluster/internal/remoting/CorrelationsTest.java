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
class CorrelationsTest {
  private static final NodeId B = new NodeId("b", "1");
  private static final NodeId C = new NodeId("c", "1");
  private static final NodeId D = new NodeId("d", "1");

  private final Correlations correlations = new Correlations();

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
    return register(correlations, asker);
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
              public void answered(Object value) {}

              @Override
              public void failed(AskFailure failure) {}
            });
    long _ = register(correlations, elsewhere);
    correlations.close("closed");
    correlations.lost(B, "b is gone");
    assertClosed(asker);
    elsewhere.assertWaits(); // the other node notices that this node is lost, and tells the asker

    Asker late = new Asker();
    long _ = register(correlations, late);
    assertClosed(late);
    assertEquals(0, correlations.size());
  }

  @Test
  void askFailsWhenNodeOfTargetIsLost() {
    long _ = ask();
    correlations.lost(C, "c is gone");
    asker.assertWaits();
    correlations.lost(B, "b is gone");
    asker.assertLost("b is gone");
    assertEquals(0, correlations.size());
  }

  @Test
  @Tag("C-14")
  void forwardedAskSurvivesLossOfFormerNode() {
    long ask = ask();
    correlations.moved(ask, B, C);
    correlations.lost(B, "b is gone");
    asker.assertWaits();
    correlations.answered(ask, "!");
    assertEquals(List.of("!"), asker.outcomes);
  }

  @Test
  @Tag("C-14")
  void forwardedAskFailsWhenNextNodeIsLost() {
    long ask = ask();
    correlations.moved(ask, B, C);
    correlations.lost(C, "c is gone");
    asker.assertLost("c is gone");
  }

  @Test
  @Tag("C-14")
  void askFailsWhenForwardIsReportedAfterLossOfNextNode() {
    long ask = ask();
    correlations.lost(C, "c is gone");
    correlations.moved(ask, B, C);
    asker.assertLost("c is gone");
  }

  @Test
  void askFailsWhenForwardIsReportedAfterLossOfFormerNode() {
    long ask = ask();
    correlations.lost(B, "b is gone");
    correlations.moved(ask, B, C);
    asker.assertLost("b is gone");
  }

  @Test
  void lossOfNodeBeforeAskDoesNotFailAsk() {
    correlations.lost(C, "c was gone");
    long ask = ask();
    correlations.moved(ask, B, C); // c has joined again
    asker.assertWaits();
    correlations.lost(C, "c is gone");
    asker.assertLost("c is gone");
  }

  @Test
  void forwardsMayBeReportedInReverseOrder() {
    long ask = ask();
    correlations.moved(ask, C, D);
    correlations.moved(ask, B, C);
    correlations.lost(C, "c is gone");
    correlations.lost(B, "b is gone");
    asker.assertWaits();
    correlations.lost(D, "d is gone");
    asker.assertLost("d is gone");
  }

  @Test
  void lossOfNodeInBetweenDoesNotFailAsk() {
    long ask = ask();
    correlations.moved(ask, C, D);
    correlations.lost(C, "c is gone");
    correlations.moved(ask, B, C);
    asker.assertWaits();
    correlations.lost(D, "d is gone");
    asker.assertLost("d is gone");
  }

  @Test
  void lossOfLastNodeFailsAskOnceAllForwardsAreReported() {
    long ask = ask();
    correlations.lost(D, "d is gone");
    correlations.moved(ask, C, D);
    asker.assertWaits(); // b has not reported yet that it has forwarded the request
    correlations.moved(ask, B, C);
    asker.assertLost("d is gone");
  }

  @Test
  void askForwardedBackFailsOnlyWithItsCurrentNode() {
    long ask = ask();
    correlations.moved(ask, B, C);
    correlations.moved(ask, C, B);
    correlations.lost(C, "c is gone");
    asker.assertWaits();
    correlations.lost(B, "b is gone");
    asker.assertLost("b is gone");
  }

  @Test
  void failureOfUnsentAskIsReportedOnce() {
    long first = ask();
    assertTrue(correlations.forget(first));
    correlations.lost(B, "b is gone");
    asker.assertWaits(); // the caller of forget() reports the failure

    long second = ask();
    correlations.lost(B, "b is gone");
    assertFalse(correlations.forget(second));
    asker.assertLost("b is gone");
  }

  @Test
  void firstOutcomeOfAskCounts() {
    long ask = ask();
    correlations.failed(ask, new AskFailure.NotAnswered("target"));
    correlations.moved(ask, B, C);
    correlations.lost(C, "c is gone");
    correlations.answered(ask, "late");
    assertEquals(List.of(new AskFailure.NotAnswered("target")), asker.outcomes);
  }

  @Test
  @Tag("C-47")
  void outcomeFromNodeThatWasNotAskedDoesNotCount() {
    long ask = ask();
    correlations.answered(ask, C, "a guess");
    correlations.failed(ask, D, new AskFailure.TimedOut());
    asker.assertWaits();
    correlations.answered(ask, B, "!");
    assertEquals(List.of("!"), asker.outcomes);
  }

  @Test
  @Tag("C-47")
  void replyToFormerAskDoesNotCount() {
    long former = ask();
    correlations.answered(former, B, "!");
    long ask = ask();
    correlations.answered(former, B, "again");
    assertEquals(List.of("!"), asker.outcomes);
    assertEquals(Optional.of(String.class), correlations.request(ask));
  }

  @Test
  @Tag("C-47")
  void replyCountsWhenItComesBeforeReportOfForward() {
    long ask = ask();
    correlations.answered(ask, D, "!");
    correlations.moved(ask, B, C);
    asker.assertWaits();
    correlations.moved(ask, C, D);
    assertEquals(List.of("!"), asker.outcomes);
    assertEquals(0, correlations.size());
  }

  /// The node has forwarded the request, but the request was lost on its way.
  @Test
  void formerNodeReportsThatForwardHasFailed() {
    long ask = ask();
    correlations.moved(ask, B, C);
    correlations.failed(ask, B, new AskFailure.TimedOut());
    assertEquals(List.of(new AskFailure.TimedOut()), asker.outcomes);
  }

  @Test
  void nodeWithoutConnectionCountsAsLostAfterSecondSweep() {
    long ask = ask();
    correlations.moved(ask, B, C);
    correlations.sweep(Set.of(B)::contains);
    asker.assertWaits();
    correlations.sweep(Set.of(B, C)::contains); // the connection is open now
    correlations.sweep(Set.of(B)::contains);
    asker.assertWaits();
    correlations.sweep(Set.of(B)::contains);
    asker.assertLost("there is no connection with c");
  }

  @Test
  void lostNodesAreForgottenWithOlderAsks() {
    long _ = ask();
    correlations.lost(C, "c is gone");
    correlations.sweep(_ -> true);
    assertEquals(1, correlations.lossesKnown());
    asker.open = false;
    correlations.sweep(_ -> true);
    assertEquals(0, correlations.size());
    assertEquals(0, correlations.lossesKnown());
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
      Correlations all = new Correlations();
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

  private static long register(Correlations in, PendingReply asker) {
    long number = in.nextNumber();
    in.register(number, asker, String.class, B, "target");
    return number;
  }
}
