import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Overflow;
import dev.talma.Request;
import java.time.Duration;

sealed interface Account {
  record Deposit(int cents) implements Account {}

  record Withdraw(int cents) implements Account, Request<Account, Boolean> {}
}

final class AccountHandler implements Handler<Account> {
  private int balance;

  @Override
  public void init(Context<Account> ctx) { // optional: runs before the first message
    IO.println("Opened " + ctx.self().name());
  }

  @Override
  public void handle(Account message, Context<Account> ctx) {
    switch (message) {
      case Account.Deposit(int cents) -> balance += cents;
      case Account.Withdraw withdraw -> {
        boolean covered = withdraw.cents() <= balance;
        balance -= covered ? withdraw.cents() : 0;
        ctx.reply(withdraw, covered);
      }
    }
  }

  @Override
  public void terminate(ExitReason reason, Context<Account> ctx) { // optional: the clean-up
    IO.println("Closed with " + balance + " cents");
  }
}

Actor<Account> account() {
  return Actor.handler(Account.class, AccountHandler::new);
}

Actor<String> printer() {
  return (mailbox, ctx) -> {
    int lines = 0; // before the loop: runs at each start and restart
    for (String line : mailbox) { // ends when the actor is asked to stop
      lines++;
      IO.println(lines + ": " + line);
    }
    IO.println("Lines printed: " + lines); // after the loop: the clean-up
  };
}

void main() {
  try (var system = ActorSystem.create("forms")) {
    ActorRef<Account> bob = system.spawn("bob", Actor.handler(Account.class, AccountHandler::new));
    bob.send(new Account.Deposit(50));
  }
  try (var system = ActorSystem.create("forms")) {
    ActorType<Account> accounts = ActorType.of("account", Account.class, () -> account());
    system.actor(accounts, "ada@example.com").send(new Account.Deposit(100));
    boolean paid = system.actor(accounts, "ada@example.com").ask(new Account.Withdraw(70)); // true
    IO.println("Paid: " + paid);
  }
  try (var system = ActorSystem.create("forms")) {
    ActorType<Account> accounts =
        ActorType.of("account", Account.class, () -> account())
            .withIdleTimeout(Duration.ofMinutes(10));
    system.actor(accounts, "eve").send(new Account.Deposit(10));
  }
  try (var system = ActorSystem.create("forms")) {
    ActorRef<String> printer = system.spawn(printer().bounded(1_000, Overflow.BLOCK));
    printer.send("a line"); // waits while 1,000 messages are in the mailbox
  }
}
