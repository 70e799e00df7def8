package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.RemoteCause;
import dev.talma.codec.format.Samples.All;
import dev.talma.codec.format.Samples.Color;
import dev.talma.codec.format.Samples.Counter;
import dev.talma.codec.format.Samples.Pair;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests the JSON of values, and that the values can be read again.
class JsonTest {
  private final NamedActors actors = new NamedActors();

  sealed interface Bank {
    record Deposit(long amount) implements Bank {}

    record Balance() implements Bank, Request<Bank, Long> {}

    record Labelled(String type, int type_) implements Bank {}

    enum Command implements Bank {
      CLOSE
    }
  }

  record Account(
      long balance,
      BigDecimal rate,
      String owner,
      Optional<String> note,
      Optional<Optional<Integer>> nested,
      List<Bank> open,
      Map<Color, Integer> colors,
      Map<Pair<Integer, Integer>, String> grid,
      ActorRef<Bank> parent,
      Instant since,
      Duration limit,
      UUID id,
      byte[] key,
      double ratio) {}

  record Typed(String type) {}

  private Account account() {
    Map<Color, Integer> colors = new LinkedHashMap<>();
    colors.put(Color.GREEN, 2);
    colors.put(Color.RED, 1);
    return new Account(
        Long.MAX_VALUE,
        new BigDecimal("1.50"),
        "Ärger \uD83D\uDE00 \uD83D\u0000\n\"",
        Optional.empty(),
        Optional.of(Optional.empty()),
        List.of(new Bank.Deposit(5), Bank.Command.CLOSE),
        colors,
        Map.of(new Pair<>(1, 2), "x"),
        actors.refs().typed("/account/a:b/c"),
        Instant.parse("2026-11-20T10:15:30.5Z"),
        Duration.ofMillis(1500),
        new UUID(1, 2),
        new byte[] {1, 2, 3},
        Double.NaN);
  }

  @Test
  void stateIsReadable() {
    JsonTranslator translator = actors.translator(Account.class, Bank.class);
    assertEquals(
        """
        {"balance":9223372036854775807,"rate":1.50,\
        "owner":"Ärger \uD83D\uDE00 \\ud83d\\u0000\\n\\"","note":null,"nested":[null],\
        "open":[{"type":"Deposit","amount":5},{"type":"Command","value":"CLOSE"}],\
        "colors":{"GREEN":2,"RED":1},"grid":[[{"first":1,"second":2},"x"]],\
        "parent":"account:a:b/c","since":"2026-11-20T10:15:30.500Z","limit":"PT1.5S",\
        "id":"00000000-0000-0001-0000-000000000002","key":"AQID","ratio":"NaN"}\
        """,
        translator.writeState(account()));
  }

  @Test
  void stateComesBack() {
    JsonTranslator translator = actors.translator(Account.class, Bank.class);
    Account account = account();
    Account read = (Account) translator.readState(translator.writeState(account));
    assertArrayEquals(account.key(), read.key());
    assertEquals(account.rate(), read.rate());
    assertEquals(account.owner(), read.owner());
    assertEquals(account.nested(), read.nested());
    assertEquals(account.open(), read.open());
    assertEquals(account.colors(), read.colors());
    assertEquals(account.grid(), read.grid());
    assertEquals(account.parent(), read.parent());
    assertEquals(translator.writeState(account), translator.writeState(read));
  }

  @Test
  void scalarStateIsPlainJson() {
    assertEquals("5", actors.translator(Integer.class, Bank.class).writeState(5));
    assertEquals(5, actors.translator(Integer.class, Bank.class).readState("5"));
    assertEquals("\"x\"", actors.translator(String.class, Bank.class).writeState("x"));
    assertEquals("\"RED\"", actors.translator(Color.class, Bank.class).writeState(Color.RED));
    assertEquals("true", actors.translator(Boolean.class, Bank.class).writeState(true));
  }

  @Test
  void messagesAndRepliesComeBack() {
    JsonTranslator translator = actors.translator(Integer.class, Bank.class);
    assertEquals(
        "{\"type\":\"Deposit\",\"amount\":5}", translator.writeMessage(new Bank.Deposit(5)));
    assertEquals(
        new Bank.Deposit(5), translator.readMessage("{\"amount\":5,\"type\":\"Deposit\"}"));
    Bank.Balance request = new Bank.Balance();
    assertEquals("{\"type\":\"Balance\"}", translator.writeMessage(request));
    assertEquals("7", translator.writeReply(request, 7L));
    assertEquals(7L, translator.readReply(request, "7"));
    Counter.Names other = new Counter.Names();
    assertThrows(IllegalArgumentException.class, () -> translator.writeReply(other, List.of()));
  }

  @Test
  void componentNamedTypeDoesNotHideNameOfClass() {
    JsonTranslator translator = actors.translator(Typed.class, Bank.class);
    assertEquals("{\"type\":\"x\"}", translator.writeState(new Typed("x")));
    Bank.Labelled message = new Bank.Labelled("x", 3);
    String text = translator.writeMessage(message);
    assertEquals("{\"type\":\"Labelled\",\"type_\":\"x\",\"type__\":3}", text);
    assertEquals(message, translator.readMessage(text));
  }

