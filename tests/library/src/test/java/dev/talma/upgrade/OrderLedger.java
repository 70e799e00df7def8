package dev.talma.upgrade;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What the bank and the depot know of the [generated orders][GeneratedOrder]. The facts are the lines of
/// a file, so they outlast each process. Both honour keys, and a refund also blocks a late charge.
///
/// *Threading*: any thread.
final class OrderLedger {
  private final Path file;
  private final Set<String> facts = new HashSet<>();

  OrderLedger(Path file) throws IOException {
    this.file = file;
    if (Files.exists(file)) {
      facts.addAll(Files.readAllLines(file));
    }
  }

  /// {@return whether the fact is new}
  synchronized boolean add(String fact) {
    try {
      if (!facts.contains(fact)) {
        Files.writeString(file, fact + "\n", CREATE, APPEND);
      }
      return facts.add(fact);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized boolean has(String fact) {
    return facts.contains(fact);
  }

  synchronized List<String> beginningWith(String prefix) {
    return facts.stream().filter(it -> it.startsWith(prefix)).sorted().toList();
  }

  /// @param payment the order, the item and the means, such as `o7/0/card`
  void charge(String payment, String key) {
    add("charged " + payment + " " + key);
  }

  void refund(String payment, String key) {
    add("refund " + payment + " " + key);
    refund(payment);
  }

  boolean hasRefundedTwice(GeneratedOrder order) {
    List<String> refunds = beginningWith("refund " + order.name() + "/");
    return refunds.stream().map(it -> it.split(" ", -1)[1]).distinct().count() < refunds.size();
  }

  /// Refunds by hand.
  void refund(String payment) {
    add("refunded " + payment);
  }

  /// {@return the payments that stand, and whose ids begin with a prefix, once for each key}
  List<String> payments(String prefix) {
    return beginningWith("charged " + prefix).stream()
        .map(it -> it.split(" ", -1)[1])
        .filter(it -> !has("refunded " + it))
        .toList();
  }

  int parcels(GeneratedOrder order) {
    return beginningWith("shipped " + order.name() + " ").size();
  }
}
