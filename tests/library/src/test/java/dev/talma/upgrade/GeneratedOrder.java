package dev.talma.upgrade;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// One generated order: it pays its items, rests, checks the stock, and ships.
///
/// @param isOld whether its types began as `WorkflowType.of` of release 12
/// @param swallows whether the function catches a cancellation during its rest, and continues
/// @param cancelledAt the customer cancels at the event with this number, if the order gets that far
record GeneratedOrder(
    String name,
    boolean isOld,
    List<Item> items,
    boolean isSoldOut,
    Shipping shipping,
    boolean swallows,
    int cancelledAt) {

  /// @param depth 0 for a payment in the order, 1 in a child, and 2 in a grandchild
  /// @param isTied whether the old code gave that child an undo, instead of calling `flow.undo` after it
  record Item(Way way, int depth, boolean isTied, boolean isAwaitedLate) {}

  enum Way {
    PLAIN,
    PARALLEL,
    /// The bank is down while the first version of the service runs.
    RETRIED,
    /// The card's answer is lost, and the wallet pays instead.
    FALLBACK,
    /// The function cancels the card's promise, and the wallet pays instead.
    CANCELLED,
    /// The function cancels the card's promise, and the old code still uses its result.
    USED_ANYWAY,
    /// The card's answer is lost, and the `catch` of the old code finds the payment at the bank.
    LOOKED_UP
  }

  enum Shipping {
    INLINE,
    CHILD,
    GRANDCHILD,
    /// The child has both an undo and a pivot.
    CHILD_WITH_UNDO,
    /// The child has an undo, and its own child has the pivot.
    GRANDCHILD_WITH_UNDO
  }

  static GeneratedOrder of(long seed) {
    var random = new SplittableRandom(seed);
    boolean isOld = random.nextInt(4) > 0;
    List<Item> items =
        Stream.generate(() ->
                new Item(
                    pick(random, Way.values(), isOld ? 0 : 2),
                    random.nextInt(3),
                    random.nextBoolean(),
                    random.nextBoolean()))
            .limit(random.nextInt(1, 4))
            .toList();
    return new GeneratedOrder(
        "o" + seed,
        isOld,
        items,
        random.nextInt(4) == 0,
        pick(random, Shipping.values(), isOld ? 0 : 2),
        random.nextInt(3) == 0,
        random.nextBoolean() ? random.nextInt(1, 8 + 3 * items.size()) : -1);
  }

  /// {@return the order of a workflow} A child has the name of its parent, a dot, and its part.
  static GeneratedOrder of(String workflow) {
    return of(Long.parseLong(workflow.substring(1).split("\\.", 2)[0]));
  }

  /// @param excluded how many of the last values cannot be drawn
  private static <T> T pick(RandomGenerator random, T[] values, int excluded) {
    return values[random.nextInt(values.length - excluded)];
  }
}
