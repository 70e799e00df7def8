package dev.talma.workflows.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("eachStore")
class ActorSignalsTest extends WorkflowTestBase {
  record Act() implements Request<Act, Done> {}

  private volatile Consumer<Context<?>> handler;
  private final ActorType<Act> senders =
      ActorType.of(
              "sender",
              Act.class,
              () ->
                  Actor.<Act, Integer>stateful(
                      () -> 0,
                      (count, act, ctx) -> {
                        handler.accept(ctx);
                        ctx.reply(act);
                        return count + 1;
                      }))
          .withState(Integer.class)
          .durable();

  @BeforeEach
  void addSenders() {
    otherTypes.add(senders);
    code = (_, flow) -> flow.receive(Note.class).text();
  }

  private void inActor(Consumer<Context<?>> calls) {
    handler = calls;
    system().actor(senders, "a").ask(new Act());
  }

  /// A blocking call of the sender waits behind its stored calls. The clock stands still, so it would
  /// never return after a call that waits for a retry.
  private void awaitArrival() {
    inActor(ctx -> type.on(ctx.system(), "1").status());
  }

  @Test
  @Tag("WF-40")
  void signalsArriveOnceAndInOrderAfterTheStart() {
    code = (_, flow) -> flow.receive(Note.class).text() + flow.receive(Note.class).text();
    ActorSystem _ = system();
    if (cluster != null) {
      cluster.add();
    }
    List<String> names = List.of("1", "2", "3", "4", "5", "6");
    inActor(ctx ->
        names.forEach(name -> {
          type.start(ctx, name, "in");
          Stream.of("a", "a", "b").forEach(id -> type.deliver(ctx, name, id, new Note(id)));
        }));
    for (String name : names) {
      advanceUntil(name + " has ended", () -> job(name).status().phase().isEnded());
      assertEquals("ab", job(name).result(LONG));
    }
  }

  @Test
  @Tag("WF-40")
  void exceptionOfTheActorDropsItsCalls() {
    job().start("in");
    assertThrows(
        AskException.class,
        () ->
            inActor(ctx -> {
              type.deliver(ctx, "1", "id", new Note("dropped"));
              type.cancel(ctx, "1");
              throw new IllegalStateException("on purpose");
            }));
    inActor(ctx -> type.deliver(ctx, "1", "id", new Note("stored")));
    assertEquals("stored", job().result(LONG));
  }

  @Test
  @Tag("WF-40")
  void callsAfterTheEndAreNotRetriedAndOnlyTheSignalIsParked() {
    inActor(ctx -> {
      type.start(ctx, "1", "in");
      type.cancel(ctx, "1");
    });
    await(Phase.CANCELLED, "");
    inActor(ctx -> {
      type.cancel(ctx, "1");
      type.deliver(ctx, "1", "id", new Note("late"));
    });
    awaitArrival();
    Await.untilPasses(() -> assertEquals(1, system().parkedWork().count()));
    assertContains("late", system().parkedWork().list(1).getFirst().message());
  }

  @Test
  @Tag("WF-40")
  void cancellationAfterThePivotDoesNothing() {
    start((_, flow) -> {
      flow.pivot("shipped");
      return flow.receive(Note.class).text();
    });
    await(Phase.WAITING, "Note");
    inActor(ctx -> {
      type.cancel(ctx, "1");
      type.deliver(ctx, "1", "id", new Note("delivered"));
    });
    assertEquals("delivered", job().result(LONG));
  }

  @Test
  @Tag("WF-40")
  void callsForUnknownWorkflowsSurviveACrashAndAreParked() {
    inActor(ctx -> {
      type.deliver(ctx, "1", "id", new Note("early"));
      type.cancel(ctx, "2");
    });
    crashAndRestart();
    clock()
        .advanceUntil(Duration.ofSeconds(2), () -> assertEquals(2, system().parkedWork().count()));
    job().start("in");
    job("2").start("in");
    system().parkedWork().list(2).forEach(it -> assertTrue(system().parkedWork().retry(it.id())));
    assertEquals("early", job().result(LONG));
    await(job("2"), Phase.CANCELLED, "");
  }

  @Test
  @Tag("WF-40")
  void signalForAFullJournalIsParked() {
    type = type.withMaxEntries(1);
    job().start("in");
    inActor(ctx -> type.deliver(ctx, "1", "id", new Note("kept")));
    clock()
        .advanceUntil(Duration.ofSeconds(2), () -> assertEquals(1, system().parkedWork().count()));
  }

  @Test
  @Tag("WF-40")
  void callsFollowAFork() {
    start((_, flow) ->
        step(flow, "a") + effect(flow.receive(Note.class).text()) + flow.receive(Approved.class));
    await(Phase.WAITING, "Note");
    var fork = job().withOverride().fork("2", "a");
    inActor(ctx -> type.deliver(ctx, "1", "id", new Note("b")));
    await(fork, Phase.WAITING, "Approved");
    inActor(ctx -> type.cancel(ctx, "1"));
    await(fork, Phase.CANCELLED, "");
  }

  @Test
  @Tag("WF-40")
  void wrongCallsThrowAtOnce() {
    inActor(
        ctx -> assertThrows(IllegalArgumentException.class, () -> type.deliver(ctx, "1", "id", 7)));
    system()
        .spawn((_, ctx) ->
            effect(
                assertThrows(IllegalStateException.class, () -> type.cancel(ctx, "1"))
                    .getMessage()));
    Await.untilPasses(() -> assertContains("only a durable actor", effects));
  }
}
