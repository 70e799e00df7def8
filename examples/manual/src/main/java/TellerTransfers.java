import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.store.MemoryStore;
import java.time.Duration;

sealed interface Account {}

record Add(long cents) implements Account, Request<Account, Long> {}

final ActorType<Account> accounts =
    ActorType.stateful("account", Account.class, Long.class, () -> 0L, this::book).durable();

long book(long balance, Account message, Context<Account> ctx) {
  return switch (message) {
    case Add add -> {
      ctx.reply(add, balance + add.cents());
      yield balance + add.cents();
    }
  };
}

record Transfer(String id, String from, String to, long cents) implements Request<Transfer, Done> {}

Actor<Transfer> teller() {
  Duration timeout = Duration.ofMinutes(1); // outlasts a short outage of the database
  Handler<Transfer> handler =
      (transfer, ctx) -> {
        // An invalid name throws here, before any money has moved.
        ActorRef<Account> from = ctx.system().actor(accounts, transfer.from());
        ActorRef<Account> to = ctx.system().actor(accounts, transfer.to());
        from.askOnce("from " + transfer.id(), new Add(-transfer.cents()), timeout);
        to.askOnce("into " + transfer.id(), new Add(transfer.cents()), timeout);
        ctx.reply(transfer);
      };
  return Actor.handler(Transfer.class, () -> handler).supervised(Supervision.resume());
}

long balanceOf(ActorRef<Account> account, Context<?> ctx) {
  return account.ask(new Add(0), ctx.timeLeft().orElse(Duration.ofSeconds(5)));
}

void main() {
  try (var system =
      ActorSystem.create("bank", s -> s.withStore(new MemoryStore()).withTypes(accounts))) {
    ActorRef<Transfer> teller = system.spawn("teller", teller());
    teller.ask(new Transfer("rent-may", "ada", "bob", 30));
    teller.ask(new Transfer("rent-may", "ada", "bob", 30)); // a repetition moves nothing
    IO.println("Bob has " + system.actor(accounts, "bob").ask(new Add(0)));
  }
}
