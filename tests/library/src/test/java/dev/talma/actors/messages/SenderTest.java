package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which sender the receiver of a message sees.
@BothStyles
class SenderTest extends StyledContract {

  /// Completes a future with the sender of the message.
  private static Cue askForSender(CompletableFuture<Optional<ActorRef<?>>> sender) {
    return Cue.act(ctx -> sender.complete(ctx.sender()));
  }

  @Test
  @Tag("M-5")
  void actorThatSendsIsSeenAsSender() {
    ActorRef<Cue> from = start("from");
    ActorRef<Cue> to = start("to");
    CompletableFuture<Optional<ActorRef<?>>> sender = new CompletableFuture<>();
    from.send(Cue.act(_ -> to.send(askForSender(sender))));
    assertEquals(Optional.of(from), value(sender));
  }

  @Test
  @Tag("M-5")
  void actorThatAsksIsSeenAsSender() {
    ActorRef<Cue> from = start("from");
    ActorRef<Cue> to = start("to");
    String sender =
        in(
            from,
            _ -> to.ask(Cue.question((question, ctx) -> ctx.reply(question, pathOfSender(ctx)))));
    assertEquals("/from", sender);
  }

  private static String pathOfSender(Context<Cue> ctx) {
    return ctx.sender().map(ActorRef::path).orElse("nobody");
  }

  @Test
  @Tag("M-5")
  void messageOfThreadWithoutActorHasNoSender() {
    ActorRef<Cue> to = start("to");
    CompletableFuture<Optional<ActorRef<?>>> sender = new CompletableFuture<>();
    to.send(askForSender(sender));
    assertEquals(Optional.empty(), value(sender));
  }

  @Test
  @Tag("M-5")
  void threadThatActorStartsIsNotActor() {
    ActorRef<Cue> from = start("from");
    ActorRef<Cue> to = start("to");
    CompletableFuture<Optional<ActorRef<?>>> sender = new CompletableFuture<>();
    from.send(Cue.act(_ -> Thread.ofVirtual().start(() -> to.send(askForSender(sender)))));
    assertEquals(Optional.empty(), value(sender));
  }

  @Test
  @Tag("M-5")
  void senderOfNoticeIsActorThatEnded() {
    ActorRef<Cue> watcher = start("watcher");
    ActorRef<Cue> watched = start("watched");
    CompletableFuture<Optional<ActorRef<?>>> sender = new CompletableFuture<>();
    tell(watcher, ctx -> ctx.monitor(watched, _ -> askForSender(sender)));
    watched.stop();
    assertEquals(Optional.of(watched), value(sender));
  }

  @Test
  @Tag("M-12")
  void senderWithProtocolTakesMessages() {
    ActorRef<Cue> to = start("to");
    ActorType<Cue> type = ActorType.of("guest", Cue.class, () -> puppet("named"));
    var senders = List.of(start("plain"), system.actor(type, "7"));
    for (ActorRef<Cue> from : senders) {
      ActorRef<Cue.Note> sender = senderSeenBy(to, from, Cue.Note.class);
      assertEquals(from, sender);
      sender.send(new Cue.Note("hello"));
    }
    List.of("plain: hello", "named: hello").forEach(journal::awaitLine);
  }

  @Test
  @Tag("M-12")
  void wrongProtocolOfSenderIsRefused() {
    ActorRef<Cue> to = start("to");
    ActorType<Cue> type = ActorType.of("guest", Cue.class, () -> puppet("named"));
    ActorRef<Cue> from = system.actor(type, "7");
    for (Class<?> wrong : List.of(String.class, Object.class)) {
      var refused =
          assertThrows(IllegalArgumentException.class, () -> senderSeenBy(to, from, wrong));
      assertSays(refused, to, from, wrong.getName(), Cue.class.getName());
    }
  }

  @Test
  @Tag("M-12")
  void unnamedSenderIsCheckedIfItHasDeclaredItsProtocol() {
    ActorRef<Cue> to = start("to");
    Actor<Boolean> declared =
        Actor.handler(Boolean.class, () -> (_, _) -> journal.add(senderFor(to, Cue.class)));
    system.spawn(declared.supervised(Restart.always())).send(true);
    journal.awaitLine("refused");
  }

  private static String senderFor(ActorRef<Cue> to, Class<?> protocol) {
    try {
      return in(to, ctx -> ctx.sender(protocol).orElseThrow()).name();
    } catch (IllegalArgumentException refused) {
      return "refused";
    }
  }

  @Test
  @Tag("M-12")
  void senderWithProtocolIsEmptyForThreadWithoutActor() {
    assertEquals(Optional.empty(), in(start("to"), ctx -> ctx.sender(Cue.class)));
  }

  private static <T> ActorRef<T> senderSeenBy(
      ActorRef<Cue> to, ActorRef<Cue> from, Class<T> protocol) {
    return in(from, _ -> in(to, ctx -> ctx.sender(protocol).orElseThrow()));
  }
}
