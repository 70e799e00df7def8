package dev.talma.workflows.orders;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/// What the bank and the depot know of one order. They honour keys, reject a charge that comes
/// after its refund, and share no code with the engine.
///
/// *Threading*: any thread.
final class Books {
  /// @param paid how often each item is paid
  record Balance(List<Long> paid, int parcels) {}

  private final Set<String> keys = new HashSet<>();
  private final Set<String> refunded = new HashSet<>();

  /// The item of each standing payment, by the id of the payment.
  private final Map<String, Integer> payments = new HashMap<>();

  private int parcels;

  /// Whether the troubles of the stock are over.
  volatile boolean isRepaired;

  /// Whether a deploy lets the function turn the failure of a step into its own.
  volatile boolean catchesFailures;

  // What the program tells the judge of its way.

  /// The children that the program has reached.
  final Set<String> children = ConcurrentHashMap.newKeySet();

  final Set<String> failedPastPivot = ConcurrentHashMap.newKeySet();

  /// The orders whose library has caught a cancellation.
  final Set<String> swallowed = ConcurrentHashMap.newKeySet();

  /// The name of an order and the number of each item for which it began to pay after its pivot.
  final Set<String> paidAfterPivot = ConcurrentHashMap.newKeySet();

  /// The payments whose last attempt has not returned.
  final Set<String> unanswered = ConcurrentHashMap.newKeySet();

  /// The orders that have finished their rest without a cancellation.
  final Set<String> rested = ConcurrentHashMap.newKeySet();

  /// The payment for which the program has used each key.
  final Map<String, String> byKey = new ConcurrentHashMap<>();

  /// The rules that the order has broken on its way.
  final List<String> faults = new CopyOnWriteArrayList<>();

  /// Each order holds a crate, and then a lid on it. The depot takes them back only in reverse order.
  private final Set<String> held = new HashSet<>();

  synchronized void hold(String key, String thing) {
    if (keys.add(key) && !refunded.contains(thing)) {
      held.add(thing);
    }
  }

  synchronized void release(String thing) {
    if (held.contains(thing + " lid")) {
      faults.add("The " + thing + " was released before its lid");
    }
    refunded.add(thing);
    held.remove(thing);
  }

  /// {@return the payment of a key that is being refunded} A later charge with that key does nothing.
  synchronized String refundedBy(String key) {
    keys.add(key);
    return byKey.getOrDefault(key, "unknown");
  }

  synchronized boolean stands(String payment) {
    return payments.containsKey(payment);
  }

  synchronized String charge(String key, int item, String id) {
    if (keys.add(key) && !refunded.contains(id)) {
      payments.put(id, item);
    }
    return id;
  }

  synchronized String refund(String key, String id) {
    if (keys.add(key)) {
      refunded.add(id);
      payments.remove(id);
    }
    return id;
  }

  /// Takes back what a workflow and its children have charged.
  synchronized void refundByHand(String workflow) {
    payments
        .keySet()
        .removeIf(id -> id.startsWith(workflow + " ") || id.startsWith(workflow + "."));
  }

  synchronized String ship(String key) {
    parcels += keys.add(key) ? 1 : 0;
    return key;
  }

  synchronized boolean isEmpty() {
    return payments.isEmpty() && parcels == 0;
  }

  synchronized Balance balance(int items) {
    return new Balance(
        IntStream.range(0, items)
            .mapToObj(i -> payments.values().stream().filter(it -> it == i).count())
            .toList(),
        parcels);
  }
}
