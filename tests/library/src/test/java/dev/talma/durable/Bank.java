package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// Durable accounts, and clients that use these accounts. At the end, [#check] finds out whether a
/// change, a message or a reminder was lost or handled twice.
public final class Bank {
  private static final List<String> NAMES = IntStream.range(0, 20).mapToObj(i -> "a" + i).toList();

  sealed interface Message {
    /// Makes the account add 1 to its balance, give 1 to another account, and set a reminder.
    record Deposit(ActorRef<Message> other) implements Message, Request<Message, Integer> {}

    record Given() implements Message {}

    record Reminded() implements Message {}

    record Show() implements Message, Request<Message, Totals> {}
  }

  /// The state of an account: how many messages of each kind the account has handled.
  ///
  /// @param deposits the number of [Message.Deposit] messages
  /// @param given the number of times that another account gave 1 to this account
  /// @param reminded the number of reminders that the account has got
  record Totals(int deposits, int given, int reminded) {}

  public static final ActorType<Message> ACCOUNT =
      ActorType.of("account", Message.class, Bank::account).withState(Totals.class).durable();

  private static Actor<Message> account() {
    return Actor.<Message, Totals>stateful(() -> new Totals(0, 0, 0), Bank::handle);
  }

  private static Totals handle(Totals totals, Message message, Context<Message> ctx) {
    return switch (message) {
      case Message.Deposit deposit -> {
        int deposits = totals.deposits + 1;
        deposit.other.send(new Message.Given());
        ctx.remind("deposit " + deposits, Duration.ofMillis(20), new Message.Reminded());
        ctx.reply(deposit, deposits);
        yield new Totals(deposits, totals.given, totals.reminded);
      }
      case Message.Given() -> new Totals(totals.deposits, totals.given + 1, totals.reminded);
      case Message.Reminded() -> new Totals(totals.deposits, totals.given, totals.reminded + 1);
      case Message.Show show -> {
        ctx.reply(show, totals);
        yield totals;
      }
    };
  }

  /// The number of confirmed deposits of each client. Guarded by this.
  private final int[] confirmed;

  /// The replies to the deposits of each account. Guarded by this.
  private final List<BitSet> replies = NAMES.stream().map(_ -> new BitSet()).toList();

  private final Queue<String> faults = new ConcurrentLinkedQueue<>();

  /// @param clients the number of clients
  public Bank(int clients) {
    confirmed = new int[clients];
  }

  /// One deposit. The number of the client and the number of the deposit determine which two
  /// accounts the deposit changes.
  ///
  /// @param client the number of the client
  /// @param number how many deposits this client has made before
  private record Step(int client, int number) {
    private int account(int salt) {
      return new SplittableRandom(Objects.hash(client, number, salt)).nextInt(NAMES.size());
    }

    int account() {
      return account(0);
    }

    int other() {
      return account(1);
    }

    /// {@return the number of deposits that the account has handled} The client may repeat this
    /// call. The id of the request stays the same, so the account handles the deposit only once.
    int run(ActorSystem system) {
      return system
          .actor(ACCOUNT, NAMES.get(account()))
          .askOnce(
              "deposit " + client + "/" + number,
              new Message.Deposit(system.actor(ACCOUNT, NAMES.get(other()))),
              Duration.ofSeconds(30));
    }
  }

  /// Makes deposits, one after the other. Repeats each deposit until the client gets a reply.
  ///
  /// @param client the number of the client
  /// @param first the number of the client's first deposit
  /// @param confirmed gets the reply to each deposit
  public static void deposit(
      ActorSystem system, int client, int first, BooleanSupplier goesOn, IntConsumer confirmed) {
    int number = first;
    while (goesOn.getAsBoolean()) {
      try {
        confirmed.accept(new Step(client, number).run(system));
        number++;
      } catch (TalmaException unknown) {
        System.err.println("deposit " + client + "/" + number + " is repeated: " + unknown);
      }
    }
  }

  /// {@return the number of confirmed deposits of a client}
  synchronized int confirmed(int client) {
    return confirmed[client];
  }

  /// Records a reply that a client has got. The reply belongs to the client's oldest unconfirmed
  /// deposit.
  public synchronized void confirm(int client, int reply) {
    Step step = new Step(client, confirmed[client]++);
    BitSet known = replies.get(step.account());
    if (known.get(reply)) {
      faults.add(step + ": another deposit has the same reply, " + reply);
    }
    known.set(reply);
  }

  /// Waits until all messages and reminders have arrived, and compares the accounts with the
  /// replies that the clients got. All clients must have stopped before this call.
  public void check(ActorSystem system) {
    for (int client = 0; client < confirmed.length; client++) {
      confirm(client, new Step(client, confirmed(client)).run(system)); // it may be handled already
    }
    List<Totals> expected = expected();
    Await.untilPasses(Duration.ofSeconds(60), () -> assertEquals(expected, totals(system)));
    assertEquals(List.of(), List.copyOf(faults));
    for (int i = 0; i < NAMES.size(); i++) {
      assertEquals(expected.get(i).deposits + 1, replies.get(i).nextClearBit(1), NAMES.get(i));
    }
    System.out.println(expected.stream().mapToInt(Totals::deposits).sum() + " deposits");
  }

  private synchronized List<Totals> expected() {
    int[] deposits = new int[NAMES.size()];
    int[] given = new int[NAMES.size()];
    for (int client = 0; client < confirmed.length; client++) {
      for (int number = 0; number < confirmed[client]; number++) {
        Step step = new Step(client, number);
        deposits[step.account()]++;
        given[step.other()]++;
      }
    }
    return IntStream.range(0, NAMES.size())
        .mapToObj(i -> new Totals(deposits[i], given[i], deposits[i]))
        .toList();
  }

  private static List<Totals> totals(ActorSystem system) {
    return NAMES.stream().map(name -> system.actor(ACCOUNT, name).ask(new Message.Show())).toList();
  }
}
