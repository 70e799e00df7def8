package com.depot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.talma.codec.Converters;
import dev.talma.codec.RemoteCause;
import dev.talma.codec.Stored;
import dev.talma.codec.format.exceptions.StoredExceptions;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.codec.format.wire.SerializableTypeRegistry.Root;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/// Which values in the fields of an exception come back. The package is that of an application.
@Tag("C-68")
@SuppressWarnings("serial") // no exception of this test is serialized
class ExceptionValuesTest {
  interface ErrorCode {}

  enum OrderError implements ErrorCode {
    NOT_FOUND,
    GONE {}
  }

  record Line(String item, long cents) {}

  record Card(@JsonIgnore String number) {}

  record Order(List<Line> lines, Card card) {}

  record Undeclared(int number) {}

  record Sku(String code) {}

  static final class Holds extends RuntimeException {
    private final Object value;

    Holds(Object value) {
      this.value = value;
    }
  }

  static final class Business extends RuntimeException {
    private final ErrorCode code = OrderError.GONE;
    private final ErrorCode[] others = {OrderError.NOT_FOUND};
    private final Serializable id = Long.valueOf(7);
    private final Map<Sku, Object> stock = Map.of(new Sku("tea"), 2L);
    private final HashMap<String, String> notes = new HashMap<>(Map.of("a", "b"));
  }

  static final class Declined extends RuntimeException {
    @JsonIgnore private final String card = String.valueOf(4711);
    @JsonIgnore private final int pin = Integer.parseInt("4711");
    @JsonIgnore private final Thread thread = Thread.currentThread();
    @JsonIgnore @Stored private final String bank = String.valueOf(12);

    private final Object token = Long.valueOf(4711);

    @JsonIgnore
    public Object getToken() {
      return token;
    }
  }

  @BeforeAll
  static void declare() {
    var _ = SerializableTypeRegistry.ofRoots(List.of(new Root(Order.class, "a state")));
  }

  private static Throwable copy(Throwable thrown) {
    return StoredExceptions.read(StoredExceptions.write(thrown));
  }

  private static Object copyOfValue(Object value) {
    return assertInstanceOf(Holds.class, copy(new Holds(value))).value;
  }

  static Stream<Holds> exactValues() {
    return Stream.of(
            7L,
            7,
            (short) 7,
            7.5f,
            Double.NaN,
            '7',
            "",
            new BigDecimal("7.50"),
            new UUID(1, 2),
            LocalDate.EPOCH,
            ZoneId.of("Europe/Berlin"),
            OrderError.NOT_FOUND,
            OrderError.GONE,
            new Line("tea", 7),
            Optional.of(7L),
            Optional.empty(),
            new byte[] {7},
            new long[][] {{7}},
            new String[] {"a", null},
            new Object[] {7L, null, new Object[] {OrderError.GONE}},
            new ArrayList<>(List.of(7L, 7)),
            new HashSet<>(Set.of("a", "b")),
            new TreeSet<>(Set.of(7L)),
            EnumSet.of(OrderError.GONE),
            new HashMap<>(Collections.singletonMap(7L, null)),
            new LinkedHashMap<>(Map.of("a", List.of(7L))),
            new TreeMap<>(Map.of("a", 7L)),
            new EnumMap<>(Map.of(OrderError.GONE, 7L)))
        .map(Holds::new);
  }

  @ParameterizedTest
  @MethodSource("exactValues")
  void valueComesBackWithItsClass(Holds thrown) {
    Object copy = copyOfValue(thrown.value);
    assertArrayEquals(new Object[] {thrown.value}, new Object[] {copy});
    assertEquals(thrown.value.getClass(), copy.getClass());
  }

  @Test
  void collectionKeepsItsOrder() {
    Map<String, Long> sparse = HashMap.newHashMap(1_000);
    Stream.of("tea", "milk", "sugar", "lemon").forEach(it -> sparse.put(it, 7L));
    for (Object each : List.of(sparse, sparse.keySet(), Map.copyOf(sparse), List.of(7L, 8))) {
      assertEquals(each, copyOfValue(each));
      assertEquals(each.toString(), copyOfValue(each).toString());
    }
  }

  static Stream<Holds> otherValues() {
    Object[] cycle = new Object[1];
    cycle[0] = cycle;
    Object shared = 7L;
    for (int i = 0; i < 30; i++) {
      shared = List.of(shared, shared);
    }
    return Stream.of(
            new Object(),
            new Undeclared(7),
            new Card("4711"),
            TimeUnit.DAYS,
            String.class,
            new IllegalStateException(),
            new TreeSet<String>(Comparator.reverseOrder()),
            Collections.unmodifiableSortedSet(new TreeSet<String>()),
            new IdentityHashMap<>(),
            Map.of("a", List.of(Thread.currentThread())),
            cycle,
            shared)
        .map(Holds::new);
  }

  @ParameterizedTest
  @MethodSource("otherValues")
  void valueThatWouldChangeGivesAStandIn(Holds thrown) {
    assertInstanceOf(RemoteCause.class, copy(thrown));
    assertFalse(StoredExceptions.write(thrown).contains("4711"));
  }

