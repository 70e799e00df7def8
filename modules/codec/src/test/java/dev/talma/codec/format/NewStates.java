package dev.talma.codec.format;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.codec.KnownAs;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The present version of the classes of [JsonEvolutionTest].
interface NewStates {
  /// This version of the record has one new field, lacks one old field, and has one field of a
  /// wider type.
  record Account(
      Optional<String> note, long visits, List<Entry> entries, long balance, String unit) {
    Account(Optional<String> note, long visits, List<Entry> entries, long balance) {
      this(note, visits, entries, balance, "EUR");
    }
  }

  sealed interface Entry {
    record Interest(double rate) implements Entry {}

    @KnownAs("Deposit")
    record PayIn(@KnownAs("amount") long cents) implements Entry {}

    record Fee(int amount) implements Entry {}
  }

  enum Status {
    @KnownAs("CLOSED")
    ENDED,
    OPEN
  }

  sealed interface Bank {
    record Add(int amount) implements Bank {}

    record Get() implements Bank, Request<Bank, Integer> {}
  }

  record Noted(Optional<String> note) {}

  record Human(String name) {}

  record Held(Map<String, Human> people) {}

  record Pointing(ActorRef<Entry> to) {}
}
