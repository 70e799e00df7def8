package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorStyle.LOOP;
import static dev.talma.actors.paths.ActorStyle.MACHINE;
import static dev.talma.actors.paths.ExecutionPath.Caller.THREAD;
import static dev.talma.actors.paths.IntendedDifference.NOT_STORED;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.ActorSystem;
import dev.talma.streams.Topic;
import java.util.List;

/// The cases about monitors and subscriptions that each start sets up again, and about `onExit`.
final class WatchCases {
  private WatchCases() {}

  static List<PathCase> all() {
    return List.of(
        new PathCase("the start sets a monitor")
            .only(path -> !path.is(RESTARTED))
            .start(WatchCases::monitorPeer)
            .client(client -> client.read().stopPeer().read())
            .sees("[] [Shutdown]"),
        new PathCase("onRestore sets the monitor of a message again")
            .only(path -> !path.is(RESTARTED, MACHINE))
            .start(actor ->
                actor.ctx.onRestore(
                    Bag.class,
                    (Bag state) -> {
                      if (state.items().equals(List.of("watching"))) {
                        monitorPeer(actor);
                      }
                      return state;
                    }))
            .on(
                "watch",
                actor -> {
                  actor.add("watching");
                  monitorPeer(actor);
                })
            .client(client -> client.ask("watch").stopPeer().read())
            .sees("ok [watching, Shutdown]"),
        new PathCase("the start subscribes")
            .start(actor ->
                topic(actor.ctx.system(), actor.cell).subscribe(actor.realContext, news -> news))
            .client(client ->
                client.read().act(cell -> topic(cell.system(), cell).publish(tell("news"))).read())
            .sees("[] [news]")
            .but(NOT_STORED, "[] []"),
        new PathCase("a client keeps only the future of the end")
            .only(path -> path.is(LOOP) && path.is(THREAD) && !path.startsAgain())
            .client(client ->
                client.ask("a").see(cell -> cell.actor().onExit()).act(_ -> System.gc()).stop())
            .sees("ok Shutdown"));
  }

  static void monitorPeer(Invocation actor) {
    actor.ctx.monitor(actor.peer(), down -> tell(Observation.textOf(down.reason())));
  }

  private static Topic<Word> topic(ActorSystem system, PathCell cell) {
    return PeerTypes.NEWS.on(system, cell.id);
  }
}
