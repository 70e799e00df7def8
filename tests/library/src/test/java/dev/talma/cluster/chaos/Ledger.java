package dev.talma.cluster.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The records of clients or actors, read from the output of their nodes.
final class Ledger {
  /// The messages of one client to one named actor.
  ///
  /// @param name the actor
  /// @param client the client
  record Account(String name, String client) {}

  /// The first reply after an actor has lost its state, or has moved to another node.
  record Move(String name, long millis, String life, String node) {}

  /// The numbers of the acknowledged messages, for each life of an actor. A life begins when the
  /// actor starts without a saved state, and ends when its state is lost.
  final Map<Account, Map<String, List<NumberRange>>> acknowledged = new HashMap<>();

  final Map<Account, Map<String, List<NumberRange>>> failed = new HashMap<>();
  final Map<Account, List<NumberRange>> sent = new HashMap<>();
  final Map<Account, List<NumberRange>> handled = new HashMap<>();
  final Map<String, String> lives = new HashMap<>();
  final Map<String, String> nodes = new HashMap<>();
  final List<Move> moves = new ArrayList<>();

  /// For each actor and each of its lives, the start time of the last ask that this life has
  /// answered.
  final Map<String, Map<String, Long>> asked = new HashMap<>();

  final List<String> faults = new ArrayList<>();

  static Ledger of(List<String> lines) {
    Ledger ledger = new Ledger();
    ledger.add(lines);
    return ledger;
  }

  void add(List<String> lines) {
    lines.forEach(this::add);
  }

  void add(Ledger other) {
    acknowledged.putAll(other.acknowledged);
    failed.putAll(other.failed);
    sent.putAll(other.sent);
    handled.putAll(other.handled);
    moves.addAll(other.moves);
    other.asked.forEach(
        (name, lives) -> lives.forEach((life, millis) -> asked(name, life, millis)));
    faults.addAll(other.faults);
  }

  private void add(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "acknowledged" ->
          acknowledged
              .computeIfAbsent(account(words), _ -> new HashMap<>())
              .put(words[3], NumberRange.parse(words[4]));
      case "failed" ->
          failed
              .computeIfAbsent(account(words), _ -> new HashMap<>())
              .put(words[3], NumberRange.parse(words[4]));
      case "sent" -> sent.put(account(words), NumberRange.parse(words[3]));
      case "handled" -> handled.put(account(words), NumberRange.parse(words[3]));
      case "moved" -> moves.add(new Move(words[1], Long.parseLong(words[3]), words[4], words[5]));
      case "asked" -> asked(words[1], words[3], Long.parseLong(words[4]));
      case "life" -> {
        lives.put(words[1], words[2]);
        nodes.put(words[1], words[3]);
      }
      case "fault" -> faults.add(line);
      default -> throw new IllegalArgumentException(line);
    }
  }

  private void asked(String name, String life, long millis) {
    asked.computeIfAbsent(name, _ -> new HashMap<>()).merge(life, millis, Math::max);
  }

  private static Account account(String[] words) {
    return new Account(words[1], words[2]);
  }

  /// {@return each pair of a client and an actor to which it has sent messages}
  Set<Account> accounts() {
    return sent.keySet();
  }

  static List<NumberRange> all(Map<String, List<NumberRange>> parts) {
    return parts.values().stream().reduce(List.of(), NumberRange::plus);
  }

  /// {@return the numbers of a client's messages that were answered}
  List<NumberRange> acknowledged(Account account) {
    return all(acknowledged.getOrDefault(account, Map.of()));
  }

  List<NumberRange> failed(Account account) {
    return all(failed.getOrDefault(account, Map.of()));
  }

  List<NumberRange> sent(Account account) {
    return sent.getOrDefault(account, List.of());
  }

  /// {@return a text that says how many messages were sent and how many failed}
  String sums() {
    Map<String, Long> failures = new HashMap<>();
    failed
        .values()
        .forEach(parts ->
            parts.forEach((why, r) -> failures.merge(why, NumberRange.count(r), Long::sum)));
    Set<String> clients = new TreeSet<>();
    accounts().forEach(account -> clients.add(account.client()));
    return "%d clients, %d acknowledged, %d sent without an answer, failed %s"
        .formatted(
            clients.size(),
            accounts().stream().mapToLong(a -> NumberRange.count(acknowledged(a))).sum(),
            accounts().stream().mapToLong(a -> NumberRange.count(sent(a))).sum(),
            failures);
  }
}
