package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.bank.Teller.Book;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Checks the books of all accounts and vaults against the transfers.
///
/// @param transfers all transfers that were tried, by id
/// @param confirmed the replies that the callers have got, by the ids of the transfers
/// @param books the books of the accounts, in the order of their numbers, then those of the vaults
record Audit(Map<Integer, Transfer> transfers, Map<Integer, Integer> confirmed, List<Book> books) {

  private List<Integer> all(Function<Book, List<Integer>> ids) {
    return books.stream().map(ids).flatMap(List::stream).toList();
  }

  /// {@return the transfers that only one side has booked}
  Set<Integer> open() {
    Set<Integer> paid = Set.copyOf(all(Book::paid));
    Set<Integer> got = Set.copyOf(all(Book::got));
    return transfers.keySet().stream()
        .filter(id -> paid.contains(id) != got.contains(id))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// {@return the booked transfers of a way}
  List<Transfer> booked(Transfer.Way way) {
    return all(Book::paid).stream()
        .map(transfers::get)
        .filter(transfer -> transfer.way() == way)
        .toList();
  }

  /// @param parked the transfers that have left the order
  void check(Set<Integer> parked) {
    assertEquals(Set.of(), open(), "transfers that only one side has booked");
    assertEquals(List.of(), twice(all(Book::paid)), "paid twice");
    assertEquals(List.of(), twice(all(Book::got)), "credited twice");
    assertEquals(0, books.stream().mapToLong(Book::balance).sum(), "the sum of all balances");
    assertEquals(
        booked(Transfer.Way.WORKFLOW).stream().map(Transfer::id).sorted().toList(),
        all(Book::wired).stream().sorted().toList(),
        "the outcomes of workflows");
    confirmed.forEach((id, number) ->
        assertEquals(
            number,
            books.get(transfers.get(id).from()).paid().indexOf(id),
            () -> "the reply to " + transfers.get(id)));
    for (Book book : books) {
      Map<String, Teller.Arrival> last = new HashMap<>();
      for (Teller.Arrival arrival : book.arrivals()) {
        if (!parked.contains(arrival.transfer())) {
          Teller.Arrival before = last.put(arrival.sender(), arrival);
          assertTrue(
              before == null || before.number() < arrival.number(),
              () -> before + " has overtaken " + arrival);
        }
      }
    }
  }

  private static List<Integer> twice(List<Integer> ids) {
    Set<Integer> seen = new HashSet<>();
    return ids.stream().filter(id -> !seen.add(id)).toList();
  }
}
