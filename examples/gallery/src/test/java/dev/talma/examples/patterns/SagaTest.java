package dev.talma.examples.patterns;

import static dev.talma.examples.patterns.Saga.CALL_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.examples.patterns.Saga.Progress;
import dev.talma.examples.patterns.Saga.Service;
import dev.talma.examples.patterns.Saga.Trip;
import dev.talma.observation.ActorSnapshot;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SagaTest {
  private final List<String> cancelled = new CopyOnWriteArrayList<>();
  private volatile Callable<Boolean> payment = () -> true;
  private final ActorType<Service> services =
      Saga.services(
          new Saga.Companies() {
            @Override
            public boolean book(String service, String customer) throws Exception {
              return !service.equals("payment") || payment.call();
            }

            @Override
            public void cancel(String service, String customer) {
              cancelled.add(service);
            }
          });

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime()
              .withSystem(
                  s -> s.withStore(new MemoryStore()).withTypes(services, Saga.trips(services))));

  @Test
  void declinedTripIsCancelledInReverseOrderThroughMoves(TestSystem system) {
    payment = () -> false;
    var moving = TestActors.moving(services);
    var trip = system.actor(TestActors.moving(Saga.trips(moving)), "Grace");
    system.await("the trip is over", () -> trip.ask(new Trip.Book()).isOver());
    assertEquals(List.of("flight", "hotel"), cancelled);
    assertEquals(List.of(), system.actor(moving, "hotel").ask(new Service.Show()).customers());
  }

  @Test
  void tripIsBookedOnceAfterAnOutageOfFiveMinutes(TestSystem system) {
    system.crashes().tolerateAll();
    payment =
        () -> {
          throw new IOException("down");
        };
    var trip = system.actor(Saga.trips(services), "Ada");
    trip.ask(new Trip.Book());
    system.advanceThrough(Duration.ofMinutes(5));
    assertEquals(new Progress(2, false), trip.ask(new Trip.Book()));

    payment = () -> true;
    system.advanceThrough(Duration.ofMinutes(2));
    assertEquals(new Progress(3, false), trip.ask(new Trip.Book()));
    assertEquals(
        List.of("Ada"), system.actor(services, "hotel").ask(new Service.Show()).customers());
    assertEquals(0, system.parkedWork().count());
  }

  @Test
  void callThatHangsIsInterruptedAndRepeated(TestSystem system, Gate stall) {
    payment =
        () -> {
          stall.pass();
          return true;
        };
    var trip = system.actor(Saga.trips(services), "Ada");
    trip.ask(new Trip.Book());
    stall.awaitArrival();
    payment = () -> true;
    var service = system.actor(services, "payment");
    system.await(
        "the service waits for the call", () -> hasAnAwaitedTask(system.snapshot(), service));
    system.advance(CALL_TIMEOUT, service);
    system.crashes().expect(AskTimeoutException.class);
    system.advanceThrough(Duration.ofSeconds(2));
    assertEquals(new Progress(3, false), trip.ask(new Trip.Book()));
    assertEquals(0, stall.waiting());
  }

  /// The timeout begins with the wait, which is a request in the mailbox of the task.
  private static boolean hasAnAwaitedTask(ActorSnapshot actor, ActorRef<?> owner) {
    return (actor.path().startsWith(owner.path() + "/") && actor.waiting() > 0)
        || actor.children().stream().anyMatch(child -> hasAnAwaitedTask(child, owner));
  }
}
