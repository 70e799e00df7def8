package dev.talma.codec.format;

import dev.talma.ActorRef;
import dev.talma.Request;
import java.util.List;
import java.util.Map;

/// The older version of the classes of [JsonEvolutionTest].
interface OldStates {
  record Account(long balance, String owner, int visits, List<Entry> entries) {}

  sealed interface Entry {
    record Deposit(int amount) implements Entry {}

    record Fee(int amount) implements Entry {}
  }

  enum Status {
    OPEN,
    CLOSED
  }

  sealed interface Bank {
    record Add(int amount) implements Bank {}

    record Forget() implements Bank {}

    record Get() implements Bank, Request<Bank, Integer> {}
  }

  record Noted(String note) {}

  record Person(String name) {}

  record Held(Map<String, Person> people) {}

  record Pointing(ActorRef<Bank> to) {}
}
