package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.SystemContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemMessages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that an actor can find out whether an asker waits for the reply to a message.
@BothStyles
class AskedTest extends SystemContract {

  private static final Cue.Question ASKED =
      Cue.question(
          (question, ctx) -> ctx.reply(question, "" + BehaviourContext.of(ctx).isReplyWanted()));

  private static Cue tell(CompletableFuture<Boolean> asked) {
    return Cue.act(ctx -> asked.complete(BehaviourContext.of(ctx).isReplyWanted()));
  }

  @Test
  @Tag("M-11")
  void replyIsWantedForAskedRequest() {
    ActorRef<Cue> actor = startHeeding("actor");
    assertEquals("true", actor.ask(ASKED, AGES));
    assertEquals("true", value(actor.askAsync(ASKED, AGES)));
    Whisper.Question whisper =
        Whisper.question((question, ctx) ->
            BehaviourContext.of(ctx)
                .replySystem(question, "" + BehaviourContext.of(ctx).isReplyWanted()));
    assertEquals("true", SystemMessages.ask(actor, whisper, AGES));
  }

  @Test
  @Tag("M-11")
  void isReplyWantedStaysTrueAfterReply() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<Boolean> after = new CompletableFuture<>();
    Cue.Question question =
        Cue.question((asked, ctx) -> {
          ctx.reply(asked, "answer");
          after.complete(BehaviourContext.of(ctx).isReplyWanted());
        });
    assertEquals("answer", actor.ask(question, AGES));
    assertEquals(true, value(after));
  }

  @Test
  @Tag("M-11")
  void replyIsNotWantedForSentMessage() {
    ActorRef<Cue> actor = startHeeding("actor");
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    CompletableFuture<Boolean> request = new CompletableFuture<>();
    CompletableFuture<Boolean> whisper = new CompletableFuture<>();
    actor.send(tell(sent));
    actor.send(
        Cue.question((_, ctx) -> request.complete(BehaviourContext.of(ctx).isReplyWanted())));
    SystemMessages.send(
        actor,
        Whisper.question((_, ctx) -> whisper.complete(BehaviourContext.of(ctx).isReplyWanted())));
    assertEquals(
        List.of(false, false, false), List.of(value(sent), value(request), value(whisper)));
  }

  @Test
  @Tag("M-11")
  void forwardedMessageKeepsWhetherReplyIsWanted() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    assertEquals("true", middle.ask(Cue.question((_, ctx) -> ctx.forward(ASKED, receiver)), AGES));
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    middle.send(Cue.act(ctx -> ctx.forward(tell(sent), receiver)));
    assertEquals(false, value(sent));
  }

  @Test
  @Tag("M-11")
  void redeliveredRequestStillWantsReply() {
    ActorRef<Cue> actor = start("actor");
    boolean[] seen = new boolean[1];
    Cue.Question question =
        Cue.question((asked, ctx) -> {
          if (!seen[0]) {
            seen[0] = true;
            BehaviourContext.of(ctx).hold().redeliver();
          } else {
            ctx.reply(asked, "" + BehaviourContext.of(ctx).isReplyWanted());
          }
        });
    assertEquals("true", actor.ask(question, AGES));
  }

  @Test
  @Tag("M-11")
  void replyIsNotWantedForTicksAndNotices() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> watched = start("watched");
    CompletableFuture<Boolean> tick = new CompletableFuture<>();
    CompletableFuture<Boolean> notice = new CompletableFuture<>();
    actor.ask( // the actor sets the timer and the monitor while it handles a request
        Cue.question((question, ctx) -> {
          ctx.schedule(tell(tick), Duration.ofSeconds(1));
          ctx.monitor(watched, _ -> tell(notice));
          ctx.reply(question, "set");
        }),
        AGES);
    system.advance(Duration.ofSeconds(1));
    watched.stop();
    assertEquals(false, value(tick));
    assertEquals(false, value(notice));
  }

  @Test
  @Tag("M-11")
  void replyIsNotWantedWhenNoMessageIsBeingHandled() {
    CompletableFuture<Boolean> before = new CompletableFuture<>();
    ActorRef<Cue> actor =
        system.spawn(
            "actor",
            style.actor(() ->
                new Handler<Cue>() {
                  @Override
                  public void init(Context<Cue> ctx) {
                    before.complete(BehaviourContext.of(ctx).isReplyWanted());
                  }

                  @Override
                  public void handle(Cue cue, Context<Cue> ctx) {
                    BehaviourContext.of(ctx).hold();
                    journal.add("on hold, asked: " + BehaviourContext.of(ctx).isReplyWanted());
                  }
                }));
    assertEquals(false, value(before));
    actor.askAsync(ASKED, AGES);
    journal.await("on hold, asked: false");
  }
}
