package dev.talma.examples.patterns;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.durable.Retries;
import dev.talma.otp.Task;
import dev.talma.store.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Books a trip in three steps: hotel, flight and payment. No transaction can contain all three
/// services. So if one step fails, the program undoes the earlier steps, in reverse order.
///
/// The trip and the services are durable actors. If the process is killed between two steps, the
/// next process continues the trip, because the store contains the progress of the trip and the
/// message for the next step.
///
/// In a cluster: yes, trips and services are named actors, if all nodes use one PostgreSQL store.
final class Saga {
  private static final List<String> SERVICES = List.of("hotel", "flight", "payment");
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /// Outlasts an outage of an hour. A step that still fails is parked until an operator retries it.
  private static final Retries RETRIES =
      new Retries(100, Backoff.between(Duration.ofSeconds(1), Duration.ofMinutes(1)));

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

  static ActorType<Trip> trips(ActorType<Service> services) {
    return ActorType.stateful(
            "trip",
            Trip.class,
            Progress.class,
            () -> new Progress(-1, false),
            (progress, message, ctx) ->
                switch (message) {
                  case Trip.Book book -> {
                    ctx.reply(book, progress);
                    yield progress.booked() < 0
                        ? next(new Progress(0, false), services, ctx)
                        : progress;
                  }
                  case Trip.Booked() ->
                      next(new Progress(progress.booked() + 1, false), services, ctx);
                  case Trip.Refused() -> next(new Progress(progress.booked(), true), services, ctx);
                  case Trip.Cancelled() ->
                      next(new Progress(progress.booked() - 1, true), services, ctx);
                })
        .durable();
  }

  /// Sends the message for the next step. The store saves this message together with the progress.
  private static Progress next(Progress progress, ActorType<Service> services, Context<Trip> ctx) {
    if (progress.isOver()) {
      return progress;
    }
    String customer = ctx.self().name();
    int service = progress.refused() ? progress.booked() - 1 : progress.booked();
    ctx.system()
        .actor(services, SERVICES.get(service))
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

  /// The external companies behind the services. A call is repeated after an exception, a timeout
  /// or a crash, so both methods must be idempotent.
  interface Companies {
    /// {@return false if the company declines the booking}
    boolean book(String service, String customer) throws Exception;

    void cancel(String service, String customer) throws Exception;
  }

  static ActorType<Service> services(Companies companies) {
    return ActorType.of(
            "service", Service.class, () -> service(companies).supervised(Restart.always()))
        .withState(Bookings.class)
        .durable()
        .withRetries(RETRIES);
  }

  private static Actor<Service> service(Companies companies) {
    return Actor.stateful(
        () -> new Bookings(List.of()),
        (bookings, message, ctx) -> {
          String name = ctx.self().name();
          return switch (message) {
            case Service.Book(String customer, ActorRef<Trip> trip) -> {
              boolean booked = inTime(ctx, () -> companies.book(name, customer));
              trip.send(booked ? new Trip.Booked() : new Trip.Refused());
              yield booked ? bookings.with(customer) : bookings;
            }
            case Service.Cancel(String customer, ActorRef<Trip> trip) -> {
              trip.send(
                  inTime(
                      ctx,
                      () -> {
                        companies.cancel(name, customer);
                        return new Trip.Cancelled();
                      }));
              yield bookings.without(customer);
            }
            case Service.Show show -> {
              ctx.reply(show, bookings);
              yield bookings;
            }
          };
        });
  }

  /// A failure or a timeout crashes the service. That interrupts the call, and Talma retries the
  /// stored message.
  private static <R> R inTime(Context<Service> ctx, Callable<R> call) {
    return Task.asyncNolink(ctx, call).join(CALL_TIMEOUT);
  }

  private static final class FakeCompanies implements Companies {
    @Override
    public boolean book(String service, String customer) {
      boolean refused = service.equals("payment") && customer.equals("Grace");
      IO.println("  " + service + ": " + customer + (refused ? " is refused" : " is booked"));
      return !refused;
    }

    @Override
    public void cancel(String service, String customer) {
      IO.println("  " + service + ": " + customer + " is cancelled");
    }
  }

  /// Ada and Grace book trips. The payment service refuses Grace's payment.
  ///
  /// @param args the file of the store. After `kill -9`, a new run with the same file continues the
  ///   trips
  static void main(String... args) throws Exception {
    Path file = args.length > 0 ? Path.of(args[0]) : Files.createTempFile("trips", ".db");
    ActorType<Service> services = services(new FakeCompanies());
    ActorType<Trip> trips = trips(services);
    try (var system =
        ActorSystem.create(
            "travel", s -> s.withStore(Stores.sqlite(file)).withTypes(trips, services))) {
      for (String customer : List.of("Ada", "Grace")) {
        IO.println(customer + " books a trip");
        ActorRef<Trip> trip = system.actor(trips, customer);
        while (!trip.ask(new Trip.Book()).isOver()) {
          Thread.sleep(10);
        }
      }
      for (String service : SERVICES) {
        IO.println(
            service + ": " + system.actor(services, service).ask(new Service.Show()).customers());
      }
    }
  }

  private Saga() {}
}
