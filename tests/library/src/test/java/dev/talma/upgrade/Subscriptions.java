package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.codec.Converters;
import dev.talma.durable.Store;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The data that are stored from `version-11` on: a machine's field `enterTimeouts`, a timeout with a
/// `ZoneId`, the entries of a sorted loop and of a repeated call, and the second hash of a plain ask. Do not
/// rename these types, classes and ids.
final class Subscriptions {
  sealed interface Plan {}

  /// Cancels the timeout for the dunning letter, which the enter event has set.
  record Pay() implements Plan, Request<Plan, Done> {}

  /// Sets a timeout that is longer than that of the letter.
  record Renew(ZoneId zone) implements Plan, Request<Plan, Done> {}

  sealed interface Account {}

  record Price(long cents) {}

  record Book(Price price) implements Account, Request<Account, Long> {}

  /// Books the [#price] at another account with a plain ask. Replies with its sum, or with its exception.
  record Bill() implements Account, Request<Account, String> {}

  static {
    Converters.register(Price.class, Long.class, Price::cents, Price::new);
  }

  /// The timeouts that have come.
  final List<String> timeouts = new CopyOnWriteArrayList<>();

  /// The bookings that have reached an account.
  final List<Book> bookings = new CopyOnWriteArrayList<>();

  /// The stored attempts have booked this price, and have then failed.
  volatile Price price = new Price(900);

  private volatile boolean isDown;

  final ActorType<Plan> subscription =
      ActorType.of("subscription", Plan.class, () -> GenStateMachine.actor(Subscription::new))
          .withGenericState(StateAndData.class, String.class, Integer.class)
          .durable();

  final ActorType<Account> account =
      ActorType.statefulFrom("subscription-account", Account.class, Long.class, 0L, this::handle)
          .durable();

  final WorkflowType<String, String> billing =
      WorkflowType.resilient("subscription-billing", String.class, String.class, this::bill)
          .withMessages(String.class);

  private final class Subscription extends GenStateMachine<Plan, String, Integer> {
    @Override
    protected boolean stateEnter() {
      return true;
    }

    @Override
    protected MachineInit<String, Integer> init() {
      return ok("open", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(Event<Plan> event, String state, Integer n) {
      return switch (event) {
        case Event.Enter<Plan> _ -> keepStateAndData(timeout("letter", Duration.ofSeconds(5)));
        case Event.Call<Plan>(Pay pay) ->
            keepStateAndData(reply(pay, Done.DONE), cancelTimeout("letter"));
        case Event.Call<Plan>(Renew renew) ->
            keepStateAndData(
                reply(renew, Done.DONE), timeout("renewal", Duration.ofSeconds(20), renew.zone));
        case Event.Timeout<Plan>(Object name, Object content) -> {
          timeouts.add(content instanceof ZoneId zone ? name + " in " + zone : name.toString());
          yield keepStateAndData();
        }
        default -> throw new AssertionError(event);
      };
    }
  }

  private long handle(long sum, Account message, Context<Account> ctx) {
    switch (message) {
      case Book book -> {
        bookings.add(book);
        failIf(isDown && book.price.cents == 4711);
        ctx.reply(book, sum + book.price.cents);
        return sum + book.price.cents;
      }
      case Bill bill -> {
        String outcome;
        try {
          outcome = ctx.system().actor(account, "sales").ask(new Book(price)).toString();
        } catch (RequestFailedException failed) {
          outcome = failed.getCause().getClass().getSimpleName();
        }
        failIf(isDown);
        ctx.reply(bill, outcome);
        return sum;
      }
    }
  }

  private static void failIf(boolean isPlanned) {
    if (isPlanned) {
      throw new IllegalStateException("planned");
    }
  }

  private String bill(String input, Workflow flow) {
    Object outcome = input.equals("loop") ? mail(flow) : charge(flow);
    String _ = flow.receive(String.class);
    return outcome.toString();
  }

  /// Ada gets no mail, so the steps alone would put her last.
  private static List<String> mail(Workflow flow) {
    List<String> customers = flow.inOrder(List.of("eve", "ada", "bob"), it -> it);
    customers.stream().filter(it -> !it.equals("ada")).forEach(it -> flow.run(it, _ -> {}));
    return customers;
  }

  private long charge(Workflow flow) {
    ActorRef<Account> fees = flow.system().actor(account, "fees");
    try {
      return fees.askOnce("fee", new Book(new Price(4711)));
    } catch (AskException failure) {
      long _ = fees.askOnce("audit", new Book(new Price(0)));
      throw failure;
    }
  }

  ActorType<?>[] types() {
    return new ActorType<?>[] {subscription, account, billing.actors()};
  }

  void write(Store store) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), types())) {
      system.actor(subscription, "paid").ask(new Pay());
      system.actor(subscription, "renewed").ask(new Pay());
      system.actor(subscription, "renewed").ask(new Renew(ZoneId.of("Europe/Berlin")));

      var loop = billing.on(system, "loop").start("loop");
      Await.until("the loop waits", PATIENCE, () -> loop.status().phase() == Phase.WAITING);

      isDown = true;
      for (String name : List.of("ada", "bob")) {
        assertThrows(
            AskException.class, () -> system.actor(account, name).askOnce("bill", new Bill()));
      }
      var fee = billing.on(system, "fee").start("fee");
      Await.until("the fee is stuck", PATIENCE, () -> fee.status().phase() == Phase.STUCK);
      isDown = false;
      fee.retry();
      Await.until("the fee waits", PATIENCE, () -> fee.status().phase() == Phase.WAITING);
      boolean _ = system.erase(account, "fees");
    }
  }
}
