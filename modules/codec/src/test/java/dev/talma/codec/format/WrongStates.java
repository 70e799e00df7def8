package dev.talma.codec.format;

import dev.talma.Request;
import java.util.List;

/// Versions of the classes of [JsonEvolutionTest] that cannot read all stored data.
interface WrongStates {
  record Account(long balance, int owner) {}

  record Demanding(long balance, String phone) {}

  record Narrow(short balance) {}

  record Listed(List<Long> balance) {}

  record Entries(List<Entry> entries) {}

  sealed interface Entry {
    record Deposit(int amount) implements Entry {}
  }

  enum Status {
    OPEN
  }

  sealed interface Bank {
    record Add(String amount) implements Bank {}
  }

  sealed interface Replies {
    record Get() implements Replies, Request<Replies, String> {}
  }
}
