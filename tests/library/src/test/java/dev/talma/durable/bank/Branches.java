package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.durable.ActorId;
import dev.talma.durable.bank.Teller.Book;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.workflow.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The actors of the bank, as loops, handlers and servers. Only vaults are asked, so no two actors
/// wait for each other.
final class Branches {
  /// How often each transfer has reached its exception.
  private final Map<Integer, Integer> attempts = new ConcurrentHashMap<>();

  private volatile boolean isMended;

  private final List<ActorType<Teller>> types =
      List.of(
          type("loop", this::loop),
          type("handler", this::handler),
          type("server", () -> GenServer.actor(Server::new)));

  final Wires wires = new Wires(this);

  private ActorType<Teller> type(String name, Supplier<Actor<Teller>> code) {
    return ActorType.of(
            name,
            Teller.class,
            actor ->
                actor.hashCode() % 2 == 0 ? code.get() : code.get().supervised(Restart.always()))
        .withState(Book.class)
        .withIdleTimeout(Duration.ofMillis(300))
        .durable()
        .withIndex(Ledger.BALANCE)
        .withRows(Statements.LINES)
        .withEvents(Ledger.Booked.class);
  }

  ActorType<?>[] types() {
    return Stream.concat(types.stream(), Stream.of(wires.type.actors(), Wires.SCREENINGS.actors()))
        .toArray(ActorType<?>[]::new);
  }

  ActorType<Teller> typeOf(int number) {
    return types.get(number % 3);
  }

  ActorRef<Teller> account(ActorSystem system, int number) {
    return system.actor(typeOf(number), "account " + number);
  }

  ActorRef<Teller> vault(ActorSystem system, int number) {
    return system.actor(typeOf(number), "vault " + number);
  }

  ActorId escrow(Transfer transfer) {
    return new ActorId(types.get(transfer.id() % 3).name(), "escrow " + transfer.id());
  }

  /// Ends the lasting exceptions.
  void mend() {
    isMended = true;
  }

  private Actor<Teller> loop() {
    return (mailbox, ctx) -> {
      Book book = ctx.saved(Book.class).orElse(Book.of(0));
      for (Teller message : mailbox) {
        Book next = handle(book, message, ctx);
        if (next != book || (message instanceof Teller.Relay && ctx.saved(Book.class).isEmpty())) {
          book = next;
          ctx.save(next);
        }
      }
    };
  }

  private Actor<Teller> handler() {
    return Actor.<Teller, Book>stateful(() -> Book.of(0), this::handle);
  }

  private final class Server extends GenServer<Teller, Book> {
    @Override
    protected InitResult<Book> init() {
      return ok(Book.of(0));
    }

    @Override
    protected CallResult<Book> handleCall(Request<Teller, ?> request, Book book) {
      return noReply(handle(book, (Teller) request, ctx()));
    }

    @Override
    protected CastResult<Book> handleCast(Teller message, Book book) {
      return noReply(handle(book, (Teller.Credit) message, ctx()));
    }

    @Override
    protected CastResult<Book> handleInfo(Teller message, Book book) {
      assertFalse(message instanceof Teller.Credit, "a cast has lost its kind");
      return noReply(handle(book, message, ctx()));
    }
  }

  private Book handle(Book book, Teller message, Context<Teller> ctx) {
    Book next = next(book, message, ctx);
    if (next.balance() != book.balance()) {
      ctx.emit(new Ledger.Booked(next.balance() - book.balance()));
      Statements.add(book, next, ctx);
    }
    return next;
  }