  @Test
  void generatedValuesOfAllTypesComeBack() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    Random random = new Random(seed);
    RandomValues values =
        new RandomValues(
            random, SerializableTypeRegistry.of(Samples.ROOTS).byName(), actors.refs());
    Map<Class<?>, Integer> roots =
        Map.of(All.class, 1_000, Samples.Arrays.class, 500, Samples.Failure.class, 10);
    for (Class<?> root : roots.keySet()) {
      JsonTranslator translator = actors.translator(root, Counter.class);
      for (int i = 0; i < roots.get(root); i++) {
        Object value = values.of(root);
        String text = translator.writeState(value);
        Object read = translator.readState(text);
        assertEquals(text, translator.writeState(read), () -> "-Dtalma.seed=" + seed);
        if (root == All.class) {
          assertEquals(value, read, () -> "-Dtalma.seed=" + seed);
        }
      }
    }
  }

  record Extremes(
      Instant first,
      Instant last,
      Duration shortest,
      Duration longest,
      LocalDate date,
      double least,
      float rough,
      BigInteger big,
      OptionalInt empty) {}

  @Test
  void extremeValuesComeBack() {
    JsonTranslator translator = actors.translator(Extremes.class, Bank.class);
    Extremes value =
        new Extremes(
            Instant.MIN,
            Instant.MAX,
            Duration.ofSeconds(Long.MIN_VALUE),
            Duration.ofSeconds(Long.MAX_VALUE, 999_999_999),
            LocalDate.MIN,
            Double.MIN_VALUE,
            -0.0f,
            BigInteger.TEN.pow(50_000),
            OptionalInt.empty());
    assertEquals(value, translator.readState(translator.writeState(value)));
  }

  @Test
  void exceptionComesBackAsRemoteCause() {
    JsonTranslator translator = actors.translator(Samples.Failure.class, Bank.class);
    Exception cause = new IOException("disk", new IllegalStateException());
    cause.addSuppressed(new IllegalArgumentException("x"));
    Samples.Failure failure =
        (Samples.Failure)
            translator.readState(translator.writeState(new Samples.Failure(cause, cause)));
    RemoteCause back = (RemoteCause) failure.cause();
    assertEquals("java.io.IOException: disk", back.toString());
    StackTraceElement thrown = cause.getStackTrace()[0];
    StackTraceElement read = back.getStackTrace()[0];
    assertEquals(thrown.getClassName(), read.getClassName());
    assertEquals(thrown.getMethodName(), read.getMethodName());
    assertEquals(thrown.getFileName(), read.getFileName());
    assertEquals(thrown.getLineNumber(), read.getLineNumber());
    assertEquals("java.lang.IllegalStateException", String.valueOf(back.getCause()));
    assertEquals("java.lang.IllegalArgumentException: x", back.getSuppressed()[0].toString());
  }

  @Test
  void exitReasonIsReadable() {
    JsonTranslator translator = actors.translator(ExitReason.class, Bank.class);
    String text = translator.writeState(ExitReason.shutdown(5));
    assertEquals("{\"type\":\"Shutdown\",\"detail\":\"5\"}", text);
    assertEquals(ExitReason.shutdown("5"), translator.readState(text));
  }

  record Loop(List<Object> it) {}

  record Linked(Optional<Linked> next) {}

  record Texts(Set<String> texts) {}

  @Test
  void exceptionNamesPlaceOfValueThatCannotBeStored() {
    IllegalArgumentException type =
        assertThrows(
            IllegalArgumentException.class, () -> actors.translator(Loop.class, Bank.class));
    assertEquals(
        "An element of field it of dev.talma.codec.format.JsonTest$Loop is of type"
            + " java.lang.Object, which can be anything, so it can neither be sent nor stored. Name a"
            + " type: a record, an enum, or a sealed interface of these. It was found in the state of"
            + " the actor type \"account\"",
        type.getMessage());

    JsonTranslator texts = actors.translator(Texts.class, Bank.class);
    Texts withNull = new Texts(new java.util.HashSet<>(Arrays.asList("x", null)));
    IllegalArgumentException missing =
        assertThrows(IllegalArgumentException.class, () -> texts.writeState(withNull));
    assertEquals(
        "A state of the actor type \"account\" cannot be stored. There is a null in an element of"
            + " field texts of dev.talma.codec.format.JsonTest$Texts, and a set, a queue, a key"
            + " and an element of the type Optional cannot be null. Give it a value",
        missing.getMessage());
    assertThrows(IllegalArgumentException.class, () -> texts.writeState("x"));

    JsonTranslator links = actors.translator(Linked.class, Bank.class);
    Linked chain = new Linked(Optional.empty());
    for (int i = 1; i < 64; i++) {
      chain = new Linked(Optional.of(chain));
    }
    Linked longest = chain;
    assertEquals(longest, links.readState(links.writeState(longest)));
    assertThrows(
        IllegalArgumentException.class, () -> links.writeState(new Linked(Optional.of(longest))));
  }

  record Pointing(ActorRef<Bank> to) {}

  @Test
  void onlyNamedActorsCanBeStored() {
    JsonTranslator translator = actors.translator(Pointing.class, Bank.class);
    Pointing temporary = new Pointing(actors.refs().typed("/4711"));
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> translator.writeState(temporary));
    assertEquals(
        "A state of the actor type \"account\" cannot be stored. Field to of"
            + " dev.talma.codec.format.JsonTest$Pointing cannot be written: /4711 is no named actor",
        e.getMessage());
  }
}
