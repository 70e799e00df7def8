package dev.talma.cluster.chaos;

import dev.talma.cluster.chaos.Ledger.Account;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Compares the records of the clients with the records of the actors.
final class Audit {
  private final Ledger clients;
  private final Ledger actors;
  private final List<String> faults = new ArrayList<>();

  private Audit(Ledger clients, Ledger actors) {
    this.clients = clients;
    this.actors = actors;
    faults.addAll(clients.faults);
    faults.addAll(actors.faults);
  }

  /// {@return the faults in a scenario in which no state and no message may be lost}
  ///
  /// @param leavers the clients that were still sending when their node closed; their last messages
  ///   may fail
  static List<String> lossless(Ledger clients, Set<String> leavers, Ledger actors) {
    Audit audit = new Audit(clients, actors);
    for (Account account : clients.accounts()) {
      if (leavers.contains(account.client())) {
        audit.lostInTheEnd(account);
      } else {
        audit.noFailure(account);
        audit.nothingLost(account);
      }
      audit.once(account);
    }
    return audit.faults;
  }

  /// {@return the faults in a scenario in which the cluster removed a node that had not left} After
  /// the loss of a node, it is no fault if state or messages are lost, or if the order of messages
  /// has changed.
  static List<String> lossy(Ledger clients, Ledger actors) {
    Audit audit = new Audit(clients, actors);
    clients.accounts().forEach(audit::once);
    clients.asked.forEach(audit::oneLifeAtATime);
    audit.faults.removeIf(Audit::isOfOrder);
    return audit.faults;
  }

  private void noFailure(Account account) {
    Map<String, List<NumberRange>> failed = clients.failed.getOrDefault(account, Map.of());
    failed.forEach((why, ranges) -> fault(account, "failed with " + why, ranges));
  }

  static boolean isOfOrder(String fault) {
    return fault.matches("fault \\S+ " + Tally.LATE + " .*");
  }

  private List<NumberRange> lost(Account account) {
    List<NumberRange> expected =
        NumberRange.plus(clients.acknowledged(account), clients.sent(account));
    return NumberRange.minus(expected, actors.handled.getOrDefault(account, List.of()));
  }

  /// Checks that only the last messages of a client were lost.
  private void lostInTheEnd(Account account) {
    List<NumberRange> handled = actors.handled.getOrDefault(account, List.of());
    long last = handled.isEmpty() ? 0 : handled.getLast().to();
    fault(
        account,
        "were accepted and not handled, but later messages were",
        lost(account).stream().filter(range -> range.from() < last).toList());
  }

  private void nothingLost(Account account) {
    fault(account, "were accepted and not handled", lost(account));
    int lives = clients.acknowledged.getOrDefault(account, Map.of()).size();
    if (lives > 1) {
      faults.add(account + " got replies from " + lives + " lives of the actor");
    }
  }

  /// Checks the messages that an actor has handled in its present life. This life began when the
  /// actor started without a saved state. The actor must have handled all messages that it has
  /// acknowledged in this life. The actor must not have handled a message that it had acknowledged
  /// in an earlier life. No actor may handle a message that no client has sent.
  private void once(Account account) {
    List<NumberRange> handled = actors.handled.getOrDefault(account, List.of());
    String present = actors.lives.getOrDefault(account.name(), "");
    clients
        .acknowledged
        .getOrDefault(account, Map.of())
        .forEach((life, ranges) -> {
          List<NumberRange> missing = NumberRange.minus(ranges, handled);
          if (life.equals(present)) {
            fault(account, "were acknowledged and not handled", missing);
          } else {
            fault(
                account,
                "were acknowledged by a former life and handled again",
                NumberRange.minus(ranges, missing));
          }
        });
    List<NumberRange> known =
        NumberRange.plus(
            NumberRange.plus(clients.acknowledged(account), clients.sent(account)),
            clients.failed(account));
    fault(account, "were handled and never sent", NumberRange.minus(handled, known));
  }

  /// Checks that two lives of an actor have not answered asks at the same time.
  ///
  /// @param asked for each life, the start time of the last ask that this life has answered
  private void oneLifeAtATime(String name, Map<String, Long> asked) {
    Map<String, Long> first = new HashMap<>();
    for (Ledger.Move move : clients.moves) {
      if (move.name().equals(name)) {
        first.merge(move.life(), move.millis(), Math::min);
      }
    }
    for (String one : first.keySet()) {
      for (String other : first.keySet()) {
        if (one.compareTo(other) < 0
            && first.get(one) < asked.getOrDefault(other, 0L)
            && first.get(other) < asked.getOrDefault(one, 0L)) {
          faults.add(
              "Two lives of %s have answered at the same time: %s since %d, last asked at %d, and %s since %d, last asked at %d"
                  .formatted(
                      name,
                      one,
                      first.get(one),
                      asked.get(one),
                      other,
                      first.get(other),
                      asked.get(other)));
        }
      }
    }
  }

  private void fault(Account account, String what, List<NumberRange> ranges) {
    if (!ranges.isEmpty()) {
      faults.add(account + ": " + NumberRange.text(ranges) + " " + what);
    }
  }
}
