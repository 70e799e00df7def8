package dev.talma.schedules.scenarios;

import dev.talma.Request;

/// The protocol of the actors whose messages must be serializable. Their state is a balance.
public sealed interface Account {
  /// Adds an amount, and replies with the new balance.
  record Add(int amount) implements Account, Request<Account, Integer> {}

  /// Withdraws an amount, and sends it to the account `b` in a stored message.
  record Transfer(int amount) implements Account {}

  /// Withdraws an amount, and gets it back from a reminder.
  record Lend(int amount) implements Account {}

  record Deposit(int amount) implements Account {}

  record Numbered(int sender, int n) implements Account {}

  record Fail() implements Account {}

  record Leave() implements Account {}
}
