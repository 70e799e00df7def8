package dev.talma.examples.practical;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.Stash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A warehouse program with two parts. The first part checks commands and writes events. The second
/// part reads the events and answers queries. The answer to a query may not include the latest
/// events yet, so the query contains the number of an event that the answer must include.
final class Cqrs {

  /// The event that items were moved into or out of the warehouse. The events have the numbers 1,
  /// 2, 3 and so on.
  record Moved(long number, String item, int count) {}

  sealed interface Warehouse {
    /// Moves items into the warehouse or, if the count is negative, out of the warehouse. The reply
    /// is the number of the event.
    record Move(String item, int count) implements Warehouse, Request<Warehouse, Long> {}

    /// Asks the warehouse to send all events to a reader, beginning with the oldest event.
    record Subscribe(ActorRef<Moved> reader) implements Warehouse {}
  }

  static Actor<Warehouse> warehouse() {
    return (mailbox, ctx) -> {
      Map<String, Integer> stock = new HashMap<>(); // only the data that the checks need
      List<Moved> events = new ArrayList<>(); // a real warehouse writes them to a database
      List<ActorRef<Moved>> readers = new ArrayList<>();
      for (var msg : mailbox) {
        switch (msg) {
          case Warehouse.Move move when stock.getOrDefault(move.item(), 0) + move.count() < 0 ->
              ctx.fail(move, new IllegalStateException("not enough " + move.item()));
          case Warehouse.Move move -> {
            var event = new Moved(events.size() + 1, move.item(), move.count());
            events.add(event);
            stock.merge(event.item(), event.count(), Integer::sum);
            readers.forEach(reader -> reader.send(event));
            ctx.reply(move, event.number());
          }
          case Warehouse.Subscribe(ActorRef<Moved> reader) -> {
            events.forEach(reader::send);
            readers.add(reader);
          }
        }
      }
    };
  }

  sealed interface Sales {
    record Seen(Moved event) implements Sales {}

    /// Asks how many items were sold. The reply comes as soon as the actor has read the event with
    /// the number `after`.
    record GetSold(long after) implements Sales, Request<Sales, Map<String, Integer>> {}
  }

  static Actor<Sales> sales(ActorRef<Warehouse> warehouse) {
    return (mailbox, ctx) -> {
      warehouse.send(new Warehouse.Subscribe(ctx.adapt(Moved.class, Sales.Seen::new)));
      Map<String, Integer> sold = new TreeMap<>();
      long seen = 0;
      Stash<Sales> early = Stash.of(ctx, 100);
      for (var msg : mailbox) {
        switch (msg) {
          case Sales.Seen(Moved event) -> {
            if (event.count() < 0) {
              sold.merge(event.item(), -event.count(), Integer::sum);
            }
            seen = event.number();
            early.unstashAll();
          }
          case Sales.GetSold get -> {
            if (get.after() > seen) {
              early.stash();
            } else {
              ctx.reply(get, Map.copyOf(sold));
            }
          }
        }
      }
    };
  }

  static void main() {
    try (var system = ActorSystem.create("warehouse")) {
      ActorRef<Warehouse> warehouse = system.spawn("warehouse", warehouse());
      ActorRef<Sales> sales = system.spawn("sales", sales(warehouse));

      warehouse.ask(new Warehouse.Move("tea", 10));
      long sale = warehouse.ask(new Warehouse.Move("tea", -3));
      IO.println("sold after event " + sale + ": " + sales.ask(new Sales.GetSold(sale)));

      try {
        warehouse.ask(new Warehouse.Move("tea", -8));
      } catch (RequestFailedException e) {
        IO.println("refused: " + e.getCause());
      }

      // a reader that starts late reads all events from the beginning
      ActorRef<Sales> late = system.spawn("late", sales(warehouse));
      IO.println("a new reader says: " + late.ask(new Sales.GetSold(sale)));
    }
  }

  private Cqrs() {}
}