  @Test
  void fieldsWithInterfacesKeepTheirValues() {
    var original = new Business();
    var copy = assertInstanceOf(Business.class, copy(original));
    assertSame(OrderError.GONE, copy.code);
    assertArrayEquals(original.others, copy.others);
    assertEquals(7L, copy.id);
    assertEquals(original.stock, copy.stock);
    assertEquals(original.notes, copy.notes);
  }

  /// Jackson accepts both declared types.
  static final class Detailed extends RuntimeException {
    private final Object id;
    private final Map<String, Object> details;

    Detailed(Object id, Map<String, Object> details) {
      this.id = id;
      this.details = details;
    }
  }

  static final class NotFound extends RuntimeException {
    private final Class<?> kind;

    NotFound(Class<?> kind) {
      this.kind = kind;
    }
  }

  @Test
  void jacksonLoadsNoClassForAFieldAndKeepsAnUnusualMap() {
    Converters.useJackson();
    try {
      assertEquals(
          Line.class, assertInstanceOf(NotFound.class, copy(new NotFound(Line.class))).kind);
      assertInstanceOf(RemoteCause.class, copy(new NotFound(Undeclared.class)));
      var sorted = new Detailed("7", new ConcurrentSkipListMap<>(Map.of("item", "tea")));
      assertEquals(sorted.details, assertInstanceOf(Detailed.class, copy(sorted)).details);
    } finally {
      JacksonSwitch.turnOff();
    }
  }

  @Test
  void jacksonChangesNoClass() {
    Converters.useJackson();
    try {
      for (Object id : List.of(7L, "7", OrderError.GONE, new Line("tea", 7), Set.of(7), 0.5f)) {
        var copy = assertInstanceOf(Detailed.class, copy(new Detailed(id, Map.of("id", id))));
        assertEquals(id, copy.id);
        assertEquals(Map.of("id", id), copy.details);
      }
      var changed = new Detailed("7", Map.of("id", new Undeclared(7)));
      assertInstanceOf(RemoteCause.class, copy(changed));
    } finally {
      JacksonSwitch.turnOff();
    }
  }

  @Test
  void removedConstantGivesAStandIn() {
    String stored = StoredExceptions.write(new Business()).replace("GONE", "REMOVED");
    assertInstanceOf(RemoteCause.class, StoredExceptions.read(stored));
  }

  record Payment(
      String id, @JsonIgnore int pin, @JsonIgnore @Stored String bank, List<Card> cards) {}

  record CheckedCard(@JsonIgnore String number) {
    CheckedCard {
      Objects.requireNonNull(number);
    }
  }

  static final class Unpaid extends RuntimeException {
    private final Payment payment = new Payment("p-1", 4711, "12", List.of(new Card("4711")));
    private Set<Card> tried = Set.of();
    private Optional<CheckedCard> checked = Optional.empty();
  }

  @Test
  void ignoredComponentOfARecordIsNotStored() {
    assertFalse(StoredExceptions.write(new Unpaid()).contains("4711"));
    assertEquals(
        new Payment("p-1", 0, "12", List.of(new Card(null))),
        assertInstanceOf(Unpaid.class, copy(new Unpaid())).payment);
  }

  @Test
  void recordThatNeedsItsIgnoredComponentGivesAStandIn() {
    var merged = new Unpaid();
    merged.tried = Set.of(new Card("4711"), new Card("47110"));
    var invalid = new Unpaid();
    invalid.checked = Optional.of(new CheckedCard("4711"));
    for (Unpaid each : List.of(merged, invalid)) {
      assertFalse(StoredExceptions.write(each).contains("4711"));
      assertInstanceOf(RemoteCause.class, copy(each));
    }
  }

  static final class Invalid extends RuntimeException {
    final CheckedCard card = new CheckedCard("4711");
  }

  @Test
  void warningAboutAnIgnoredComponentAdvisesStored() {
    Module own = ExceptionValuesTest.class.getModule(); // its descriptor names only SLF4J
    ModuleLayer.boot().modules().forEach(own::addReads);
    var logger = (Logger) LoggerFactory.getLogger("dev.talma");
    var log = new ListAppender<ILoggingEvent>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
    Level before = logger.getLevel();
    logger.setLevel(Level.WARN);
    try {
      assertInstanceOf(RemoteCause.class, copy(new Invalid()));
    } finally {
      logger.setLevel(before);
      logger.detachAppender(log);
    }
    String warning =
        log.list.stream()
            .map(ILoggingEvent::getFormattedMessage)
            .filter(it -> it.contains(Invalid.class.getName()))
            .findFirst()
            .orElseThrow();
    assertTrue(warning.contains("Write @Stored before the ignored field or component"), warning);
    assertFalse(warning.contains("transient"), warning);
  }

  @Test
  void ignoredFieldIsNotStored() {
    assertFalse(StoredExceptions.write(new Declined()).contains("4711"));
    var copy = assertInstanceOf(Declined.class, copy(new Declined()));
    assertNull(copy.card);
    assertNull(copy.thread);
    assertNull(copy.getToken());
    assertEquals(0, copy.pin);
    assertEquals("12", copy.bank);
  }
}
