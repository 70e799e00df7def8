package dev.talma.actors.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The only value of the cases: a state, a reply, or the content of a message. Each [ValueKind] has
/// its own class of bags.
sealed interface Bag {
  List<String> items();

  /// An immutable bag returns a new one. The others change in place.
  default Bag plus(String item) {
    items().add(item);
    return this;
  }

  default Bag cleared() {
    items().clear();
    return this;
  }

  static Bag of(String... items) {
    return new Immutable(Stream.of(items).toList());
  }

  static Bag mutable() {
    return new Mutable(new ArrayList<>());
  }

  record Immutable(List<String> items) implements Bag {
    @Override
    public Bag plus(String item) {
      return new Immutable(Stream.concat(items.stream(), Stream.of(item)).toList());
    }

    @Override
    public Bag cleared() {
      return Bag.of();
    }
  }

  record Mutable(List<String> items) implements Bag {}

  class Payment {
    public String holder = "Ada";
  }

  /// Jackson would read it as a plain [Payment].
  final class Card extends Payment {
    public String lastDigits = "4242";
  }

  final class Bean implements Bag {
    public List<String> items = new ArrayList<>();
    public Payment payment;
    transient boolean isBlocked;

    @Override
    public List<String> items() {
      return items;
    }
  }
}
