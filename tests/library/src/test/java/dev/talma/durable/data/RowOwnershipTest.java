package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskException;
import dev.talma.codec.Converters;
import dev.talma.durable.Rows;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Only `put` changes a row, so a message that changes the value of a row has to put it.
@ParameterizedClass
@ValueSource(strings = {"loop", "handler"})
@Tag("DA-25")
@FirstSetupIsQuick
class RowOwnershipTest {
  record Page(List<String> lines) {}

  /// A class that only a converter can store.
  static final class Opaque {
    final String text;

    Opaque(String text) {
      this.text = text;
    }
  }

  private static final AtomicLong CONVERSIONS = new AtomicLong();

  static {
    Converters.register(
        Opaque.class,
        String.class,
        value -> {
          CONVERSIONS.incrementAndGet();
          return value.text;
        },
        Opaque::new);
  }

  private final String style;
  private final RowScript<Page> actor;
  private List<String> kept = new ArrayList<>();

  RowOwnershipTest(String style) {
    this.style = style;
    this.actor = new RowScript<>(Rows.of("pages", Page.class), style);
  }

  @AfterEach
  void close() {
    actor.close();
  }

  private static Page page(String... lines) {
    return new Page(List.of(lines));
  }

  @Test
  void discardedDraftLeavesItsRow() {
    actor.message(map -> map.put("prices", page("tea 5")));
    actor.message(map -> kept = new ArrayList<>(map.get("prices").orElseThrow().lines()));
    actor.message(_ -> kept.add("tea 0"));
    assertEquals(Map.of("prices", page("tea 5")), actor.rows());
  }

  @Test
  void readDoesNotSeeTheChangeOfAnEarlierValue() {
    actor.message(map -> map.put("a", new Page(kept)));
    actor.message(map -> {
      kept.add("draft");
      assertEquals(page(), map.get("a").orElseThrow());
      assertEquals(Map.of("a", page()), map.after("", 9));
    });
  }

  @Test
  void runningTotalsLeaveTheRowsOfEarlierDays() {
    for (String day : List.of("1", "2", "3")) {
      actor.message(_ -> kept.add(day));
      actor.message(map -> map.put(day, new Page(kept)));
    }
    assertEquals(
        Map.of("1", page("1"), "2", page("1", "2"), "3", page("1", "2", "3")), actor.rows());
  }

  @Test
  void bufferCanBeEmptiedAndRefilled() {
    kept.addAll(List.of("a", "b"));
    actor.message(map -> map.put("1", new Page(kept)));
    actor.message(_ -> kept.clear());
    actor.message(_ -> kept.addAll(List.of("c", "d")));
    actor.message(map -> map.put("2", new Page(kept)));
    assertEquals(Map.of("1", page("a", "b"), "2", page("c", "d")), actor.rows());
  }

  @Test
  void valueUnderTwoKeysCanChangeLater() {
    var page = new Page(kept);
    actor.message(map -> List.of("1", "latest").forEach(key -> map.put(key, page)));
    actor.message(_ -> kept.add("a"));
    assertEquals(Map.of("1", page(), "latest", page()), actor.rows());
  }

  @Test
  void changeIsStoredWithAPutInItsMessageOrALaterOne() {
    actor.message(map -> map.put("a", page()));
    actor.message(map -> {
      kept = map.get("a").orElseThrow().lines();
      kept.add("at once");
      map.put("a", new Page(kept));
    });
    assertEquals(Map.of("a", page("at once")), actor.rows());
    actor.message(map -> {
      kept.add("later");
      map.put("a", new Page(kept));
    });
    assertEquals(Map.of("a", page("at once", "later")), actor.rows());
  }

  @Test
  void laterChangeOfAnyReadValueIsRejectedWithoutAPut() {
    actor.message(map -> IntStream.range(0, 500).forEach(i -> map.put("c" + i, page())));
    Map<String, Page> all = actor.rows();

    String why =
        assertThrows(
                AskException.class,
                () ->
                    actor.message(map -> {
                      map.put("other", page());
                      Objects.requireNonNull(all.get("c1")).lines().add("tea");
                    }))
            .getMessage();

    assertTrue(why.matches(".*A value in the rows \"pages\" of script:1.*call put.*"), why);
    Await.untilPasses(() -> assertEquals(Set.of(page()), Set.copyOf(rowsAfterCrash().values())));
    assertEquals(500, actor.rows().size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void searchThatFiltersItsRowAndFlushThatClearsItsBufferAreRejected(boolean isSearch) {
    actor.message(map -> map.put("a", page("tea", "jam")));
    kept.add("buffered");
    assertThrows(
        AskException.class,
        () ->
            actor.message(map -> {
              map.put("b", new Page(kept));
              (isSearch ? map.get("a").orElseThrow().lines() : kept).removeFirst();
            }));
    Await.untilPasses(() -> assertEquals(Map.of("a", page("tea", "jam")), rowsAfterCrash()));
  }

  private Map<String, Page> rowsAfterCrash() {
    return assertDoesNotThrow(actor::rows);
  }

  @Test
  void laterChangeOfAReadValueMayGoElsewhereOrBeUndone() {
    actor.message(map -> List.of("1", "2", "3").forEach(key -> map.put(key, page())));
    List<Page> read = List.copyOf(actor.rows().values());

    actor.message(map -> {
      read.forEach(it -> it.lines().add("tea"));
      map.put("copy", read.get(0));
      map.remove("2");
      read.get(2).lines().clear();
    });

    assertEquals(Map.of("1", page(), "3", page(), "copy", page("tea")), actor.rows());
  }

  @Test
  void unrelatedMessageDoesNotConvertTheRows() {
    try (var chat = new RowScript<>(Rows.of("history", Opaque.class), style)) {
      chat.message(map -> {
        for (int i = 0; i < 300; i++) {
          map.put("m" + i, new Opaque("text " + i));
        }
      });
      assertEquals(300, chat.rows().size());
      chat.message(_ -> {});
      CONVERSIONS.set(0);
      for (int i = 0; i < 100; i++) {
        chat.message(_ -> {});
      }
      assertTrue(CONVERSIONS.get() <= 100 * 10, CONVERSIONS + " conversions for 100 messages");
    }
  }
}
