package dev.talma.actors.threads;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.durable.Rows;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the advice for an actor that is not durable, and makes a call that needs a store.
@BothStyles
class NotDurableTest extends StyledContract {
  private static IllegalStateException failure(ActorRef<Cue> actor, Consumer<Context<Cue>> call) {
    return in(actor, ctx -> assertThrows(IllegalStateException.class, () -> call.accept(ctx)));
  }

  @Test
  @Tag("X-7")
  void callsForRemindersSuggestTimers() {
    ActorRef<Cue> actor = start("plain");
    List<Consumer<Context<Cue>>> calls =
        List.of(
            ctx -> ctx.remind("key", Duration.ofHours(1), Cue.note("due")),
            ctx -> ctx.cancelReminder("key"),
            ctx -> ctx.reminder("key"),
            Context::reminders);
    for (var call : calls) {
      assertSays(failure(actor, call), "call durable() on its ActorType, or use ctx.timers()");
    }
  }

  @Test
  @Tag("X-7")
  void callsForStoredDataDoNotSuggestTimers() {
    ActorRef<Cue> actor = start("plain");
    List<Consumer<Context<Cue>>> calls =
        List.of(
            ctx -> ctx.emit("event"),
            ctx -> ctx.rows(Rows.of("counts", Integer.class)),
            Context::journal,
            Context::stored,
            Context::deleteState,
            Context::deleteEvents);
    for (var call : calls) {
      IllegalStateException rejected = failure(actor, call);
      assertSays(rejected, "call durable() on its ActorType");
      assertFalse(rejected.toString().contains("timers"), rejected::toString);
    }
  }
}
