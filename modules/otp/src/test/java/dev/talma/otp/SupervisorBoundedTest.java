package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Overflow;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests children with bounded mailboxes. Such a mailbox may be full before the child has started.
class SupervisorBoundedTest extends SupervisorFixture {

  @ParameterizedTest
  @EnumSource(
      value = Overflow.class,
      names = {"DROP_OLDEST", "DROP_NEWEST"})
  @Tag("SU-21")
  void childStartsThoughItsBoundedMailboxIsFull(Overflow overflow) {
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    ActorRef<Command> a = ref(sup, "a");
    Gate gate = system.gate("init");
    onInit("b", gate::pass);
    var spec = child("b").withActor(actor -> actor.bounded(1, overflow));
    CompletableFuture<ActorRef<Command>> starting =
        CompletableFuture.supplyAsync(() -> Supervisor.startChild(sup, spec));
    gate.awaitArrival();
    ActorRef<Command> b = asCmd(system.find("/sup/b").orElseThrow());
    Await.until("the supervisor waits", PATIENCE, () -> b.waiting() == 1);
    b.send(new Command.Run(_ -> log("early")));
    gate.open();
    assertEquals(b, starting.join());
    assertTrue(a.isAlive());
    assertStates(sup, "a running", "b running");
  }
}
