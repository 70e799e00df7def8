package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A room monitors its member, which ends while the room is busy and has to move.
class WaitingDownTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  sealed interface Room {}

  record Join(ActorRef<String> member) implements Room, Request<Room, Done> {}

  record Left() implements Room {}

  record Work() implements Room {}

  record Count() implements Room, Request<Room, Integer> {}

  private final Gate work = Gate.closed("work");

  private int handle(int members, Room message, Context<Room> ctx) throws InterruptedException {
    switch (message) {
      case Join join -> {
        ctx.monitor(join.member(), _ -> new Left());
        ctx.reply(join);
        return members + 1;
      }
      case Left _ -> {
        return members - 1;
      }
      case Work _ -> work.pass();
      case Count count -> ctx.reply(count, members);
    }
    return members;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-75")
  void moveWaitsForADownThatHasArrived(boolean isLoop) throws InterruptedException {
    Actor<Room> handler =
        Actor.<Room, Integer>stateful(
            Room.class,
            ctx -> {
              ctx.onRestore(Integer.class, members -> members);
              return 0;
            },
            this::handle);
    Actor<Room> code = isLoop ? (mailbox, ctx) -> handler.run(mailbox, ctx) : handler;
    var rooms = ActorType.of("room", Room.class, () -> code).withState(Integer.class);
    try (var cluster = new Deploys(1, List.of(rooms), c -> c)) {
      ActorRef<Room> room = cluster.caller().actor(rooms, "lobby");
      ActorRef<String> member = cluster.caller().spawn(Actor.handler(() -> (_, _) -> {}));
      room.ask(new Join(member), PATIENCE);
      Cluster leaving = cluster.oldest();
      ActorRef<?> running = leaving.find("/room:lobby").orElseThrow();
      room.send(new Work());
      work.awaitArrival();
      member.stop();
      Await.until("the Down has arrived", PATIENCE, () -> running.waiting() == 1);

      cluster.join();
      Thread shutdown = Thread.ofPlatform().start(() -> cluster.leave(leaving));
      Await.until("the room has to move", PATIENCE, () -> running.waiting() > 1);
      work.open();
      shutdown.join();

      assertEquals(0, room.ask(new Count(), PATIENCE));
    }
  }
}
