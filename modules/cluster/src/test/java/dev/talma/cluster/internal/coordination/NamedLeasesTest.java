package dev.talma.cluster.internal.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Cancellable;
import dev.talma.cluster.Lease;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.LeaseGrant;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests what a node does when it loses a lease. The test decides in place of the voters.
class NamedLeasesTest {
  private static final NodeId SELF = new NodeId("self", "1");
  private static final NodeId OTHER = new NodeId("other", "1");

  private final BlockingQueue<Map<String, Long>> wishes = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
  private volatile boolean valid = true;
  private final NamedLeases leases = new NamedLeases(SELF, wishes::add, () -> valid);

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(30, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("nothing happened");
    }
    return next;
  }

  /// {@return the ticket with which the node next asks for the lease `work`}
  private long nextTicket() throws InterruptedException {
    Map<String, Long> wanted = next(wishes);
    while (!wanted.containsKey("work")) {
      wanted = next(wishes);
    }
    return wanted.get("work");
  }

  private void grant(NodeId holder, long ticket, long token) {
    leases.follow(Map.of("work", new LeaseGrant(holder, ticket, token)));
  }

  private void leadUntilInterrupted(Lease lease) {
    said.add("leads with " + lease.token());
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      said.add("interrupted, held: " + lease.isHeld());
    }
  }

  @Test
  void leaderWhoseTokenAMergeHasRaisedIsInterruptedAndAsksAgain() throws Exception {
    Cancellable candidature = leases.lead("work", this::leadUntilInterrupted);
    long first = nextTicket();
    grant(SELF, first, 1);
    assertEquals("leads with 1", next(said));
    grant(SELF, first, 901);
    assertEquals("interrupted, held: false", next(said));
    grant(SELF, nextTicket(), 902);
    assertEquals("leads with 902", next(said));
    candidature.cancel();
  }

  @Test
  void leaderKeepsItsLeaseAfterAMergeUntilItsTaskHasEnded() throws Exception {
    var batch = new CountDownLatch(1);
    Cancellable candidature =
        leases.lead(
            "work",
            lease -> {
              leadUntilInterrupted(lease);
              batch.await();
            });
    long first = nextTicket();
    grant(SELF, first, 1);
    assertEquals("leads with 1", next(said));
    grant(SELF, first, 901);
    assertEquals("interrupted, held: false", next(said));
    grant(SELF, first, 901);
    assertTrue(wishes.isEmpty());
    batch.countDown();
    assertEquals(Map.of(), next(wishes));
    candidature.cancel();
  }

  @Test
  void leaderThatHasLostItsLeaseIsInterruptedAndLeadsAgainLater() throws Exception {
    Cancellable candidature = leases.lead("work", this::leadUntilInterrupted);
    grant(SELF, nextTicket(), 1);
    assertEquals("leads with 1", next(said));
    leases.follow(Map.of());
    assertEquals("interrupted, held: false", next(said));

    long ticket = nextTicket();
    grant(OTHER, 1, 2);
    grant(SELF, ticket, 3);
    assertEquals("leads with 3", next(said));
    candidature.cancel();
    assertEquals("interrupted, held: true", next(said));
    assertEquals(Map.of(), next(wishes));
  }

  @Test
  void leaderThatNoticesLossFirstRemainsCandidate() throws Exception {
    leases.lead(
        "work",
        lease -> {
          valid = false; // the lease of the node has ended, but `follow` was not called yet
          said.add("held: " + lease.isHeld());
        });
    grant(SELF, nextTicket(), 1);
    assertEquals("held: false", next(said));
    assertEquals(Map.of(), next(wishes));
    long ticket = nextTicket();
    grant(SELF, ticket, 2);
    assertTrue(said.isEmpty());
    valid = true;
    grant(SELF, ticket, 2);
    assertEquals("held: false", next(said));
  }

  @Test
  void candidatureEndsAlthoughLeaseIsLostAtTheSameTime() throws Exception {
    Cancellable candidature = leases.lead("work", this::leadUntilInterrupted);
    grant(SELF, nextTicket(), 1);
    assertEquals("leads with 1", next(said));
    synchronized (leases) {
      leases.follow(Map.of());
      candidature.cancel();
    }
    assertEquals("interrupted, held: false", next(said));
    assertEquals(Map.of(), next(wishes));
    leases.close("closed");
    assertTrue(wishes.isEmpty());
  }

  private Lease lockWithToken1() throws InterruptedException {
    Thread voters =
        Thread.ofVirtual()
            .start(() -> {
              try {
                grant(SELF, nextTicket(), 1);
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
            });
    Lease lease = leases.lock("work", Duration.ofSeconds(30)).orElseThrow();
    voters.join();
    return lease;
  }

  @Test
  void lockWhoseTokenAMergeHasRaisedIsHeldUntilItIsClosed() throws Exception {
    Lease lease = lockWithToken1();
    grant(SELF, 1, 901);
    assertTrue(lease.isHeld());
    assertEquals(1, lease.token());
    assertTrue(wishes.isEmpty());
    lease.close();
    assertEquals(Map.of(), next(wishes));
  }

  @Test
  void lockIsNotHeldAfterOtherNodeGotLease() throws Exception {
    Lease lease = lockWithToken1();
    assertTrue(lease.isHeld());
    grant(OTHER, 1, 2);
    assertFalse(lease.isHeld());
  }
}
