package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.ParkedWork;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// The base of tests in which the durable actor "ada" makes calls that the test writes.
public abstract class ActorCallsTestBase extends WorkflowTestBase {
  static final Duration EXPIRY = Duration.ofDays(2);

  public sealed interface Event {}

  /// @param counts whether the actor gets a new state
  record Act(boolean counts) implements Event, Request<Event, Done> {}

  /// Holds up the next workflow that has decided to send its outcome, before its commit.
  static final AtomicReference<Gate> BEFORE_OUTCOME = new AtomicReference<>();

  record Ended(Outcome<String> outcome) implements Event {
    Ended {
      Gate gate = outcome.result().isPresent() ? BEFORE_OUTCOME.getAndSet(null) : null;
      if (gate != null) {
        assertDoesNotThrow(gate::pass);
      }
    }
  }

  final List<String> outcomes = new CopyOnWriteArrayList<>();
  private volatile Consumer<Context<Event>> handler = _ -> {};

  final ActorType<Event> riders =
      ActorType.statefulFrom("rider", Event.class, Integer.class, 0, this::handle)
          .durable()
          .withStateExpiry(EXPIRY);

  private Integer handle(Integer count, Event event, Context<Event> ctx) {
    return switch (event) {
      case Act act -> {
        handler.accept(ctx);
        ctx.reply(act);
        yield act.counts() ? Integer.valueOf(count + 1) : count;
      }
      case Ended(Outcome<String> outcome) -> {
        outcomes.add(outcome.name() + " " + outcome.status().phase());
        yield count;
      }
    };
  }

  @BeforeEach
  void addRiders() {
    otherTypes.add(riders);
    code = (_, flow) -> flow.receive(Note.class).text();
  }

  public void inActor(Consumer<Context<Event>> calls) {
    inActor(true, calls);
  }

  void inActor(boolean counts, Consumer<Context<Event>> calls) {
    handler = calls;
    system().actor(riders, "ada").ask(new Act(counts));
  }

  /// Waits until the store has no message on its way from the actor or from a workflow.
  public void awaitDelivery(String... workflows) {
    var store = system().settings().store().orElseThrow();
    Await.until(
        "the messages have arrived",
        PATIENCE,
        () ->
            store.lastMessage(new ActorId("rider", "ada")) == 0
                && Stream.of(workflows)
                    .allMatch(it -> store.lastMessage(new ActorId("job", it)) == 0));
  }

  /// The clock stands still, so no retry has come before.
  public ParkedWork.Item awaitOneParked() {
    Await.untilPasses(PATIENCE, () -> assertEquals(1, system().parkedWork().count()));
    return system().parkedWork().list(1).getFirst();
  }

  public void assertNothingParked() {
    assertEquals(List.of(), system().parkedWork().list(9));
  }
}
