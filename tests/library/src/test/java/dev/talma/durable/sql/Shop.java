package dev.talma.durable.sql;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.Retries;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The types that the tests and the manual call from SQL.
final class Shop {
  sealed interface Account {}

  record Deposit(long cents) implements Account, Request<Account, Integer> {
    Deposit {
      if (cents <= 0) {
        throw new IllegalArgumentException("a deposit is positive");
      }
    }
  }

  record Withdraw(long cents) implements Account {}

  record History() implements Account, Request<Account, List<String>> {}

  sealed interface Paperwork extends Account {}

  enum Switch implements Paperwork {
    FREEZE,
    THAW
  }

  sealed interface Means {}

  record Card(String type) implements Means {}

  record Cash() implements Means {}

  record Folder(String name, List<Folder> inner) {}

  record Invoice(
      String type,
      Instant due,
      Optional<String> note,
      Map<String, BigDecimal> lines,
      List<Means> means,
      Folder folder,
      int copies)
      implements Paperwork {
    Invoice(
        String type,
        Instant due,
        Optional<String> note,
        Map<String, BigDecimal> lines,
        List<Means> means,
        Folder folder) {
      this(type, due, note, lines, means, folder, 1);
    }
  }

  record Ledger(List<String> entries) {}

  private static final Retries QUICK =
      new Retries(2, new Backoff(Duration.ofMillis(1), Duration.ofMillis(1), 1, 0));

  static final ActorType<Account> ACCOUNT =
      ActorType.stateful(
              "account", Account.class, Ledger.class, () -> new Ledger(List.of()), Shop::handle)
          .durable()
          .withSqlMessages(Deposit.class, Paperwork.class);

  /// The same actors as loops, which end as soon as they are idle.
  static final ActorType<Account> LOOP =
      ActorType.of("loop", Account.class, Shop::loop)
          .withState(Ledger.class)
          .durable()
          .withIdleTimeout(Duration.ofMillis(1))
          .withRetries(QUICK)
          .withSqlMessages(Deposit.class, Paperwork.class);

  record Order(String item) {
    Order {
      if (item.isBlank()) {
        throw new IllegalArgumentException("an order has an item");
      }
    }
  }

  sealed interface Decision {}

  record Approved(String by) implements Decision {
    Approved {
      if (by.isBlank()) {
        throw new IllegalArgumentException("somebody approves");
      }
    }
  }

  record Rejected() implements Decision {}

  record Receipt(String item, String approvedBy) {}

  static final WorkflowType<Order, Receipt> CHECKOUT =
      WorkflowType.resilient("checkout", Order.class, Receipt.class, Shop::checkout)
          .withKeepTrying(Duration.ZERO)
          .withMessages(Decision.class)
          .withSqlStart()
          .withSqlMessages(Approved.class);

  private Shop() {}

  private static Receipt checkout(Order order, Workflow flow) {
    if (flow.receive(Decision.class) instanceof Approved(String by)) {
      return new Receipt(order.item(), by);
    }
    throw new WorkflowFailedException("rejected \0 \ud83d");
  }

  private static Actor<Account> loop() {
    return (mailbox, ctx) -> {
      for (Account message : mailbox) {
        ctx.save(handle(ctx.saved(Ledger.class).orElse(new Ledger(List.of())), message, ctx));
      }
    };
  }

  private static Ledger handle(Ledger ledger, Account message, Context<Account> ctx) {
    if (message instanceof History history) {
      ctx.reply(history, ledger.entries());
      return ledger;
    }
    List<String> entries = new ArrayList<>(ledger.entries());
    entries.add(message instanceof Deposit(long cents) ? "+" + cents : message.toString());
    if (message instanceof Deposit deposit) {
      ctx.reply(deposit, entries.size());
    }
    return new Ledger(entries);
  }
}
