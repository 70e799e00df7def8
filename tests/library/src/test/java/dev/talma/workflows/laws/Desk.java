package dev.talma.workflows.laws;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflows.laws.Ledger.Place;
import java.util.Optional;

/// The durable actor that one step asks. Each stored request has an effect of its own, so only
/// `flow.ask` keeps a repeated request from paying twice.
sealed interface Desk {
  record Take(boolean isRefused) implements Desk, Request<Desk, Integer> {}

  record GiveBack() implements Desk, Request<Desk, Integer> {}

  /// Is sent outside of a step, and must not arrive.
  record Stray() implements Desk {}

  /// Is asked with `askOnce`. Each one differs, so the desk rejects a repeated id, and the function notices
  /// that a replay has sent it.
  record Note(int number) implements Desk, Request<Desk, Integer> {}

  static ActorType<Desk> type(HistoryProgram shop) {
    return ActorType.of("desk", Desk.class, (String name) -> actor(shop, name))
        .withState(Integer.class)
        .durable();
  }

  /// The state counts the requests. So a request whose commit is lost has no second effect.
  private static Actor<Desk> actor(HistoryProgram shop, String name) {
    var place =
        new Place(name.substring(0, name.indexOf(' ')), name.substring(name.indexOf(' ') + 1));
    return Actor.<Desk, Integer>stateful(
        () -> 0,
        (count, message, ctx) -> {
          String key = name + " " + count;
          switch (message) {
            case Take take when take.isRefused && !shop.isRepaired() -> {
              ctx.fail(take, new WorkflowFailedException("declined"));
              return count;
            }
            case Take take -> {
              ctx.reply(
                  take, shop.ledger.apply(key, place, Optional.empty(), shop.ledger.undos(place)));
              shop.judge.applied(place);
            }
            case Stray _ -> shop.judge.require(false, 3, "%s was sent outside of a step", place);
            case Note note -> {
              shop.judge.require(count == 0, 3, "%s has taken a second note", place);
              ctx.reply(note, note.number);
            }
            case GiveBack back -> {
              shop.ledger.undo(key, place);
              ctx.reply(back, 0);
            }
          }
          return count + 1;
        });
  }
}
