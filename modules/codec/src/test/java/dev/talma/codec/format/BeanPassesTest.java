package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.codec.format.wire.RoundTripSimulator;
import dev.talma.durable.Translator.Snapshot;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// How often Jackson writes and reads a bean, and that the saved passes change no text.
@ParameterizedClass
@ValueSource(ints = {2, 3})
@Tag("CC-13")
class BeanPassesTest {
  private static int writes;
  private static int reads;

  @Parameter int version;

  static class Line {
    public String item = "tea";
  }

  static class GiftLine extends Line {}

  static class Cart {
    public List<Line> lines = new ArrayList<>(List.of(new Line()));
    public Set<String> tags = new LinkedHashSet<>(List.of("b", "a"));
    transient String cache;
    private int count;

    public int getCount() {
      writes++;
      return count;
    }

    public void setCount(int value) {
      reads++;
      count = value;
    }

    @JsonIgnore
    public boolean isEmpty() {
      return lines.isEmpty();
    }
  }

  static class Computing extends Cart {
    public String getSummary() {
      return lines.size() + " " + cache;
    }
  }

  static class Rounding extends Cart {
    private BigDecimal price = BigDecimal.ZERO;

    public BigDecimal getPrice() {
      return price;
    }

    public void setPrice(BigDecimal value) {
      price = value.setScale(2, RoundingMode.UNNECESSARY);
    }
  }

  record Shop(Map<String, Cart> carts) {}

  @BeforeEach
  void turnOn() {
    ReleasedBeans.useJackson(version);
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private static void assertPasses(int expectedWrites, int expectedReads, Runnable action) {
    writes = 0;
    reads = 0;
    action.run();
    assertEquals(List.of(expectedWrites, expectedReads), List.of(writes, reads));
  }

  /// {@return what a durable actor stores after a change in place}
  private static String store(JsonTranslator json, Snapshot last) {
    assertTrue(last.hasChanged());
    return json.stateWriter().write(last.next(last.state()).copy()).text();
  }

  @Test
  void durableChangeNeedsOneWriteAndOneRead() {
    var cart = new Cart();
    for (Object state : List.of(cart, new Shop(Map.of("ada", cart)))) {
      JsonTranslator json = plain(state.getClass());
      Snapshot last = json.snapshot(state, false).orElseThrow();
      cart.lines.getFirst().item += "!";
      cart.cache = "filled";
      String expected = json.writeState(state);
      assertPasses(1, 1, () -> assertEquals(expected, store(json, last)));
    }
  }

  @Test
  void computedGetterDoublesThePasses() {
    var cart = new Computing();
    JsonTranslator json = plain(Computing.class);
    Snapshot last = json.snapshot(cart, false).orElseThrow();
    cart.lines.clear();
    assertPasses(2, 2, () -> assertTrue(store(json, last).contains("\"0 null\"")));
  }

  @Test
  void unchangedStateNeedsNoPassAndAnotherOrderIsAChange() {
    var cart = new Cart();
    Snapshot last = plain(Cart.class).snapshot(cart, false).orElseThrow();
    assertPasses(0, 0, () -> assertFalse(last.hasChanged()));
    cart.cache = "filled";
    assertFalse(last.hasChanged());
    cart.tags = new LinkedHashSet<>(List.of("a", "b"));
    assertTrue(last.hasChanged());
  }

  static class Viewed {
    private Set<String> tags = new LinkedHashSet<>(List.of("b", "a"));

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    private List<String> notes;

    public Set<String> getTags() {
      return new TreeSet<>(tags);
    }

    public void setTags(Set<String> all) {
      tags = all;
    }

    public List<String> getNotes() {
      return notes == null ? List.of() : notes;
    }
  }

  @Test
  void differenceThatNoTextShowsIsNoChange() {
    var bean = new Viewed();
    bean.notes = List.of();
    assertFalse(plain(Viewed.class).snapshot(bean, false).orElseThrow().hasChanged());
  }

  @Test
  void storeGetsTheTextOfTheCopyIfTheOriginalHasAnother() {
    var computing = new Computing();
    var rounding = new Rounding();
    for (Cart cart : List.of(computing, rounding)) {
      JsonTranslator json = plain(cart.getClass());
      Snapshot last = json.snapshot(cart, false).orElseThrow();
      cart.cache = "filled";
      cart.lines.add(new Line());
      assertEquals(json.writeState(json.readState(json.writeState(cart))), store(json, last));
    }
  }

  @Test
  void laterChangeReachesNoKeptTextAndIsCheckedAgain() {
    var cart = new Cart();
    JsonTranslator json = plain(Cart.class);
    Snapshot last = json.snapshot(cart, false).orElseThrow().next(cart);
    String stored = json.writeState(cart);
    cart.lines.add(new GiftLine());
    assertTrue(last.hasChanged());
    assertFails(IllegalArgumentException.class, "GiftLine in Cart.lines", () -> last.next(cart));
    assertEquals(stored, json.stateWriter().write(last.copy()).text());
    assertEquals(stored, json.stateWriter().write(last.copy()).text());
  }

  @Test
  void changeInMemoryNeedsOneWriteAndOneRead() {
    var cart = new Cart();
    var shop = new Shop(Map.of("ada", cart));
    var transfer = new RoundTripSimulator(Shop.class);
    var last = (Shop) transfer.snapshot(shop);
    assertNotSame(cart, last.carts.get("ada"));
    cart.lines.add(new Line());
    assertPasses(
        1,
        1,
        () -> {
          assertFalse(transfer.isUnchanged(shop, last));
          assertTrue(transfer.isUnchanged(shop, transfer.snapshot(shop)));
        });
  }
}
