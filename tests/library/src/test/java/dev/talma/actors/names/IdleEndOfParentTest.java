package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that an idle end loses no notice of a child. The idle timeout expires again and again
/// while many children end.
@BothStyles
class IdleEndOfParentTest extends StyledContract {
  private static final int PARENTS = 2_000;
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private final AtomicInteger notices = new AtomicInteger();
  private final Cue notice = Cue.act(_ -> notices.incrementAndGet());

  private void assertEachParentGetsNotice(Consumer<Context<Cue>> startChild) {
    ActorType<Cue> type =
        ActorType.of("parent", Cue.class, () -> puppet("parent")).withIdleTimeout(LIMIT);
    for (int i = 0; i < PARENTS; i++) {
      system.actor(type, "p" + i).send(Cue.act(startChild::accept));
      system.time().advance(LIMIT);
    }
    system.settle();
    assertEquals(PARENTS, notices.get());
  }

  @Test
  @Tag("N-11")
  void resultOfAsyncArrives() {
    assertEachParentGetsNotice(ctx -> ctx.async(() -> 1, _ -> notice));
  }

  @Test
  @Tag("N-11")
  void endOfMonitoredChildArrives() {
    assertEachParentGetsNotice(ctx -> ctx.<Cue>spawnMonitored((_, _) -> {}, _ -> notice));
  }

  @Test
  @Tag("N-11")
  void exitOfLinkedChildArrives() {
    assertEachParentGetsNotice(ctx -> {
      ctx.trapExits(_ -> notice);
      ctx.<Cue>spawnLinked((_, _) -> {});
    });
  }
}
