package dev.talma.examples.patterns;

import static java.util.Objects.requireNonNull;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import java.util.List;

/// A pool of printers that looks like one actor. A router passes each message on to one of its
/// workers, and the worker's reply goes directly to the asker. So the asker need not know about the
/// pool.
///
/// In a cluster: no, spawn one pool on each node, because its workers and their jobs do not move.
final class Routers {

  /// Prints a page. The reply is the name of the printer.
  record Print(String customer, int page) implements Request<Print, String> {
    Print {
      requireNonNull(customer, "customer"); // the key for the routing
    }
  }

  static Actor<Print> printer() {
    return Actor.handler(() ->
        (print, ctx) -> {
          if (print.page() == 13) {
            throw new IllegalStateException("page 13 jams");
          }
          ctx.reply(print, ctx.self().name());
        });
  }

  /// A worker resumes after a crash, so a bad page costs no other page, even while the pool stops. If
  /// pages come too fast, the two bounds make the sender wait.
  static Actor<Print> pool(Actor<Print> printer, Routing<Print> routing) {
    Actor<Print> worker = printer.supervised(Supervision.resume()).bounded(100, Overflow.BLOCK);
    return Router.pool(3, worker, routing).bounded(1_000, Overflow.BLOCK);
  }

  static void main() {
    try (var system = ActorSystem.create("print-shop")) {
      IO.println("round robin: the workers take turns");
      ActorRef<Print> shop = system.spawn("shop", pool(printer(), Routing.roundRobin()));
      for (int page = 1; page <= 4; page++) {
        IO.println("  page " + page + " by " + shop.ask(new Print("ada", page)));
      }

      IO.println("a worker crashes: its asker is told, and the pool goes on");
      try {
        shop.ask(new Print("ada", 13));
      } catch (TargetStoppedException e) {
        IO.println("  page 13 is lost: " + e.getCause());
      }
      IO.println("  page 14 by " + shop.ask(new Print("ada", 14)));

      IO.println("by key: the same worker for each customer, so pages stay in order");
      ActorRef<Print> desk = system.spawn("desk", pool(printer(), Routing.byKey(Print::customer)));
      for (String customer : List.of("ada", "grace")) {
        String first = desk.ask(new Print(customer, 1));
        String second = desk.ask(new Print(customer, 2));
        IO.println("  " + customer + " has one printer: " + first.equals(second));
      }
    }
  }

  private Routers() {}
}
