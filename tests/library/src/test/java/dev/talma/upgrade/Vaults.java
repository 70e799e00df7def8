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

/// Further data that are stored from `version-10` on: the fields of a rejection, the entries of a plain
/// ask, the ids of nested asks, and the marker of a deferred request. Do not rename these types and classes.
final class Vaults {
  sealed interface Vault {}

  record Add(int coins) implements Vault, Request<Vault, Integer> {}

  record Take(int coins) implements Vault, Request<Vault, Integer> {}

  /// Adds a coin to each of the [#receivers].
  record Share() implements Vault, Request<Vault, Integer> {}

  /// Adds a coin to each of the [#heirs], and then asks "max" for a [Tip].
  record Bequeath() implements Vault, Request<Vault, Integer> {}

  /// Adds two coins to "zoe", with one ask for each.
  record Tip() implements Vault, Request<Vault, Integer> {}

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

  /// The stored attempt has asked these vaults, and its [Tip] has failed after both of its asks.
  List<String> heirs = List.of("joe");

  private final AtomicBoolean hasDeferred = new AtomicBoolean();
  private boolean failsAfterAsks;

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
        failIfPlanned();
        ctx.reply(share, coins);
      }
      case Bequeath bequeath -> {
        heirs.forEach(it -> ctx.system().actor(type, it).ask(new Add(1)));
        ctx.reply(bequeath, ctx.system().actor(type, "max").ask(new Tip()));
      }
      case Tip tip -> {
        var zoe = ctx.system().actor(type, "zoe");
        zoe.ask(new Add(1));
        int sum = zoe.ask(new Add(1));
        failIfPlanned();
        ctx.reply(tip, sum);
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

  private void failIfPlanned() {
    if (failsAfterAsks) {
      throw new IllegalStateException("planned");
    }
  }

  void write(Supplier<Store> stores) {
    failsAfterAsks = true;
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), type)) {
      var ada = system.actor(type, "ada");
      assertThrows(AskException.class, () -> ada.askOnce("take", new Take(7)));
      assertThrows(AskException.class, () -> ada.askOnce("share", new Share()));
      var lea = system.actor(type, "lea");
      assertThrows(AskException.class, () -> lea.askOnce("will", new Bequeath()));
      system.actor(type, "kim").ask(new Order());
      Await.until("the audit is deferred", hasDeferred::get);
    }
  }
}
