package dev.talma.workflows.orders;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/// Runs orders side by side in one trial, and judges each.
final class Market {
  /// The simulation puts its faults in front of this call.
  public interface Network {
    String send(Supplier<String> call) throws IOException;
  }

  /// The actor that starts an order, and earns a point for its result.
  sealed interface Customer {
    record Buy() implements Customer, Request<Customer, Integer> {}

    record Bought(Outcome<String> outcome) implements Customer {}

    record Points() implements Customer, Request<Customer, Integer> {}
  }

  final Trial trial;
  final Network network;
  final Accounts accounts;
  final WorkflowType<Integer, String> orders;
  final WorkflowType<Integer, String> parts;
  final ActorType<Customer> customers;
  final Duration checkoutTime = Duration.ofSeconds(90);

  /// Whether the accounts are in the PostgreSQL of the store.
  final boolean hasSqlCalls;

  private final Map<String, Clerk> clerks = new LinkedHashMap<>();

  Market(Trial trial, List<Order> all, DataSource accounts, boolean hasSqlCalls) {
    this.trial = trial;
    this.network = trial.service(Network.class, Supplier::get);
    this.accounts = Accounts.create(accounts);
    this.hasSqlCalls = hasSqlCalls;
    var plain = type("order", (_, flow) -> program(flow).whole());
    this.orders = hasSqlCalls ? plain.withSqlStart() : plain;
    this.parts =
        type("part", (part, flow) -> program(flow).part(part))
            .withRetention(
                trial.random().nextBoolean() ? Duration.ofSeconds(1) : Duration.ofDays(30));
    this.customers =
        ActorType.of("customer", Customer.class, this::customer).withState(Integer.class).durable();
    all.forEach(it -> clerks.put(it.name(), new Clerk(this, it)));
  }

  private static WorkflowType<Integer, String> type(
      String name, Workflow.Body<Integer, String> body) {
    return WorkflowType.resilient(name, Integer.class, String.class, body)
        .withMessages(String.class)
        .withKeepTrying(Duration.ZERO);
  }

  private Program program(Workflow flow) {
    Clerk clerk = Objects.requireNonNull(clerks.get(flow.name().split("\\.", 2)[0]));
    return new Program(this, clerk.order, clerk.books, flow);
  }

  private Actor<Customer> customer(String order) {
    return Actor.<Customer, Integer>stateful(
        () -> 0,
        (points, message, ctx) -> {
          switch (message) {
            case Customer.Buy buy -> {
              orders.start(ctx, order, 0, Customer.Bought::new);
              ctx.reply(buy, points);
            }
            case Customer.Points ask -> ctx.reply(ask, points);
            case Customer.Bought(Outcome<String> outcome) -> {
              return points + (outcome.result().isPresent() ? 1 : 0);
            }
          }
          return points;
        });
  }

  ActorType<?>[] types() {
    return new ActorType<?>[] {orders.actors(), parts.actors(), customers};
  }

  /// {@return the balance of each order}
  ///
  /// @throws AssertionError with each order that a customer would complain of
  List<Books.Balance> run() {
    List<Clerk> all = List.copyOf(clerks.values());
    trial.clients(all.size(), i -> all.get(i).work());
    ActorSystem system = trial.settle();
    List<String> complaints =
        all.stream()
            .flatMap(
                it ->
                    complaint(it, system)
                        .map(why -> why + ": " + balance(it) + " for " + it)
                        .stream())
            .toList();
    assertTrue(complaints.isEmpty(), () -> String.join("\n", complaints));
    return all.stream().map(this::balance).toList();
  }

  private Books.Balance balance(Clerk clerk) {
    List<Order.Item> items = clerk.order.items();
    return new Books.Balance(
        IntStream.range(0, items.size())
            .mapToObj(
                i ->
                    items.get(i).way() == Order.Way.TRANSACTION
                        ? accounts.paid(clerk.order)
                        : clerk.books.paid(i))
            .toList(),
        clerk.books.parcels());
  }

  private Optional<String> complaint(Clerk clerk, ActorSystem system) {
    Books.Balance balance = balance(clerk);
    Phase phase = clerk.last.phase();
    if (balance.parcels() > 1 || balance.paid().stream().anyMatch(it -> it > 1)) {
      return Optional.of("Paid or shipped twice");
    }
    if (balance.paid().stream().anyMatch(it -> it != balance.parcels())) {
      return Optional.of(
          balance.parcels() == 0 ? "Paid, and not shipped" : "Shipped, and not paid");
    }
    if (phase == (balance.parcels() == 0 ? Phase.DONE : Phase.CANCELLED)) {
      return Optional.of("Wrong phase");
    }
    if (clerk.order.origin() != Order.Origin.ACTOR) {
      return Optional.empty();
    }
    int points = system.actor(customers, clerk.order.name()).ask(new Customer.Points());
    return Optional.of("The starter has " + points + " points")
        .filter(_ -> points != (phase == Phase.DONE ? 1 : 0));
  }
}
