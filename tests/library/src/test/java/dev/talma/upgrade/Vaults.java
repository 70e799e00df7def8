package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Further data that are stored from `version-10` on: the fields of a rejection, both entries of a plain
/// ask, and the marker of a deferred request. Do not rename these types and classes.
final class Vaults {
  sealed interface Vault {}

  record Add(int coins) implements Vault, Request<Vault, Integer> {}

  record Take(int coins) implements Vault, Request<Vault, Integer> {}

  /// Adds a coin to each of the [#receivers].
  record Share() implements Vault, Request<Vault, Integer> {}

  /// Sends an [Audit] to the vault itself.
  record Order() implements Vault, Request<Vault, Integer> {}

  /// Is deferred, and never answered.
  record Audit() implements Vault, Request<Vault, Integer> {}

  @Rejection
  static final class TooFew extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final int missing;

    TooFew(int missing) {
      this.missing = missing;
    }
  }

  /// The stored attempt has asked these vaults, and has then failed.
  List<String> receivers = List.of("bob", "eve", "eve");

  private final AtomicBoolean hasDeferred = new AtomicBoolean();
  private boolean failsShare;

  final ActorType<Vault> type =
      ActorType.statefulFrom("vault", Vault.class, Integer.class, 0, this::handle).durable();

  private int handle(int coins, Vault message, Context<Vault> ctx) {
    switch (message) {
      case Add add -> {
        ctx.reply(add, coins + add.coins);
        return coins + add.coins;
      }
      case Take take -> throw new TooFew(take.coins - coins);
      case Share share -> {
        receivers.forEach(it -> ctx.system().actor(type, it).ask(new Add(1)));
        if (failsShare) {
          throw new IllegalStateException("planned");
        }
        ctx.reply(share, coins);
      }
      case Order order -> {
        ctx.self().send(new Audit());
        ctx.reply(order, coins);
      }
      case Audit audit -> {
        var _ = ctx.deferReply(audit);
        hasDeferred.set(true);
      }
    }
    return coins;
  }

  void write(Supplier<Store> stores) {
    failsShare = true;
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), type)) {
      var ada = system.actor(type, "ada");
      assertThrows(AskException.class, () -> ada.askOnce("take", new Take(7)));
      assertThrows(AskException.class, () -> ada.askOnce("share", new Share()));
      system.actor(type, "kim").ask(new Order());
      Await.until("the audit is deferred", hasDeferred::get);
    }
  }
}
