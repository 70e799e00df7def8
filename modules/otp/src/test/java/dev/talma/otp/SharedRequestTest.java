package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests several asks that send the same request object.
class SharedRequestTest extends SupervisorFixture {
  private Gate gate;

  enum Guest implements Request<Guest, String> {
    JOIN,
    LEAVE,
    OPEN
  }

  /// A state machine that postpones all requests until it is open, and then replies with the number
  /// of each request.
  private final class Room extends GenStateMachine<Guest, Boolean, Integer> {
    @Override
    protected MachineInit<Boolean, Integer> init() {
      return ok(false, 0);
    }

    @Override
    protected Transition<Boolean, Integer> handleEvent(
        Event<Guest> event, Boolean open, Integer count) throws InterruptedException {
      if (!(event instanceof Event.Call<Guest>(var request))) {
        return unexpected(event);
      }
      Guest guest = (Guest) request;
      if (guest == Guest.OPEN) {
        gate.pass();
        return nextState(true, reply(guest, "open"));
      }
      return open
          ? keepState(count + 1, reply(guest, guest + " " + (count + 1)))
          : keepStateAndData(postpone());
    }
  }

  @Test
  @Tag("SM-5")
  void postponedAsksWithSameRequestObjectGetTheirOwnReplies() {
    gate = system.gate("open");
    gate.open();
    ActorRef<Guest> room = GenStateMachine.start(system, "room", Room::new);
    CompletableFuture<String> first = room.askAsync(Guest.JOIN);
    CompletableFuture<String> second = room.askAsync(Guest.JOIN);
    assertEquals("open", room.ask(Guest.OPEN));
    assertEquals("JOIN 1", first.join());
    assertEquals("JOIN 2", second.join());
  }

  @Test
  @Tag("SM-5")
  void askWithSameRequestObjectAsTimedOutAskGetsItsReply() {
    gate = system.gate("open");
    ActorRef<Guest> room = GenStateMachine.start(system, "room", Room::new);
    var givenUp = room.askAsync(Guest.JOIN, Duration.ofSeconds(1));
    var leaves = room.askAsync(Guest.LEAVE, Duration.ofSeconds(9));
    var opens = room.askAsync(Guest.OPEN, Duration.ofSeconds(9));
    gate.awaitArrival();
    var joins = room.askAsync(Guest.JOIN, Duration.ofSeconds(9));
    system.advance(Duration.ofSeconds(2), room);
    assertThrows(CompletionException.class, givenUp::join);
    gate.open();
    assertEquals("open", opens.join());
    assertEquals("LEAVE 1", leaves.join());
    assertEquals("JOIN 2", joins.join());
  }
}
