package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Actors.typeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.durable.ActorId;
import dev.talma.remote.Extension;
import dev.talma.remote.Gateway;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;

/// A named actor leaves its node. The scenarios call the [Gateway] as a cluster does, and an actor of the
/// same system stands for the successor on the other node.
public final class MoveScenarios {
  private MoveScenarios() {}

  /// A member of a room ends while the room is busy. Then the move races with the end of that message.
  @Scenario(promises = "C-75", seeds = 1_500)
  public static void moveWhileADownWaits() throws Exception {
    boolean isLeaving = maybe("the node leaves");
    Gateway gateway =
        Gateway.open("race", SystemSettings.defaults(), it -> new Node(it, isLeaving));
    Queue<Num> seen = log();
    Queue<String> events = log();
    var mayFinish = new CountDownLatch(1);
    try (ActorSystem system = gateway.local()) {
      ActorRef<Msg> member = system.spawn(actor(IGNORE));
      ActorRef<Msg> successor = system.spawn(actor(recording(seen)));
      Actors.Body body =
          (message, ctx) -> {
            if (message instanceof Note) {
              events.add("down");
            }
            recording(seen).handle(message, ctx);
          };
      ActorRef<Msg> room = gateway.start(typeOf(actor(body)), "lobby", Optional.empty());
      room.send(
          new Do(ctx -> {
            ctx.monitor(member, Note::new);
            member.stop();
            mayFinish.await();
          }));
      room.send(new Num(0, 0));
      awaitEnd(member);
      Schedule.awaitQuiet(); // the Down is in the mailbox, behind the number
      Thread client =
          Schedule.thread(
              "client",
              () -> {
                mayFinish.countDown();
                room.send(new Num(0, 1));
              });
      client.start();
      jitter();
      gateway.depart(room, successor, successor, "moved", true, LONG, _ -> events.add("moved"));
      client.join();
      await(() -> seen.size() >= 2 && events.contains("moved"));
    }
    check(
        List.copyOf(events).equals(List.of("down", "moved")),
        "the move has not waited for the Down",
        events);
    checkOrder(seen, true);
  }

  /// The only node of a cluster, which always has its lease.
  private record Node(Gateway gateway, OptionalLong leavingSince) implements Extension {
    Node(Gateway gateway, boolean isLeaving) {
      this(gateway, isLeaving ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty());
    }

    @Override
    public ActorSystem system() {
      return gateway.local();
    }

    @Override
    public <M> ActorRef<M> actor(ActorType<M> type, String name) {
      return gateway.start(type, name, Optional.empty());
    }

    /// No scenario sends to a name, so any reference can stand for one.
    @Override
    public ActorRef<?> named(ActorId name) {
      return system().spawn(Actors.actor(IGNORE));
    }

    @Override
    public void onIdle(ActorRef<?> ref) {}

    @Override
    public void onUnhandledMessages(ActorRef<?> ref, List<RoutableEnvelope> messages) {
      check(messages.isEmpty(), "an actor that has moved has left messages", messages);
    }
  }
}
