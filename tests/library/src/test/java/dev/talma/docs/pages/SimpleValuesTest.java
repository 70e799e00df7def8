package dev.talma.docs.pages;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.codec.format.json.CodecCheck;
import dev.talma.codec.format.types.JdkValues;
import dev.talma.codec.format.types.Scalar;
import dev.talma.internal.named.TimerKeyEncoder;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.plumbing.Values;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Month;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The reference, core and the codec agree on the simple values.
class SimpleValuesTest {
  private static final ZonedDateTime TIME =
      ZonedDateTime.parse("2027-03-01T10:15+01:00[Europe/Paris]");

  /// A value of each class that the reference lists.
  private static final List<Object> SAMPLES =
      List.of(
          true,
          'c',
          (byte) 1,
          (short) 2,
          3,
          4L,
          5f,
          6d,
          OptionalInt.of(1),
          OptionalLong.of(2),
          OptionalDouble.of(3),
          "tea",
          BigInteger.TEN,
          BigDecimal.TWO,
          MathContext.DECIMAL64,
          new UUID(1, 2),
          Duration.ofHours(1),
          Period.ofDays(2),
          TIME.toInstant(),
          TIME.toLocalDate(),
          TIME.toLocalTime(),
          TIME.toLocalDateTime(),
          TIME.toOffsetDateTime().toOffsetTime(),
          TIME.toOffsetDateTime(),
          TIME,
          TIME.getZone(),
          TIME.getOffset(),
          Year.from(TIME),
          YearMonth.from(TIME),
          MonthDay.from(TIME),
          Month.MAY,
          DayOfWeek.FRIDAY,
          Currency.getInstance("EUR"),
          Locale.UK,
          StandardCharsets.UTF_8,
          URI.create("urn:tea"),
          Pattern.compile("[a-z]+"),
          Runtime.Version.parse("1.2"),
          InetAddress.ofLiteral("127.0.0.1"));

  record Holder(Object part) {}

  private static Set<String> names(Stream<? extends Class<?>> classes) {
    return classes
        .map(it -> it.getName().substring(it.getPackageName().length() + 1).replace('$', '.'))
        .collect(toCollection(TreeSet::new));
  }

  private static Set<String> listAndEnums() {
    return names(
        Stream.concat(Values.SIMPLE_CLASSES.stream(), Stream.of(Month.class, DayOfWeek.class)));
  }

  private static ActorType<String> beginningWith(Object part) {
    return ActorType.statefulFrom(
        "parser", String.class, Holder.class, new Holder(part), (state, _, _) -> state);
  }

  @Test
  void referenceListsTheSameClasses() throws IOException {
    Set<String> documented =
        new TreeSet<>(
            Set.of("Boolean", "Character", "Byte", "Short", "Integer", "Long", "Float", "Double"));
    Files.readAllLines(Path.of("../../docs/reference/classes.md")).stream()
        .filter(line -> line.matches("\\| (simple values|time|other values) \\|.*"))
        .flatMap(row -> Pattern.compile("`([\\w.]+)`").matcher(row).results())
        .forEach(name -> documented.add(name.group(1)));
    assertEquals(listAndEnums(), documented);
    assertEquals(listAndEnums(), names(SAMPLES.stream().map(Values::declaredClass)));
  }

  @Test
  void codecStoresAndSendsEachClass() {
    var codec = new CodecCheck();
    for (Object each : SAMPLES) {
      Class<?> type = Values.declaredClass(each);
      assertEquals(List.of(), codec.check(type, "the value", true));
      assertEquals(each.toString(), codec.transfer(type).orElseThrow().sent(each).toString());
    }
  }

  @Test
  void codecHasNoFurtherSimpleClass() {
    Set<Scalar> further = new TreeSet<>(Set.of(Scalar.values()));
    Values.SIMPLE_CLASSES.stream()
        .map(Scalar::of)
        .filter(it -> it != null)
        .forEach(further::remove);
    assertEquals(Set.of(Scalar.of(Throwable.class), Scalar.of(ExitReason.class)), further);
    JdkValues.classes().forEach(it -> assertTrue(Values.SIMPLE_CLASSES.contains(it), it::getName));
  }

  @Test
  void constantInitialStateMayHaveEachValue() {
    Stream.concat(SAMPLES.stream(), Stream.of(Clock.systemUTC()))
        .forEach(each -> assertEquals("parser", beginningWith(each).name()));
  }

  /// For each number, sets a timeout with that sample as its content.
  private static final class Machine extends GenStateMachine<Integer, String, Integer> {
    private final List<String> seen;

    Machine(List<String> seen) {
      this.seen = seen;
    }

    @Override
    protected MachineInit<String, Integer> init() {
      return ok("open", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(
        Event<Integer> event, String state, Integer data) {
      return switch (event) {
        case Event.Info<Integer>(Integer number) ->
            keepStateAndData(timeout(number, Duration.ofMinutes(1), SAMPLES.get(number)));
        case Event.Timeout<Integer>(_, Object content) -> {
          seen.add(content.getClass() + " " + content);
          yield keepStateAndData();
        }
        default -> unexpected(event);
      };
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-73")
  void timeoutWithEachValueMovesAndIsStored(boolean isDurable) {
    List<String> seen = new CopyOnWriteArrayList<>();
    ActorType<Integer> machines =
        ActorType.of("machine", Integer.class, () -> GenServer.actor(() -> new Machine(seen)))
            .withGenericState(StateAndData.class, String.class, Integer.class);
    ActorType<Integer> type = TestActors.moving(isDurable ? machines.durable() : machines);
    try (var system =
        TestSystem.create(
            "values",
            t ->
                t.withVirtualTime()
                    .withSystem(s -> s.withStore(new MemoryStore()).withTypes(type)))) {
      var machine = system.actor(type, "1");
      IntStream.range(0, SAMPLES.size()).forEach(machine::send);
      system.advance(Duration.ofMinutes(2));
    }
    assertEquals(
        SAMPLES.stream().map(it -> it.getClass() + " " + it).sorted().toList(),
        seen.stream().sorted().toList());
  }

  @Test
  void eachValueThatEqualsItsCopyIsADifferentKey() {
    var codec = new CodecCheck();
    Set<String> texts = new TreeSet<>();
    for (Object each : SAMPLES) {
      Object copy = codec.transfer(Values.declaredClass(each)).orElseThrow().sent(each);
      Optional<String> text = TimerKeyEncoder.text(each);
      assertEquals(copy.equals(each), text.isPresent(), each::toString);
      assertEquals(text, TimerKeyEncoder.text(copy));
      text.ifPresent(it -> assertTrue(texts.add(it), it));
    }
  }

  @Test
  void copyOfAMessageKeepsEachValue() {
    var message = new Holder(SAMPLES);
    assertSame(message, new CodecCheck().newCopier(List::of).apply(message));
  }

  @Test
  void mutableValuesAreNeitherSimpleNorFixed() {
    for (Object each :
        List.of(new BitSet(), new int[0], Collections.unmodifiableList(new ArrayList<>()))) {
      assertFalse(
          Values.isSimple(each.getClass()) || Values.isFixed(each), each.getClass()::getName);
      assertThrows(IllegalArgumentException.class, () -> beginningWith(each));
    }
  }
}
