package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The code of `docs/guides/workflow-recipes.md`.
class WorkflowRecipesTest extends PaymentTestBase {
  final WorkflowType<String, String> orders = type;
  final WorkflowType<String, Done> exports =
      WorkflowType.resilient(
          "export",
          String.class,
          Done.class,
          (_, flow) -> {
            flow.run("begin", _ -> effects.add(flow.name()));
            flow.sleep("work", Duration.ofMinutes(2));
            code.accept(flow);
            return Done.DONE;
          });
  final WorkflowType<String, Boolean> tickets =
      WorkflowType.resilient(
          "ticket",
          String.class,
          Boolean.class,
          (text, flow) -> flow.step("open", Boolean.class, _ -> effects.add(text)));

  sealed interface SyncEvent {}

  record Changed() implements SyncEvent, Request<SyncEvent, Done> {}

  record Quiet() implements SyncEvent {}

  record Synced(long run, Outcome<Done> outcome) implements SyncEvent {}

  record Sync(long run, boolean isOpen, boolean isDue) {}

  Sync debounce(Sync sync, SyncEvent event, Context<SyncEvent> ctx) {
    Sync next =
        switch (event) {
          case Changed changed -> {
            ctx.remind("quiet", Duration.ofSeconds(30), new Quiet()); // replaces the last one
            ctx.reply(changed);
            yield new Sync(sync.run(), sync.isOpen(), false);
          }
          case Quiet() -> new Sync(sync.run(), sync.isOpen(), true);
          case Synced(long run, _) -> run == sync.run() ? new Sync(run, false, sync.isDue()) : sync;
        };
    if (next.isOpen() || !next.isDue()) {
      return next;
    }
    String customer = ctx.self().name();
    long run = next.run() + 1;
    exports.start(ctx, customer + "/" + run, customer, outcome -> new Synced(run, outcome));
    return new Sync(run, true, false);
  }

  final ActorType<SyncEvent> syncs =
      ActorType.stateful(
              "sync", SyncEvent.class, Sync.class, () -> new Sync(0, false, false), this::debounce)
          .withIdleTimeout(Duration.ofMinutes(2))
          .durable();

  sealed interface DeskEvent {}

  record Place(String order, String item) implements DeskEvent, Request<DeskEvent, Done> {}

  record Ended(Outcome<String> outcome) implements DeskEvent {}

  long react(long failures, DeskEvent event, Context<DeskEvent> ctx) {
    return switch (event) {
      case Place place -> {
        orders.start(ctx, place.order(), place.item(), Ended::new);
        ctx.reply(place);
        yield failures;
      }
      case Ended(Outcome<String> outcome) when outcome.status().phase() == Phase.FAILED -> {
        String text = outcome.name() + ": " + outcome.status().detail();
        tickets.start(ctx, ctx.self().name() + "/" + failures, text);
        yield failures + 1;
      }
      case Ended _ -> failures;
    };
  }

  final ActorType<DeskEvent> desks =
      ActorType.stateful("desk", DeskEvent.class, Long.class, () -> 0L, this::react).durable();

  WorkflowRecipesTest() {
    otherTypes.addAll(List.of(exports.actors(), tickets.actors(), syncs, desks));
  }

  private void changeAndWait(String customer, int seconds) {
    system().actor(syncs, customer).ask(new Changed());
    system().advanceThrough(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void changesDuringAnExportCauseOneMoreExportAfterItsEnd(boolean fails) {
    code =
        _ -> {
          if (fails) {
            throw new WorkflowFailedException("bad row");
          }
        };
    changeAndWait("ada", 20);
    changeAndWait("ada", 29);
    assertEquals(List.of(), effects);
    changeAndWait("bob", 31);
    changeAndWait("ada", 31);
    changeAndWait("ada", 31);
    assertEquals(List.of("ada/1", "bob/1"), effects);
    crash();
    passMinutes(5);
    assertEquals(List.of("ada/1", "bob/1", "ada/2"), effects);
  }

  @Test
  void onlyAFailedOrderGetsOneTicketAfterItsUndos() {
    code =
        flow -> {
          flow.sleep("stock", Duration.ofSeconds(30));
          if (flow.name().equals("bad")) {
            flow.undo("refund", _ -> effects.add("refund"));
            throw new WorkflowFailedException("sold out");
          }
        };
    for (String name : List.of("good", "bad", "bad", "cancelled")) {
      system().actor(desks, "main").ask(new Place(name, "tea"));
    }
    system().settle();
    orders.on(system(), "cancelled").cancel();
    system().settle();
    crash();
    passMinutes(2);
    assertEquals(List.of("refund", "bad: sold out"), effects);
  }
}
