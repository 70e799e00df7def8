package dev.talma.actors.paths;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.streams.TopicType;
import java.util.List;
import java.util.function.Function;

/// The types of the actors beside the actor under test. They run on the client's node, so they never
/// move. Each cell has its own actors, which have the id of the cell as their name.
final class PeerTypes {
  static final String ROLE = "client";
  static final TopicType<Word> NEWS = TopicType.of("news", Word.class);

  final ActorType<Word> inMemory;
  final ActorType<Word> durable;
  final ActorType<Bag> replies;
  private final Function<String, PathCell> cells;

  PeerTypes(Function<String, PathCell> cells) {
    this.cells = cells;
    this.inMemory = type("peer", Word.class, this::handle);
    this.durable =
        ActorType.<Word, Integer>statefulFrom(
                "durable-peer",
                Word.class,
                Integer.class,
                0,
                (count, message, ctx) -> {
                  handle(message, ctx);
                  return count + 1;
                })
            .withRole(ROLE)
            .durable();
    this.replies =
        type("replies", Bag.class, (reply, ctx) -> cellOf(ctx).hear(new Word.Tell("reply", reply)));
  }

  List<ActorType<?>> all() {
    return List.of(inMemory, durable, replies, NEWS.actors());
  }

  private static <M> ActorType<M> type(String name, Class<M> protocol, Handler<M> handler) {
    return ActorType.of(name, protocol, () -> Actor.handler(protocol, () -> handler))
        .withConstantInitialState()
        .withRole(ROLE);
  }

  private PathCell cellOf(Context<?> ctx) {
    return cells.apply(ctx.self().name());
  }

  /// Replies "yes" to each request, except that it fails the request "no", and rejects "decline".
  private void handle(Word message, Context<Word> ctx) {
    switch (message.text()) {
      case "stop" -> ctx.stopNow();
      case "ping" -> {}
      case "who" -> {
        cellOf(ctx).hear(message);
        ctx.sender(Word.class).ifPresent(sender -> sender.send(Word.tell("you")));
      }
      default -> cellOf(ctx).hear(message);
    }
    if (message instanceof Word.Ask ask) {
      if (ask.text().equals("no")) {
        ctx.fail(ask, new PathCase.No());
      } else if (ask.text().equals("decline")) {
        throw new RejectionCases.Declined(7);
      } else {
        ctx.reply(ask, Bag.of("yes"));
      }
    }
  }
}
