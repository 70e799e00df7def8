package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Correct programs that the test of moves must accept. A test system fails at its end after a crash.
class TrialFalseAlarmsTest {
  sealed interface Group {}

  record Query() implements Group, Request<Group, String> {}

  record Answered() implements Group {}

  record Read() implements Request<Read, String> {}

  private static final ActorType<Read> DEVICE =
      ActorType.of(
          "device", Read.class, () -> Actor.<Read>handler(() -> (it, ctx) -> ctx.reply(it, "21")));

  @Test
  @Tag("C-65")
  void replyThatAwaitsItsCommitIsNoLoss() {
    Actor<Group> group =
        Actor.<Group, Integer>stateful(
            () -> 0,
            (answered, message, ctx) -> {
              if (!(message instanceof Query query)) {
                return answered + 1;
              }
              var asker = ctx.deferReply(query);
              ctx.ask(
                  ctx.system().actor(DEVICE, "d"),
                  new Read(),
                  value -> {
                    asker.reply(value);
                    return new Answered();
                  });
              return answered;
            });
    var type = ActorType.of("group", Group.class, () -> group).withState(Integer.class).durable();
    try (var system =
        TestSystem.create("t", t -> t.withSystem(s -> s.withStore(new MemoryStore())))) {
      for (int i = 0; i < 10; i++) {
        assertEquals("21", system.actor(TestActors.moving(type), "g").ask(new Query()));
        system.settle();
      }
    }
  }

  @Test
  @Tag("C-65")
  void adapterIsNoChildThatAMessageHasLeftBehind() {
    Actor<Read> reader =
        (mailbox, ctx) -> {
          var _ = ctx.adapt(String.class, _ -> new Read());
          for (Read request : mailbox) {
            ctx.scope().close();
            ctx.reply(request, "21");
          }
        };
    var type = ActorType.of("reader", Read.class, () -> reader).withConstantInitialState();
    try (var system = TestSystem.create("t")) {
      for (int i = 0; i < 3; i++) {
        assertEquals("21", system.actor(TestActors.moving(type), "r").ask(new Read()));
        system.settle();
      }
    }
  }

  @Test
  @Tag("C-65")
  void shutdownCompletesTheMoveThatHasBegunAndBeginsNoOther() throws Exception {
    Gate restoring = Gate.closed("the start after the move");
    List<String> events = new CopyOnWriteArrayList<>();
    Actor<String> member =
        (mailbox, ctx) -> {
          if (ctx.saved(Integer.class).isPresent()) {
            restoring.pass();
            var _ = ctx.system().actor(DEVICE, "d"); // throws in a system that is closing
            events.add("restored");
          }
          for (String message : mailbox) {
            events.add(message);
            ctx.save(1);
          }
        };
    var type = ActorType.of("member", String.class, () -> member).withState(Integer.class);
    var system = TestSystem.create("t");
    List.of("a", "b", "c").forEach(system.actor(TestActors.moving(type), "m")::send);
    restoring.awaitArrival();
    var closed = new FutureTask<>(system::close, true);
    Thread closer = Thread.ofPlatform().start(closed);
    Await.until("the close", () -> closer.getState() == Thread.State.TIMED_WAITING);
    restoring.open();
    closed.get();
    assertEquals(List.of("a", "restored", "b", "c"), events);
  }
}
