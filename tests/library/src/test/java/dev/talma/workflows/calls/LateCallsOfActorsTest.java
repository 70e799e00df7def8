package dev.talma.workflows.calls;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.ParkedWork;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.PaymentTestBase;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Signals and starts of durable actors that a workflow can no longer use.
class LateCallsOfActorsTest extends PaymentTestBase {
  record Note(String text) {}

  sealed interface Clerk {}

  record Act() implements Clerk, Request<Clerk, Done> {}

  record Ended(int tag, Outcome<String> outcome) implements Clerk {}

  private volatile Consumer<Context<Clerk>> calls = _ -> {};
  private final ActorType<Clerk> clerks =
      ActorType.stateful(
              "clerk",
              Clerk.class,
              Integer.class,
              () -> 0,
              (count, message, ctx) -> {
                switch (message) {
                  case Act act -> {
                    calls.accept(ctx);
                    ctx.reply(act);
                  }
                  case Ended ended -> effects.add(ctx.self().name() + " " + ended.outcome().name());
                }
                return count + 1;
              })
          .durable();

  LateCallsOfActorsTest() {
    type = type.withMessages(Note.class);
    otherTypes.add(clerks);
  }

  private void inActor(String clerk, Consumer<Context<Clerk>> next) {
    calls = next;
    system().actor(clerks, clerk).ask(new Act());
    system().settle();
  }

  private void signal(String id) {
    inActor("ada", ctx -> type.deliver(ctx, "1", id, new Note(id)));
  }

  private void startFrom(String clerk, String workflow, int tag) {
    inActor(clerk, ctx -> type.start(ctx, workflow, "tea", outcome -> new Ended(tag, outcome)));
  }

  /// The clock stands still after the signal, so no retry can have happened.
  @ParameterizedTest(name = "after the end and a restart: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("WF-40")
  void signalAfterTheInboxWasClosedIsParkedAtOnce(boolean hasEnded) {
    start(flow -> {
      Note _ = flow.receive(Note.class);
      assertTrue(flow.tryCloseInbox());
      flow.sleep("invoice", Duration.ofMinutes(1));
    });
    signal("first");
    if (hasEnded) {
      passMinutes(2);
      crash();
    }
    String _ = detailIn(hasEnded ? Phase.DONE : Phase.WAITING);

    signal("first"); // a repeat of a received signal is not late
    signal("late");

    List<ParkedWork.Item> parked = system().parkedWork().list(10);
    assertEquals(1, parked.size(), parked::toString);
    assertEquals(1, parked.getFirst().attempts());
    assertContains("\"late\" was not delivered", parked.getFirst().error());
    assertContains("a retry can deliver it only to a fork", parked.getFirst().error());
    passMinutes(2);
    String _ = detailIn(Phase.DONE);
  }

  @Test
  @Tag("WF-44")
  void onlyTheStartsOfAnErasedActorAreParkedWhateverMessageTheyWant() {
    code = flow -> flow.sleep("work", Duration.ofSeconds(10));
    startFrom("ada", "1", 0);
    startFrom("ada", "1", 0); // the workflow is open
    startFrom("ada", "2", 0);
    passMinutes(1);
    startFrom("bob", "1", 0); // gets its first outcome
    assertEquals(0, system().parkedWork().count());

    assertTrue(system().erase(clerks, "ada"));
    startFrom("ada", "1", 0);
    startFrom("ada", "2", 1);
    startFrom("bob", "1", 0);
    assertEquals(List.of("ada 1", "ada 2", "bob 1"), effects.stream().sorted().toList());
    assertEquals(2, system().parkedWork().count());
  }
}