  private Book next(Book book, Teller message, Context<Teller> ctx) {
    return switch (message) {
      case Teller.Pay pay -> pay(book, pay, ctx);
      case Teller.PassOn(Transfer transfer) -> {
        ctx.forward(new Teller.Pay(transfer), account(ctx.system(), transfer.from()));
        yield book;
      }
      case Teller.PayNow(Transfer transfer) -> {
        ReplyTo<Integer> payer = deferred(ctx).remove(transfer.id());
        if (payer == null) {
          yield book; // the timer has moved without the request, which its caller repeats
        }
        payer.reply(book.paid().size());
        credit(transfer, book, ctx);
        yield book.pay(transfer);
      }
      case Teller.Credit(Transfer transfer, String sender, int number) -> {
        Book changed = book.arrived(transfer, sender, number); // an exception has to take this back
        mayThrow(transfer);
        yield changed.get(transfer);
      }
      case Teller.Relay(Transfer transfer, String sender, int number) -> {
        if (transfer.way() == Transfer.Way.NOTE_AND_RELAY) {
          account(ctx.system(), transfer.from()).send(new Teller.Note());
        }
        deposit(transfer, ctx);
        yield book.arrived(transfer, sender, number);
      }
      case Teller.Note() -> book;
      case Teller.Charge(Transfer transfer) -> book.pay(transfer);
      case Teller.Receive(Transfer transfer) -> {
        mayThrow(transfer);
        yield book.get(transfer);
      }
      case Teller.Wired(Transfer transfer, Outcome<Done> outcome) -> {
        assertEquals(Wires.fails(transfer), outcome.result().isEmpty(), outcome::toString);
        yield book.wired(transfer);
      }
      case Teller.Hold(Transfer transfer) -> {
        ctx.remind(
            "release", Duration.ofMillis(transfer.id() % 5 * 400L), new Teller.Due(transfer));
        yield Book.of(transfer.amount());
      }
      case Teller.Due(Transfer transfer) when transfer.way() == Transfer.Way.ESCROW -> {
        credit(transfer, book, ctx);
        ctx.emit(new Ledger.Booked(-book.balance()));
        ctx.deleteState();
        ctx.stopNow();
        yield book;
      }
      case Teller.Due(Transfer transfer) -> {
        deposit(transfer, ctx);
        yield book;
      }
      case Teller.Deposit deposit -> {
        ctx.reply(deposit);
        yield book.get(deposit.transfer());
      }
      case Teller.Statement page -> {
        ctx.reply(page, Statements.page(page.first(), ctx));
        yield book;
      }
      case Teller.Read read -> {
        ctx.reply(read, book);
        yield book;
      }
    };
  }

  private Book pay(Book book, Teller.Pay pay, Context<Teller> ctx) {
    Transfer transfer = pay.transfer();
    switch (transfer.way()) {
      case SEND, FORWARD -> credit(transfer, book, ctx);
      case ASK -> deposit(transfer, ctx);
      case RELAY, NOTE_AND_RELAY ->
          account(ctx.system(), transfer.to())
              .send(new Teller.Relay(transfer, ctx.self().name(), book.paid().size()));
      case REMIND ->
          ctx.remind(
              "pay " + transfer.id(),
              Duration.ofMillis(transfer.id() % 5 * 400L),
              new Teller.Due(transfer));
      case ESCROW ->
          ctx.system()
              .actor(types.get(transfer.id() % 3), escrow(transfer).name())
              .send(new Teller.Hold(transfer));
      case WORKFLOW ->
          wires.type.start(
              ctx, "wire " + transfer.id(), transfer, end -> new Teller.Wired(transfer, end));
      case TRANSACTION -> throw new IllegalArgumentException("the caller books " + transfer);
      case DEFER -> {
        deferred(ctx).put(transfer.id(), ctx.deferReply(pay));
        ctx.timers()
            .start("pay " + transfer.id(), new Teller.PayNow(transfer), Duration.ofMillis(20));
        return book;
      }
    }
    ctx.reply(pay, book.paid().size());
    return book.pay(transfer);
  }

  private void credit(Transfer transfer, Book book, Context<Teller> ctx) {
    var credit = new Teller.Credit(transfer, ctx.self().name(), book.paid().size());
    ActorRef<Teller> to = account(ctx.system(), transfer.to());
    if (to.path().startsWith("/server:")) {
      GenServer.cast(to, credit);
    } else {
      to.send(credit);
    }
  }

  /// The exception comes after the ask, so the next attempt repeats the ask.
  private void deposit(Transfer transfer, Context<Teller> ctx) {
    vault(ctx.system(), transfer.to()).ask(new Teller.Deposit(transfer));
    mayThrow(transfer);
  }

  void mayThrow(Transfer transfer) {
    if (!isMended && attempts.merge(transfer.id(), 1, Integer::sum) <= transfer.exceptions()) {
      throw new IllegalStateException("an injected exception in transfer " + transfer.id());
    }
  }

  private static Map<Integer, ReplyTo<Integer>> deferred(Context<Teller> ctx) {
    return BehaviourContext.of(ctx).ofRun(Branches.class, HashMap::new);
  }
}
