package dev.talma.durable.bank;

import dev.talma.Done;
import dev.talma.Request;
import dev.talma.workflow.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The messages of all actors of the bank.
sealed interface Teller {
  /// The reply is the payer's number for the transfer, so a second handling would show.
  record Pay(Transfer transfer) implements Teller, Request<Teller, Integer> {}

  record PassOn(Transfer transfer) implements Teller, Request<Teller, Integer> {}

  record PayNow(Transfer transfer) implements Teller {}

  /// Money for an account.
  ///
  /// @param number grows with each payment of the sender
  record Credit(Transfer transfer, String sender, int number) implements Teller {}

  record Relay(Transfer transfer, String sender, int number) implements Teller {}

  record Wired(Transfer transfer, Outcome<Done> outcome) implements Teller {}

  record Charge(Transfer transfer) implements Teller {}

  record Receive(Transfer transfer) implements Teller {}

  record Note() implements Teller {}

  record Hold(Transfer transfer) implements Teller {}

  record Due(Transfer transfer) implements Teller {}

  record Deposit(Transfer transfer) implements Teller, Request<Teller, Done> {}

  /// Asks for a page of the statement, from the line with an index on.
  record Statement(int first) implements Teller, Request<Teller, List<Statements.Line>> {}

  record Read() implements Teller, Request<Teller, Book> {}

  /// The state of an actor.
  ///
  /// @param paid the ids of the transfers that the actor has paid, in their order
  /// @param got the ids of the transfers whose money it has got
  /// @param arrivals the stored messages that it has handled, in their order
  /// @param wired the ids of the transfers whose workflows have told the actor of their end
  record Book(
      long balance,
      List<Integer> paid,
      List<Integer> got,
      List<Arrival> arrivals,
      List<Integer> wired) {
    /// The lists `arrivals` and `wired` change in place.
    static Book of(long balance) {
      return new Book(balance, List.of(), List.of(), new ArrayList<>(), new ArrayList<>());
    }

    Book wired(Transfer transfer) {
      wired.add(transfer.id());
      return this;
    }

    Book pay(Transfer transfer) {
      return new Book(balance - transfer.amount(), and(paid, transfer.id()), got, arrivals, wired);
    }

    Book get(Transfer transfer) {
      return new Book(balance + transfer.amount(), paid, and(got, transfer.id()), arrivals, wired);
    }

    Book arrived(Transfer transfer, String sender, int number) {
      arrivals.add(new Arrival(transfer.id(), sender, number));
      return this;
    }

    private static <T> List<T> and(List<T> list, T last) {
      return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
  }

  record Arrival(int transfer, String sender, int number) {}
}
