package dev.talma.actors.cooperation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the reports about hand-written forms name the call that helps.
@Tag("C-65")
class AdviceTest {
  record Call() implements Request<Call, Done> {}

  record Sockets(List<ActorRef<Call>> all) {}

  private static ActorType<Call> durable(Class<?> state, Handler<Call> code) {
    Handler<Call> reading =
        (call, ctx) -> {
          var _ = ctx.saved(state);
          code.handle(call, ctx);
        };
    return TestActors.moving(
        ActorType.of("device", Call.class, () -> Actor.<Call>handler(() -> reading))
            .withState(state)
            .durable());
  }

  /// {@return why two calls fail} A failed trial can let the first call get its reply.
  private static String failureOf(ActorType<Call> type) {
    try (TestSystem system = Variant.systemWith(type)) {
      String failures = "";
      for (int i = 0; i < 2; i++) {
        var answer = system.actor(type, "a").askAsync(new Call());
        failures += answer.handle((_, failure) -> failure == null ? "" : failure).join();
        system.settle();
      }
      return failures;
    }
  }

  private static void assertNames(String call, ActorType<Call> type) {
    String report = failureOf(type);
    assertTrue(report.contains(call), report);
  }

  @Test
  void lostDeferredReplyNamesAskAll() {
    assertNames("ctx.askAll", durable(Integer.class, (call, ctx) -> ctx.deferReply(call)));
  }

  @Test
  void deferredReplyThatOnlyWaitsForItsCommitIsNoLoss() {
    Handler<Call> code =
        (call, ctx) -> {
          ctx.save(1);
          ctx.deferReply(call).reply(Done.DONE);
        };
    assertEquals("", failureOf(durable(Integer.class, code)));
  }

  @Test
  void lostMonitorNamesTheSubscription() {
    Handler<Call> code =
        (call, ctx) -> {
          ctx.save(1);
          ctx.monitor(ctx.system().spawn(socket()), _ -> call);
          ctx.reply(call);
        };
    assertNames("ActorStream.subscribe", durable(Integer.class, code));
  }

  @Test
  void unnamedReferenceInADurableStateNamesBothCalls() {
    Handler<Call> code =
        (call, ctx) -> {
          ctx.save(new Sockets(List.of(ctx.system().spawn(socket()))));
          ctx.reply(call);
        };
    assertNames("ActorStream.subscribe", durable(Sockets.class, code));
    assertNames("Cluster.offer", durable(Sockets.class, code));
  }

  private static Actor<Call> socket() {
    return Actor.handler(() -> (call, ctx) -> ctx.reply(call));
  }
}
