package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Runs the waiting list of `docs/reference/actors.md`.
class WaitingListTest {
  sealed interface Licence {
    record Borrow(UUID id) implements Licence, Request<Licence, Done> {}

    record Return(UUID id) implements Licence {}
  }

  static final class WaitingList implements Handler<Licence> {
    private final SequencedMap<UUID, ReplyTo<Done>> waiting = new LinkedHashMap<>();
    private final Set<UUID> lent = new HashSet<>();

    @Override
    public void handle(Licence message, Context<Licence> ctx) {
      switch (message) {
        case Licence.Borrow borrow -> waiting.put(borrow.id(), ctx.deferReply(borrow));
        case Licence.Return(UUID id) -> {
          waiting.remove(id);
          lent.remove(id);
        }
      }
      while (lent.size() < 10 && !waiting.isEmpty()) {
        var next = waiting.pollFirstEntry();
        if (next.getValue().isOpen()) { // the asker still waits
          lent.add(next.getKey());
          next.getValue().reply(Done.DONE);
        }
      }
    }
  }

  void withLicence(ActorRef<Licence> lender, Runnable work) {
    UUID id = UUID.randomUUID();
    try {
      lender.ask(new Licence.Borrow(id));
      work.run();
    } finally {
      lender.send(new Licence.Return(id));
    }
  }

  @AutoClose
  private final TestSystem system = TestSystem.create("office", t -> t.withVirtualTime());

  private final ActorRef<Licence> lender =
      system.spawn(Actor.handler(Licence.class, WaitingList::new));

  @Test
  void licenceComesBackIfItsReplyMissesTheBorrower() {
    var granted = new CompletableFuture<Done>();
    Handler<Licence> losesReplies =
        (message, ctx) -> {
          if (message instanceof Licence.Borrow borrow) {
            var _ = ctx.deferReply(borrow);
            granted.complete(lender.ask(borrow));
          } else {
            lender.send(message);
          }
        };
    var network = system.spawn(Actor.handler(Licence.class, () -> losesReplies));
    var borrower =
        CompletableFuture.runAsync(
            () -> withLicence(network, () -> {}), Thread::startVirtualThread);
    system.await("the licence is lent", granted::isDone);

    system.advance(Duration.ofSeconds(5));
    system.await("the borrower has timed out", borrower::isDone);

    assertInstanceOf(AskTimeoutException.class, borrower.exceptionNow());
    assertEquals(10, takeFreeLicences());
  }

  @Test
  void licenceComesBackIfTheWorkThrows() {
    Runnable work =
        () -> {
          throw new IllegalStateException("a bad document");
        };
    assertThrows(IllegalStateException.class, () -> withLicence(lender, work));
    assertEquals(10, takeFreeLicences());
  }

  @Test
  void returnedLicenceGoesToTheFirstBorrowerThatStillWaits() {
    List<UUID> holders = Stream.generate(UUID::randomUUID).limit(10).toList();
    holders.forEach(id -> lender.ask(new Licence.Borrow(id)));
    var impatient = borrow(Duration.ofSeconds(1));
    var first = borrow(Duration.ofMinutes(1));
    var second = borrow(Duration.ofMinutes(1));
    system.advance(Duration.ofSeconds(1));

    lender.send(new Licence.Return(holders.getFirst()));
    lender.send(new Licence.Return(UUID.randomUUID())); // this borrower never got a licence
    system.settle();

    assertInstanceOf(AskTimeoutException.class, impatient.handle((_, e) -> e).join());
    assertEquals(Done.DONE, first.join());
    assertFalse(second.isDone());
  }

  private CompletableFuture<Done> borrow(Duration timeout) {
    return lender.askAsync(new Licence.Borrow(UUID.randomUUID()), timeout);
  }

  private long takeFreeLicences() {
    system.settle();
    var asks = Stream.generate(() -> borrow(Duration.ofSeconds(1))).limit(20).toList();
    system.advance(Duration.ofSeconds(1));
    system.await("each ask has an outcome", () -> asks.stream().allMatch(Future::isDone));
    return asks.stream().filter(ask -> !ask.isCompletedExceptionally()).count();
  }
}
