import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;

sealed interface Account {
  record Deposit(int cents) implements Account {}

  record Withdraw(int cents) implements Account, Request<Account, Boolean> {}
}

Actor<Account> account() {
  return (mailbox, ctx) -> {
    int balance = 0; // the state
    for (Account message : mailbox) {
      switch (message) {
        case Account.Deposit(int cents) -> balance += cents;
        case Account.Withdraw withdraw -> {
          boolean covered = withdraw.cents() <= balance;
          balance -= covered ? withdraw.cents() : 0;
          ctx.reply(withdraw, covered);
        }
      }
    }
  };
}

void main() {
  try (var system = ActorSystem.create("bank")) {
    ActorRef<Account> ada = system.spawn("ada", account());
    ada.send(new Account.Deposit(100)); // does not wait
    IO.println("First withdrawal: " + ada.ask(new Account.Withdraw(70))); // waits for the reply
    IO.println("Second withdrawal: " + ada.ask(new Account.Withdraw(70)));
  }
}
