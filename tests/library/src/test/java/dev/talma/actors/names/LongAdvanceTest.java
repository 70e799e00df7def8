package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the runtime's own polls do not slow down virtual time. If the clock stopped for each
/// poll of 50 years, no test here would end.
@BothStyles
class LongAdvanceTest extends StyledContract {
  private static final Duration DECADES = Duration.ofDays(50 * 365);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final ActorType<Cue> plan = ActorType.of("plan", Cue.class, () -> puppet("plan"));

  @Test
  @Tag("N-12")
  void decadesPassBesideActorThatAlwaysRuns() {
    ActorRef<Cue> ref = system.actor(plan.withAlwaysRunning("ada"), "ada");
    tell(ref, ctx -> ctx.schedule(Cue.note("renew"), DECADES));
    system.advance(DECADES);
    journal.expect("plan starts", "plan: renew");

    ref.stop();
    awaitEnd(ref);
    system.await(
        "the actor runs again",
        () -> {
          system.advance(SECOND);
          return ref.isAlive();
        });
    journal.await("plan starts", "plan: renew", "plan cleans up", "plan starts");
  }

  @Test
  @Tag("N-11")
  void decadesPassBesideActorThatIsNotIdle() {
    ActorRef<Cue> ref = system.actor(plan.withIdleTimeout(SECOND), "ada");
    ActorRef<Cue> child = startChild(ref, "child");
    tell(child, ctx -> ctx.schedule(Cue.act(own -> own.stopNow()), DECADES));
    system.advance(DECADES.minus(SECOND));
    assertTrue(ref.isAlive());
    system.advance(SECOND.multipliedBy(2));
    assertFalse(ref.isAlive());
  }
}
