package com.example.tickets;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

@SuppressWarnings("serial") // the exception is never serialized
sealed interface Show {
  record Hold(String order, String customer) implements Show, Request<Show, Boolean> {}

  record Keep(String order) implements Show, Request<Show, Done> {}

  record Release(String order) implements Show, Request<Show, Done> {}

  record Sell(String order) implements Show, Request<Show, Boolean> {}

  record Free() implements Show, Request<Show, Integer> {}

  record Watch(ActorRef<Integer> to) implements Show, Subscribe<Show, Integer> {}

  record Sold(String order) {} // an event for the projection

  @Rejection
  final class NotHeld extends RuntimeException {}

  record Seats(int unsold, Map<String, String> holds) { // the customer of each open order
    int free() {
      return unsold - holds.size();
    }
  }

  ActorType<Show> TYPE =
      ActorType.statefulFrom(
              "show", Show.class, Seats.class, new Seats(100, Map.of()), Show::handle)
          .durable()
          .withEvents(Sold.class);

  private static Seats handle(Seats seats, Show message, Context<Show> ctx) {
    Subscribers<Integer> readers = Subscribers.of(ctx, Watch.class); // never a part of the state
    Map<String, String> holds = new HashMap<>(seats.holds());
    int unsold = seats.unsold();
    switch (message) {
      case Hold hold -> {
        boolean isHeld = seats.free() > 0 && !holds.containsKey(hold.order());
        if (isHeld) {
          holds.put(hold.order(), hold.customer());
          ctx.remind(hold.order(), Duration.ofMinutes(15), new Release(hold.order()));
        }
        ctx.reply(hold, isHeld);
      }
      case Keep keep -> { // the payment begins, so the hold must not expire
        ctx.cancelReminder(keep.order());
        if (!holds.containsKey(keep.order())) {
          throw new NotHeld();
        }
        ctx.reply(keep);
      }
      case Release release -> {
        holds.remove(release.order());
        ctx.reply(release); // does nothing if nobody has asked
      }
      case Sell sell -> {
        String customer = holds.remove(sell.order());
        if (customer != null) {
          unsold--;
          ctx.system().actor(Points.TYPE, customer).send(new Points.Add(10)); // a stored message
          ctx.emit(new Sold(sell.order()));
        }
        ctx.reply(sell, customer != null);
      }
      case Free free -> ctx.reply(free, seats.free());
      case Watch watch -> readers.add(watch, seats.free()); // with the reader's first event
    }
    Seats next = new Seats(unsold, holds);
    if (next.free() != seats.free()) {
      readers.send(next.free());
    }
    return next.equals(seats) ? seats : next; // the same object causes no write
  }
}
