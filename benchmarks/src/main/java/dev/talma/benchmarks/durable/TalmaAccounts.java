package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Store;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/// Accounts as durable actors of Talma, in one actor system.
final class TalmaAccounts implements Accounts {

  /// The messages of an account.
  sealed interface Message {
    /// Adds 1. The reply is the number of changes.
    record Deposit() implements Message, Request<Message, Long> {}

    /// As `Deposit`, and sends a stored message to the account's payee.
    record Pay() implements Message, Request<Message, Long> {}

    record Credit() implements Message {}

    /// The reply is the number of credits that the account's payee has stored.
    record Audit() implements Message, Request<Message, Long> {}

    record Read() implements Message, Request<Message, Long> {}
  }

  /// The state of an account.
  record Account(String owner, long balance, long changes) {
    static final Account EMPTY = new Account("somebody", 0, 0);

    Account plusOne() {
      return new Account(owner, balance + 1, changes + 1);
    }
  }

  private static final ActorType<Message> ACCOUNT =
      ActorType.of("account", Message.class, TalmaAccounts::account)
          .withState(Account.class)
          .durable();

  private static Actor<Message> account(String name) {
    String payee = name + "'s payee";
    return Actor.stateful(
        () -> Account.EMPTY,
        (account, message, ctx) ->
            switch (message) {
              case Message.Deposit deposit -> {
                ctx.reply(deposit, account.changes + 1);
                yield account.plusOne();
              }
              case Message.Pay pay -> {
                ctx.system().actor(ACCOUNT, payee).send(new Message.Credit());
                ctx.reply(pay, account.changes + 1);
                yield account.plusOne();
              }
              case Message.Credit _ -> account.plusOne();
              case Message.Audit _ -> {
                ctx.forward(new Message.Read(), ctx.system().actor(ACCOUNT, payee));
                yield account;
              }
              case Message.Read read -> {
                ctx.reply(read, account.changes);
                yield account;
              }
            });
  }

  private final ActorSystem system;
  private final List<ActorRef<Message>> accounts;

  /// @param store the store; [#close()] also closes it
  TalmaAccounts(Store store) {
    system =
        ActorSystem.create(
            "bank", settings -> settings.withStore(store).withAskTimeout(Duration.ofMinutes(1)));
    accounts = open("account-");
  }

  private List<ActorRef<Message>> open(String prefix) {
    return IntStream.range(0, COUNT).mapToObj(i -> system.actor(ACCOUNT, prefix + i)).toList();
  }

  @Override
  public long change(int account) {
    return accounts.get(account).ask(new Message.Deposit());
  }

  /// {@return other accounts of this system, which are changed with `askOnce`}
  Accounts askedOnce() {
    var others = open("once-");
    return account ->
        others
            .get(account)
            .askOnce(
                new UUID(ThreadLocalRandom.current().nextLong(), account).toString(),
                new Message.Deposit());
  }

  /// {@return other accounts of this system, which send a stored message with each change}
  Accounts paying() {
    var payers = open("payer-");
    return new Accounts() {
      @Override
      public long change(int account) {
        return payers.get(account).ask(new Message.Pay());
      }

      @Override
      public void finish(int account, long changes) {
        long credits = payers.get(account).ask(new Message.Audit());
        if (credits != changes) {
          throw new IllegalStateException(
              "payee %d has %d of %d credits".formatted(account, credits, changes));
        }
      }
    };
  }

  @Override
  public void close() {
    system.close();
  }
}
