package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.moment;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// The types of the actors with the protocol [Account].
final class Accounts {
  private Accounts() {}

  /// {@return a type with a saved state, which is a handler or a loop, as the seed decides}
  static ActorType<Account> typeWith(Actor.Step<Account, Integer> step) {
    if (maybe("stateful")) {
      return ActorType.stateful("account", Account.class, Integer.class, () -> 0, step);
    }
    Actor<Account> loop =
        (mailbox, ctx) -> {
          int balance = ctx.saved(Integer.class).orElse(0);
          for (Account message : mailbox) {
            int next = step.apply(balance, message, ctx);
            if (next != balance) {
              balance = next;
              ctx.save(balance);
            }
          }
        };
    return ActorType.of("account", Account.class, () -> loop).withState(Integer.class);
  }

  static ActorType<Account> durable(Duration idleTimeout) {
    var type = new CompletableFuture<ActorType<Account>>();
    type.complete(
        typeWith((balance, message, ctx) -> balance + change(type.join(), balance, message, ctx))
            .durable()
            .withIdleTimeout(idleTimeout));
    return type.join();
  }

  static void end(ActorRef<Account> account, Ending ending) {
    ending.applyTo(account, new Account.Fail(), new Account.Leave());
  }

  /// {@return how a message changes the balance}
  private static int change(
      ActorType<Account> type, int balance, Account message, Context<Account> ctx) {
    return switch (message) {
      case Account.Add add -> {
        ctx.reply(add, balance + add.amount());
        yield add.amount();
      }
      case Account.Transfer(int amount) -> {
        ctx.system().actor(type, "b").send(new Account.Deposit(amount));
        yield -amount;
      }
      case Account.Lend(int amount) -> {
        ctx.remind("loan " + amount, moment(), new Account.Deposit(amount));
        yield -amount;
      }
      case Account.Deposit(int amount) -> amount;
      case Account.Numbered _ -> 0;
      case Account.Fail _ -> throw new PlannedCrash();
      case Account.Leave _ -> {
        ctx.stopNow();
        yield 0;
      }
    };
  }
}
