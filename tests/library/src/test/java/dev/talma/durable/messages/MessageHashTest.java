package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.talma.ActorType;
import dev.talma.codec.Converters;
import dev.talma.durable.Storage;
import dev.talma.durable.Translator;
import dev.talma.durable.Translator.MessageHash;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
class MessageHashTest {
  record Order(
      long cents,
      BigDecimal rate,
      LocalDate day,
      DayOfWeek weekday,
      List<String> route,
      Map<String, Integer> items,
      Optional<String> note) {
    Order(List<String> route, Map<String, Integer> items) {
      this(5, BigDecimal.ONE, LocalDate.EPOCH, DayOfWeek.MONDAY, route, items, Optional.empty());
    }
  }

  record Tagged(Set<String> tags, Collection<String> more, BigDecimal rate, ZonedDateTime at) {}

  record Money(long cents) {}

  record Secret(String text) {}

  record Pay(Money amount, Secret card) {}

  interface First {
    record Line(int count) {}

    record Buy(List<Line> lines) {}
  }

  interface Second {
    record Line(int count, int discount) {}

    record Buy(List<Line> lines) {}
  }

  private static <M> List<MessageHash> hashes(Class<M> protocol, List<M> messages) {
    return hashes(protocol, messages, /* isBounded= */ false);
  }

  private static <M> List<MessageHash> hashes(
      Class<M> protocol, List<M> messages, boolean isBounded) {
    var type = ActorType.statefulFrom("till", protocol, Long.class, 0L, (n, _, _) -> n).durable();
    try (var system =
        TestSystem.create(
            "shop", t -> t.withSystem(s -> s.withStore(new MemoryStore()).withTypes(type)))) {
      Translator translator = Storage.of(system).translator("till");
      return messages.stream()
          .map(it -> translator.hashMessage(it, isBounded).orElseThrow())
          .toList();
    }
  }

  private static <M> int distinct(Class<M> protocol, List<M> messages) {
    return Set.copyOf(hashes(protocol, messages)).size();
  }

  /// Stores keep hashes. If this test fails, raise `MessageHasher.VERSION`.
  @Test
  @Tag("DU-58")
  void hashIsTheSameInEachRelease() {
    assertEquals(
        List.of(new MessageHash(5548757519010786442L, -8873994434130840673L, OptionalLong.empty())),
        hashes(Order.class, List.of(new Order(List.of("a", "b"), Map.of("x", 1, "y", 2)))));
  }

  record Price(long cents) {}

  record Book(int invoice, Price price) {}

  /// Release 14 compares `values`, so a converted value must not change it.
  @Test
  @Tag("DU-60")
  void secondHashOfAPlainAskIsTheSameInEachRelease() {
    Converters.register(Price.class, Long.class, Price::cents, Price::new);
    assertEquals(
        List.of(
            new MessageHash(
                -7729766326892606309L,
                -2927778161337619431L,
                OptionalLong.of(-2206371552583503850L))),
        hashes(Book.class, List.of(new Book(1, new Price(5))), /* isBounded= */ true));
  }

  record Fee(int cents) {}

  record Bill(int invoice, Fee fee) {}

  @Test
  @Tag("DU-60")
  void convertedValuesAreComparedOnlyIfBothHashesHaveThem() {
    Converters.register(Fee.class, Integer.class, it -> 100 / it.cents(), it -> new Fee(100 / it));
    Fee unwritable = new Fee(0);
    List<MessageHash> hashes =
        hashes(
            Bill.class,
            List.of(
                new Bill(1, new Fee(5)),
                new Bill(1, new Fee(5)),
                new Bill(1, new Fee(10)),
                new Bill(1, unwritable),
                new Bill(2, unwritable)),
            /* isBounded= */ true);

    assertEquals(
        List.of(false, false, true, false, true),
        hashes.stream().map(hashes.getFirst()::differsFrom).toList());
  }

  @Test
  @Tag("DU-58")
  void eachValueCounts() {
    List<String> many = Collections.nCopies(20_000, "a");
    List<Order> orders =
        List.of(
            new Order(List.of("a", "b"), Map.of()),
            new Order(List.of("b", "a"), Map.of()),
            new Order(List.of("ab"), Map.of()),
            new Order(List.of(Instant.EPOCH.toString()), Map.of()),
            new Order(List.of(Instant.MAX.toString()), Map.of()),
            new Order(List.of(), Map.of("x", 1, "y", 2)),
            new Order(List.of(), Map.of("x", 2, "y", 1)),
            new Order(Stream.concat(many.stream(), Stream.of("a")).toList(), Map.of()),
            new Order(Stream.concat(many.stream(), Stream.of("b")).toList(), Map.of()));

    assertEquals(orders.size(), distinct(Order.class, orders));
  }

  @Test
  @Tag("DU-58")
  void pointsInTimeTheOrderOfSetsAndTrailingZerosDoNotCount() {
    var tags = new LinkedHashSet<>(List.of("a", "b"));
    var now = Instant.now().atZone(ZoneOffset.UTC);
    var first = new Tagged(tags, tags, new BigDecimal("1.5"), now);
    var second =
        new Tagged(tags.reversed(), List.of("b", "a"), new BigDecimal("1.50"), now.plusDays(1));

    assertEquals(1, distinct(Tagged.class, List.of(first, second)));
  }

  @Test
  @Tag("DU-58")
  void convertedValueCountsUnlessItsConverterIsRandom() {
    Converters.register(Money.class, Long.class, Money::cents, Money::new);
    Converters.register(
        Secret.class,
        String.class,
        it -> UUID.randomUUID() + it.text(),
        it -> new Secret(it.substring(36)));
    var pay = new Pay(new Money(5), new Secret("s"));

    assertEquals(1, distinct(Pay.class, List.of(pay, pay)));
    assertEquals(2, distinct(Pay.class, List.of(pay, new Pay(new Money(6), pay.card))));
  }

  @Test
  @Tag("DU-58")
  void newFieldOfANestedClassMakesHashesIncomparable() {
    assertNotEquals(
        hashes(First.Buy.class, List.of(new First.Buy(List.of()))).getFirst().classes(),
        hashes(Second.Buy.class, List.of(new Second.Buy(List.of()))).getFirst().classes());
  }
}
