package dev.talma.examples.basics;

import static dev.talma.Selection.skip;
import static dev.talma.Selection.take;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.ReplyTo;
import dev.talma.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A door that closes by itself. Each state is a method with its own loop. The method handles
/// messages while the door is in this state, and returns the next state.
final class StateMachine {

  sealed interface Door {
    record Enter(String visitor) implements Door, Request<Door, String> {}

    record Lock(int code) implements Door {}

    /// Tries to unlock the door. The reply says whether the code was right.
    record Unlock(int code) implements Door, Request<Door, Boolean> {}

    /// Asks the door to reply when it is closed.
    record AwaitClosed() implements Door, Request<Door, State> {}

    /// A timer of the door sends this message.
    record TimeToClose() implements Door {}
  }

  enum State {
    CLOSED,
    OPEN,
    LOCKED,
    GONE
  }

  private static final Duration STAYS_OPEN = Duration.ofMillis(500);

  private final Mailbox<Door> mailbox;
  private final Context<Door> ctx;
  private int code;

  private StateMachine(Mailbox<Door> mailbox, Context<Door> ctx) {
    this.mailbox = mailbox;
    this.ctx = ctx;
  }

  static Actor<Door> door() {
    return (mailbox, ctx) -> {
      // the actor creates this object, so that a restart begins with a new state machine
      var door = new StateMachine(mailbox, ctx);
      State state = State.CLOSED;
      while (state != State.GONE) {
        state =
            switch (state) {
              case CLOSED -> door.closed();
              case OPEN -> door.open();
              case LOCKED -> door.locked();
              case GONE -> State.GONE;
            };
      }
    };
  }

  private State closed() {
    for (var msg : mailbox) {
      switch (msg) {
        case Door.Enter enter -> {
          ctx.reply(enter, enter.visitor() + " opens the door");
          return State.OPEN;
        }
        case Door.Lock(int chosen) -> {
          code = chosen;
          return State.LOCKED;
        }
        case Door.Unlock unlock -> ctx.reply(unlock, true);
        case Door.AwaitClosed await -> ctx.reply(await, State.CLOSED);
        case Door.TimeToClose() -> {}
      }
    }
    return State.GONE; // the loop has ended, because the door was asked to stop
  }

  private State open() {
    ctx.timers().start("close", new Door.TimeToClose(), STAYS_OPEN);
    List<ReplyTo<State>> waiting = new ArrayList<>();
    for (var msg : mailbox) {
      switch (msg) {
        case Door.Enter enter -> {
          ctx.reply(enter, enter.visitor() + " walks in");
          ctx.timers().start("close", new Door.TimeToClose(), STAYS_OPEN); // replaces the first
        }
        case Door.AwaitClosed await -> waiting.add(ctx.deferReply(await));
        case Door.TimeToClose() -> {
          waiting.forEach(each -> each.reply(State.CLOSED));
          return State.CLOSED;
        }
        case Door.Unlock unlock -> ctx.reply(unlock, true);
        case Door.Lock _ -> {} // an open door cannot be locked
      }
    }
    return State.GONE;
  }

  /// Takes only messages that try to unlock the door. All other messages stay in the mailbox, in
  /// their order, for the next state.
  private State locked() {
    while (true) {
      Door.Unlock unlock =
          mailbox.receive(msg -> msg instanceof Door.Unlock attempt ? take(attempt) : skip());
      boolean right = unlock.code() == code;
      ctx.reply(unlock, right);
      if (right) {
        return State.CLOSED;
      }
    }
  }

  static void main() {
    try (var system = ActorSystem.create("house")) {
      ActorRef<Door> door = system.spawn("door", door());

      IO.println(door.ask(new Door.Enter("Ada")));
      IO.println(door.ask(new Door.Enter("Grace")));
      IO.println("after a while: " + door.ask(new Door.AwaitClosed()));

      door.send(new Door.Lock(1234));
      CompletableFuture<String> edsger = door.askAsync(new Door.Enter("Edsger"));
      IO.println("1111 unlocks: " + door.ask(new Door.Unlock(1111)));
      IO.println("is Edsger in? " + edsger.isDone());
      IO.println("1234 unlocks: " + door.ask(new Door.Unlock(1234)));
      IO.println(edsger.join());
    }
  }
}
