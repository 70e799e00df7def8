package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.store.Stores;
import java.time.Duration;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/// One attempt of a transfer that credits wallets with plain asks. The last release runs it, too.
final class RetriedTransfer {
  static final List<String> CREDITED = List.of("ada", "bob", "bob", "eve");

  /// Has a converter, so only the second hash of a plain ask covers it.
  record Money(int cents) {}

  record Credit(Money amount) implements Request<Credit, Integer> {
    static Credit of(int cents) {
      return new Credit(new Money(cents));
    }

    int cents() {
      return amount.cents();
    }
  }

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final ActorType<Credit> WALLETS =
      ActorType.statefulFrom("wallet", Credit.class, Integer.class, 0, RetriedTransfer::credit)
          .durable();

  private RetriedTransfer() {}

  /// Each credit to Bob causes two further asks.
  private static int credit(int balance, Credit credit, Context<Credit> ctx) {
    if (ctx.self().name().equals("bob")) {
      List.of("tax", "fee").forEach(it -> ctx.system().actor(WALLETS, it).ask(credit, PATIENCE));
    }
    ctx.reply(credit, balance + credit.cents());
    return balance + credit.cents();
  }

  /// Runs the transfer.
  ///
  /// @param args the URL of a PostgreSQL database, after how many credits the process is killed, and the
  ///   cents of each credit
  public static void main(String[] args) {
    Converters.register(Money.class, Integer.class, Money::cents, Money::new);
    var database = new PGSimpleDataSource();
    database.setUrl(args[0]);
    database.setUser("postgres");
    int lastCredit = Integer.parseInt(args[1]);
    var credit = Credit.of(Integer.parseInt(args[2]));
    ActorType<Credit> banks =
        ActorType.<Credit, Integer>statefulFrom(
                "bank",
                Credit.class,
                Integer.class,
                0,
                (transfers, transfer, ctx) -> {
                  for (int i = 1; i <= CREDITED.size(); i++) {
                    ctx.system().actor(WALLETS, CREDITED.get(i - 1)).ask(credit, PATIENCE);
                    if (i == lastCredit) {
                      Runtime.getRuntime().halt(0);
                    }
                  }
                  ctx.reply(transfer, transfers);
                  return transfers + 1;
                })
            .durable();
    try (var system =
        ActorSystem.create(
            "bank", s -> s.withStore(Stores.postgres(database)).withTypes(WALLETS, banks))) {
      try {
        system.actor(banks, "main").askOnce("transfer-1", Credit.of(0), PATIENCE);
      } catch (AskException failed) {
        IO.println(List.of(failed.getCause().getCause().getClass().getSimpleName()));
      }
      IO.println(
          List.of("ada", "bob", "eve", "tax", "fee").stream()
              .map(it -> system.actor(WALLETS, it).ask(Credit.of(0), PATIENCE))
              .toList());
    }
  }
}
