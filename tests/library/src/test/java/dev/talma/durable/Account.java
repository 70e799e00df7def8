package dev.talma.durable;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;

/// The messages of an account, which is a durable actor. [#LOOP] and [#STATEFUL] are accounts in
/// different styles of actors.
public sealed interface Account {
  record Deposit(int amount) implements Account, Request<Account, Integer> {}

  record Balance() implements Account, Request<Account, Integer> {}

  /// Makes the account add an amount, send its balance to a reference, and crash.
  record DepositAndCrash(int amount, ActorRef<String> told)
      implements Account, Request<Account, Integer> {}

  /// Makes the account add an amount, and send its balance to a reference.
  record DepositAndTell(int amount, ActorRef<String> told) implements Account {}

  /// Makes the account add an amount, and then ask another account for its balance.
  record DepositAndAsk(int amount, ActorRef<Account> other)
      implements Account, Request<Account, Integer> {}

  /// Moves an amount from this account to another account.
  record Transfer(int amount, ActorRef<Account> to) implements Account, Request<Account, Integer> {}

  /// An amount that comes from another account.
  record Credit(int amount) implements Account {}

  /// Asks another account to add an amount, waits for the reply, and then subtracts the amount from
  /// this account.
  record Pay(int amount, ActorRef<Account> to) implements Account, Request<Account, Integer> {}

  /// Deletes the state of the account, so that its balance is 0 again.
  record Close() implements Account, Request<Account, Integer> {}

  /// The only request whose reply is a text: the replies to all other requests are numbers.
  record Name() implements Account, Request<Account, String> {}

  ActorType<Account> LOOP = type("loop", loop());
  ActorType<Account> STATEFUL = type("stateful", stateful());

  private static ActorType<Account> type(String name, Actor<Account> actor) {
    return ActorType.of(name, Account.class, () -> actor).withState(Integer.class).durable();
  }

  private static Actor<Account> loop() {
    return (mailbox, ctx) -> {
      int balance = ctx.saved(Integer.class).orElse(0);
      for (Account message : mailbox) {
        int after = handle(balance, message, ctx);
        if (message instanceof Close) {
          balance = 0;
        } else if (after != balance) {
          balance = after;
          ctx.save(balance);
        }
      }
    };
  }

  private static Actor<Account> stateful() {
    return Actor.<Account, Integer>stateful(() -> 0, Account::handle);
  }

  private static int handle(int balance, Account message, Context<Account> ctx) {
    return switch (message) {
      case Deposit deposit -> {
        ctx.reply(deposit, balance + deposit.amount);
        yield balance + deposit.amount;
      }
      case Balance get -> {
        ctx.reply(get, balance);
        yield balance;
      }
      case DepositAndCrash deposit -> {
        deposit.told.send("never");
        ctx.reply(deposit, balance + deposit.amount);
        throw new IllegalStateException("crash after a deposit");
      }
      case DepositAndTell(int amount, ActorRef<String> told) -> {
        told.send("balance " + (balance + amount));
        yield balance + amount;
      }
      case Transfer transfer -> {
        transfer.to.send(new Credit(transfer.amount));
        ctx.reply(transfer, balance - transfer.amount);
        yield balance - transfer.amount;
      }
      case Credit(int amount) -> balance + amount;
      case Name get -> {
        ctx.reply(get, "an account");
        yield balance;
      }
      case Close close -> {
        ctx.deleteState();
        ctx.reply(close, balance);
        yield 0;
      }
      case Pay pay -> {
        pay.to.ask(new Deposit(pay.amount));
        ctx.reply(pay, balance - pay.amount);
        yield balance - pay.amount;
      }
      case DepositAndAsk deposit -> {
        ctx.save(balance + deposit.amount);
        ctx.stored();
        ctx.reply(deposit, deposit.other.ask(new Balance()));
        yield balance + deposit.amount;
      }
    };
  }
}
