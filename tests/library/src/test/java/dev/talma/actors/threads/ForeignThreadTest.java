package dev.talma.actors.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.plumbing.BehaviourContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that only the actor itself can use its context. Other threads get an exception.
@BothStyles
class ForeignThreadTest extends StyledContract {

  private record Call(String name, Consumer<Context<Cue>> call) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Call> contextRefusesCallsFromOtherThreadsAndActors() {
    Cue note = Cue.note("note");
    Cue.Question question = Cue.echo("x");
    Duration second = Duration.ofSeconds(1);
    ActorRef<String> answers = null; // the call fails before it checks this argument
    return Stream.of(
        new Call("sender", Context::sender),
        new Call("reply", ctx -> ctx.reply(question, "x")),
        new Call(
            "replySystem", ctx -> BehaviourContext.of(ctx).replySystem(Whisper.echo("x"), "x")),
        new Call("isReplyWanted", ctx -> BehaviourContext.of(ctx).isReplyWanted()),
        new Call("deferReply", ctx -> ctx.deferReply(question)),
        new Call("forward", ctx -> ctx.forward(note, ctx.self())),
        new Call("timeLeft", Context::timeLeft),
        new Call("hold", ctx -> BehaviourContext.of(ctx).hold()),
        new Call("ofRun", ctx -> BehaviourContext.of(ctx).ofRun("key", Object::new)),
        new Call("spawn", ctx -> ctx.spawn("x", (mailbox, in) -> {})),
        new Call("spawn", ctx -> ctx.spawn((mailbox, in) -> {})),
        new Call("spawnLinked", ctx -> ctx.spawnLinked("x", (mailbox, in) -> {})),
        new Call("spawnLinked", ctx -> ctx.spawnLinked((mailbox, in) -> {})),
        new Call(
            "spawnMonitored", ctx -> ctx.spawnMonitored("x", (mailbox, in) -> {}, down -> note)),
        new Call("spawnMonitored", ctx -> ctx.spawnMonitored((mailbox, in) -> {}, down -> note)),
        new Call("spawnMonitored", ctx -> ctx.async(() -> "x", result -> note)),
        new Call("children", Context::children),
        new Call("scope", Context::scope),
        new Call("stopNow", Context::stopNow),
        new Call("stopNow", ctx -> ctx.stopNow(ExitReason.normal())),
        new Call("stopNow", ctx -> ctx.stopNow(ExitReason.killed())),
        new Call("schedule", ctx -> ctx.schedule(note, second)),
        new Call("schedule", ctx -> ctx.schedule(question, second, answers)),
        new Call("scheduleEvery", ctx -> ctx.scheduleEvery(note, second)),
        new Call("ask", ctx -> ctx.ask(ctx.self(), question, Cue::note)),
        new Call("adapt", ctx -> ctx.adapt(String.class, Cue::note)),
        new Call("save", ctx -> ctx.save("x")),
        new Call("saved", ctx -> ctx.saved(String.class)),
        new Call("monitor", ctx -> ctx.monitor(ctx.self(), down -> note)),
        new Call("monitor", ctx -> ctx.monitor(ctx.self())),
        new Call("link", ctx -> ctx.link(ctx.self())),
        new Call("unlink", ctx -> ctx.unlink(ctx.self())),
        new Call("trapExits", ctx -> ctx.trapExits(exit -> note)),
        new Call("trapExits", Context::trapExits),
        new Call("onSignal", ctx -> BehaviourContext.of(ctx).onSignal(signal -> {})),
        new Call(
            "onSystemMessage", ctx -> BehaviourContext.of(ctx).onSystemMessage(message -> true)));
  }

  private void assertRefused(Call call, Throwable refused) {
    assertSays(
        refused,
        "Context." + call.name,
        "contract:/actor",
        "Only the actor itself may call it; give other threads ctx.self() or a ReplyTo");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  @Tag("X-2")
  void contextRefusesCallsFromOtherThreadsAndActors(Call call) {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> other = start("other");
    Context<Cue> leaked = in(actor, ctx -> ctx);
    assertRefused(call, assertThrows(IllegalStateException.class, () -> call.call.accept(leaked)));
    assertRefused(
        call,
        in(other, _ -> assertThrows(IllegalStateException.class, () -> call.call.accept(leaked))));
    settled(actor);
    assertEquals(List.of(), in(actor, Context::children));
    assertEquals(0, system.time().pending());
    assertEquals(List.of(), journal.of("actor: "));
  }

  @Test
  @Tag("X-2")
  void selfAndSystemOfContextWorkOnEveryThread() {
    ActorRef<Cue> actor = start("actor");
    Context<Cue> leaked = in(actor, ctx -> ctx);
    assertSame(actor, leaked.self());
    assertEquals("contract", leaked.system().name());
  }
}
