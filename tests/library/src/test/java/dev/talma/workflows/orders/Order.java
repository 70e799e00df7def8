package dev.talma.workflows.orders;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// One generated history of a program: the order pays its items, waits, checks the stock, and
/// ships.
///
/// @param pivotAt the order passes a pivot before the item with this number, if there is one
/// @param hasMail whether the order starts an independent child, which has a pivot and may fail
/// @param swallows whether a library catches the cancellation
/// @param startsOver whether the operator lets the order start over if it fails or is cancelled
/// @param rejects whether a declined card throws a `StepRejectedException`
/// @param refundsByKey whether an undo finds its payment by the key of its step
/// @param compensates whether `flow.compensate()` follows each fallback
record Order(
    String name,
    List<Payment> items,
    int pivotAt,
    Stock stock,
    boolean shipsInChild,
    boolean hasBadAddress,
    boolean hasMail,
    boolean swallows,
    boolean startsOver,
    List<Action> actions,
    boolean rejects,
    boolean refundsByKey,
    boolean compensates) {

  /// How an item is paid.
  ///
  /// @param child what the child does; empty for a step
  record Payment(Card card, Use use, Optional<Child> child) {}

  /// What the bank does with the card, or how the child ends.
  enum Card {
    ACCEPTED,
    DECLINED,
    /// The money has moved, and the call fails nevertheless.
    LOST
  }

  /// What the function does with the call. After a failure or a timeout, it pays from the wallet.
  enum Use {
    AT_ONCE,
    PARALLEL,
    /// Awaited after the later items, and after a pivot between them.
    LATE,
    /// Cancelled if a timer wins.
    TIMED,
    NEVER_AWAITED
  }

  record Child(Payment payment, Pivot pivot) {}

  /// What the check of the stock finds until the repair.
  enum Stock {
    FULL,
    SOLD_OUT,
    DOWN
  }

  enum Verb {
    CANCEL,
    RETRY,
    START_AGAIN,
    FORK
  }

  /// @param delay the seconds since the action before
  record Action(int delay, Verb verb) {}

  enum Pivot {
    NONE,
    BEFORE,
    AFTER
  }

  static Order of(long seed) {
    var random = new SplittableRandom(seed);
    List<Payment> items =
        Stream.generate(() -> payment(random, 0)).limit(random.nextInt(1, 4)).toList();
    Verb[] verbs = {Verb.CANCEL, Verb.CANCEL, Verb.RETRY, Verb.START_AGAIN, Verb.FORK};
    List<Action> actions =
        Stream.generate(() -> new Action(1 << random.nextInt(6), pick(random, verbs)))
            .limit(random.nextInt(4))
            .toList();
    return new Order(
        "s" + seed,
        items,
        random.nextInt(3) == 0 ? random.nextInt(items.size() + 1) : Integer.MAX_VALUE,
        pick(random, Stock.values()),
        random.nextBoolean(),
        random.nextInt(4) == 0,
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        random.nextBoolean(),
        actions,
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextBoolean());
  }

  private static Payment payment(RandomGenerator random, int depth) {
    Use use = pick(random, Use.values());
    Card card =
        use == Use.NEVER_AWAITED || random.nextBoolean()
            ? Card.ACCEPTED
            : pick(random, Card.values());
    return new Payment(
        card,
        use,
        depth < 2 && random.nextInt(2 + depth) == 0
            ? Optional.of(new Child(payment(random, depth + 1), pick(random, Pivot.values())))
            : Optional.empty());
  }

  private static <T> T pick(RandomGenerator random, T[] values) {
    return values[random.nextInt(values.length)];
  }
}
