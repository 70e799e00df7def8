package dev.talma.examples.patterns;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Books a trip in three steps: hotel, flight and payment. No transaction can contain all three
/// services. So if one step fails, the program undoes the earlier steps, in reverse order.
///
/// The trip and the services are durable actors. If the process is killed between two steps, the
/// next process continues the trip, because the store contains the progress of the trip and the
/// message for the next step.
final class Saga {
  private static final List<String> SERVICES = List.of("hotel", "flight", "payment");

  sealed interface Trip {
    /// Begins the trip, unless it has already begun. The reply shows the progress of the trip.
    record Book() implements Trip, Request<Trip, Progress> {}

    record Booked() implements Trip {}

    record Refused() implements Trip {}

    record Cancelled() implements Trip {}
  }

  /// @param booked how many services are booked; -1 before the trip begins
  /// @param refused whether a service has refused its booking, so that the other bookings are
  ///   cancelled
  record Progress(int booked, boolean refused) {
    boolean isOver() {
      return booked == (refused ? 0 : SERVICES.size());
    }
  }

  static final ActorType<Trip> TRIP =
      ActorType.of("trip", Trip.class, Saga::trip).withState(Progress.class).durable();

  static Actor<Trip> trip() {
    return Actor.stateful(
        () -> new Progress(-1, false),
        (progress, message, ctx) ->
            switch (message) {
              case Trip.Book book -> {
                ctx.reply(book, progress);
                yield progress.booked() < 0 ? next(new Progress(0, false), ctx) : progress;
              }
              case Trip.Booked() -> next(new Progress(progress.booked() + 1, false), ctx);
              case Trip.Refused() -> next(new Progress(progress.booked(), true), ctx);
              case Trip.Cancelled() -> next(new Progress(progress.booked() - 1, true), ctx);
            });
  }

  /// Sends the message for the next step. The store saves this message together with the progress.
  private static Progress next(Progress progress, Context<Trip> ctx) {
    if (progress.isOver()) {
      return progress;
    }
    String customer = ctx.self().name();
    int service = progress.refused() ? progress.booked() - 1 : progress.booked();
    ctx.system()
        .actor(SERVICE, SERVICES.get(service))
        .send(
            progress.refused()
                ? new Service.Cancel(customer, ctx.self())
                : new Service.Book(customer, ctx.self()));
    return progress;
  }

  sealed interface Service {
    record Book(String customer, ActorRef<Trip> trip) implements Service {}

    record Cancel(String customer, ActorRef<Trip> trip) implements Service {}

    record Show() implements Service, Request<Service, Bookings> {}
  }

  record Bookings(List<String> customers) {
    Bookings with(String customer) {
      return new Bookings(Stream.concat(customers.stream(), Stream.of(customer)).toList());
    }

    Bookings without(String customer) {
      return new Bookings(customers.stream().filter(Predicate.not(customer::equals)).toList());
    }
  }

  static final ActorType<Service> SERVICE =
      ActorType.of("service", Service.class, Saga::service).withState(Bookings.class).durable();

  /// A real service would call another company here. After a crash, the service may repeat this
  /// call. So the call has to name the trip, and the company must not book the same trip twice.
  static Actor<Service> service() {
    return Actor.stateful(
        () -> new Bookings(List.of()),
        (bookings, message, ctx) -> {
          String name = ctx.self().name();
          return switch (message) {
            case Service.Book(String customer, ActorRef<Trip> trip)
                when name.equals("payment") && customer.equals("Grace") -> {
              IO.println("  " + name + ": " + customer + " is refused");
              trip.send(new Trip.Refused());
              yield bookings;
            }
            case Service.Book(String customer, ActorRef<Trip> trip) -> {
              IO.println("  " + name + ": " + customer + " is booked");
              trip.send(new Trip.Booked());
              yield bookings.with(customer);
            }
            case Service.Cancel(String customer, ActorRef<Trip> trip) -> {
              IO.println("  " + name + ": " + customer + " is cancelled");
              trip.send(new Trip.Cancelled());
              yield bookings.without(customer);
            }
            case Service.Show show -> {
              ctx.reply(show, bookings);
              yield bookings;
            }
          };
        });
  }

  /// Ada and Grace book trips. The payment service refuses Grace's payment.
  ///
  /// @param args the file of the store. After `kill -9`, a new run with the same file continues the
  ///   trips
  static void main(String... args) throws Exception {
    Path file = args.length > 0 ? Path.of(args[0]) : Files.createTempFile("trips", ".db");
    try (var system =
        ActorSystem.create(
            "travel", s -> s.withStore(Stores.sqlite(file)).withTypes(TRIP, SERVICE))) {
      for (String customer : List.of("Ada", "Grace")) {
        IO.println(customer + " books a trip");
        ActorRef<Trip> trip = system.actor(TRIP, customer);
        while (!trip.ask(new Trip.Book()).isOver()) {
          Thread.sleep(10);
        }
      }
      for (String service : SERVICES) {
        IO.println(
            service + ": " + system.actor(SERVICE, service).ask(new Service.Show()).customers());
      }
    }
  }

  private Saga() {}
}
