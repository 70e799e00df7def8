package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// One attempt of a transfer that credits wallets with plain asks. The last release runs it, too.
final class RetriedTransfer {
  static final List<String> CREDITED = List.of("ada", "bob", "bob", "eve");

  record Credit(int cents) implements Request<Credit, Integer> {}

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
  /// @param args the file of the store, and after how many credits the process is killed
  public static void main(String[] args) {
    int lastCredit = Integer.parseInt(args[1]);
    ActorType<Credit> banks =
        ActorType.<Credit, Integer>statefulFrom(
                "bank",
                Credit.class,
                Integer.class,
                0,
                (transfers, transfer, ctx) -> {
                  for (int i = 1; i <= CREDITED.size(); i++) {
                    ctx.system().actor(WALLETS, CREDITED.get(i - 1)).ask(transfer, PATIENCE);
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
            "bank", s -> s.withStore(Stores.sqlite(Path.of(args[0]))).withTypes(WALLETS, banks))) {
      system.actor(banks, "main").askOnce("transfer-1", new Credit(10), PATIENCE);
      IO.println(
          List.of("ada", "bob", "eve", "tax", "fee").stream()
              .map(it -> system.actor(WALLETS, it).ask(new Credit(0), PATIENCE))
              .toList());
    }
  }
}
