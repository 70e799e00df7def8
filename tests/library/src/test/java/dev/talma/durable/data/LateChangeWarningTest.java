package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.durable.Rows;
import dev.talma.durable.ValueType;
import dev.talma.support.LoggedErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// A program that changes the value of a row after its message must not lose that change unnoticed.
@ParameterizedClass
@ValueSource(strings = {"loop", "handler"})
@Tag("DA-25")
@Tag("gate")
class LateChangeWarningTest {
  private static final String WARNING = "was changed in place after the message";

  private final LoggedErrors log = new LoggedErrors(Level.WARN);
  private final RowScript<List<String>> actor;
  private final List<List<String>> kept = new ArrayList<>();

  LateChangeWarningTest(String style) {
    actor = new RowScript<>(Rows.of("carts", ValueType.listOf(String.class)), style);
  }

  @AfterEach
  void close() {
    actor.close();
    log.close();
  }

  private void putCart(String key) {
    kept.add(new ArrayList<>());
    actor.message(map -> map.put(key, kept.getLast()));
  }

  private void passMessages(int count) {
    IntStream.range(0, count).forEach(_ -> actor.message(_ -> {}));
  }

  /// The class gets only one warning, so no earlier change may have caused it.
  private void assertFirstWarningComesFor(List<String> cart) {
    passMessages(4);
    assertEquals(List.of(), log.all(WARNING));
    actor.message(_ -> cart.add("tea"));
    passMessages(4);
    String warning = log.next(WARNING);
    assertTrue(warning.contains("in the rows \"carts\""), warning);
    assertTrue(warning.contains("call put"), warning);
  }

  @Test
  void firstValueThatWasPutIsNoticedAfterManyOthers() {
    IntStream.range(0, 100).forEach(i -> putCart("c" + i));
    passMessages(100);
    assertFirstWarningComesFor(kept.getFirst());
  }

  @Test
  void classGetsOneWarning() {
    List.of("a", "b").forEach(this::putCart);
    assertFirstWarningComesFor(kept.getFirst());
    actor.message(_ -> kept.getLast().add("tea"));
    passMessages(4);
    actor.close();
    assertEquals(List.of(), log.all(WARNING));
  }

  @Test
  void changeThatIsPutOrHasNoRowCausesNoWarning() {
    List.of("same key", "other key", "replaced", "removed").forEach(this::putCart);
    actor.message(
        map -> {
          kept.forEach(cart -> cart.add("tea"));
          map.put("same key", kept.get(0));
          map.put("next page", kept.get(1));
          map.put("replaced", List.copyOf(kept.get(2)));
          map.remove("removed");
        });
    actor.message(map -> kept.add(map.get("replaced").orElseThrow()));
    actor.message(
        map -> {
          kept.getLast().add("jam");
          map.put("replaced", List.copyOf(kept.getLast()));
        });
    passMessages(4);

    putCart("forgotten");
    assertFirstWarningComesFor(kept.getLast());
  }
}
