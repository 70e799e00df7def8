import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.MemoryStore;
import java.time.Duration;

sealed interface Trip {
  record Book(String rider) implements Trip, Request<Trip, Long> {}

  record Accept(String driver) implements Trip, Request<Trip, Ride> {}

  record Show() implements Trip, Request<Trip, Ride> {}

  record Expire() implements Trip {}
}

enum Status {
  UNKNOWN,
  OPEN,
  TAKEN,
  EXPIRED
}

record Ride(Status status, String driver, long cents) {}

interface Tariff {
  long cents(String rider);
}

@Rejection
static final class Refused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Refused(String why) {
    super(why);
  }
}

ActorType<Trip> trips(Tariff tariff) { // in Spring, a @Bean method
  return ActorType.statefulFrom(
          "trip",
          Trip.class,
          Ride.class,
          new Ride(Status.UNKNOWN, "", 0),
          (ride, message, ctx) -> new TripActor(tariff, ride, ctx).handle(message))
      .durable();
}

static final class TripActor {
  private final Tariff tariff;
  private final Context<Trip> ctx;
  private Ride ride;

  TripActor(Tariff tariff, Ride ride, Context<Trip> ctx) {
    this.tariff = tariff;
    this.ride = ride;
    this.ctx = ctx;
  }

  Ride handle(Trip message) {
    if (ride.status() == Status.UNKNOWN && !(message instanceof Trip.Book)) {
      throw new Refused("no such trip");
    }
    switch (message) {
      case Trip.Book m -> ctx.reply(m, book(m.rider()));
      case Trip.Accept m -> ctx.reply(m, accept(m.driver()));
      case Trip.Show m -> ctx.reply(m, ride);
      case Trip.Expire _ -> expire();
    }
    return ride;
  }

  long book(String rider) {
    if (ride.status() != Status.UNKNOWN) {
      throw new Refused("the trip exists");
    }
    ride = new Ride(Status.OPEN, "", tariff.cents(rider));
    ctx.remind("expire", Duration.ofMinutes(5), new Trip.Expire());
    return ride.cents();
  }

  Ride accept(String driver) {
    if (ride.status() != Status.OPEN) {
      throw new Refused("the offer is gone");
    }
    ctx.cancelReminder("expire");
    ride = new Ride(Status.TAKEN, driver, ride.cents());
    return ride;
  }

  void expire() {
    ride = new Ride(Status.EXPIRED, "", ride.cents());
  }
}

void main() {
  var trips = trips(_ -> 900);
  try (var system =
      ActorSystem.create("rides", s -> s.withStore(new MemoryStore()).withTypes(trips))) {
    var trip = system.actor(trips, "t1");
    IO.println("Price: " + trip.askOnce("book", new Trip.Book("rita")));
    IO.println("Ann: " + trip.askOnce("ann", new Trip.Accept("ann")).status());
    try {
      trip.askOnce("bob", new Trip.Accept("bob"));
    } catch (RequestFailedException e) {
      IO.println("Bob: " + e.getCause().getMessage());
    }
    IO.println("Driver: " + trip.ask(new Trip.Show()).driver());
  }
}
