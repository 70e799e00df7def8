package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.plain;
import static dev.talma.codec.format.Versions.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.types.JacksonSwitch;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// A write must not fill the field of a lazy getter, or the getter would keep an outdated result.
@ParameterizedClass
@ValueSource(ints = {2, 3})
@Tag("CC-13")
class LazyGettersTest {
  @Parameter int version;

  abstract static class Cart {
    public int count;

    public abstract int getTotal();
  }

  static class ByHand extends Cart {
    private Integer total;

    @Override
    public int getTotal() {
      if (total == null) {
        total = 10 * count;
      }
      return total;
    }
  }

  static class ByHelper extends Cart {
    private int total;

    @JsonProperty("sum")
    @Override
    public int getTotal() {
      if (total == 0) {
        recalculate();
      }
      return total;
    }

    private void recalculate() {
      total = 10 * count;
    }
  }

  static class Cached extends Cart {
    private transient Integer total;

    @Override
    public int getTotal() {
      if (total == null) {
        total = 10 * count;
      }
      return total;
    }
  }

  /// What Lombok makes of `@Getter(lazy = true)`.
  static class InCell extends Cart {
    private final AtomicReference<Object> total = new AtomicReference<>();

    @Override
    public int getTotal() {
      return (int) total.updateAndGet(known -> known == null ? 10 * count : known);
    }
  }

  static class WithIgnored extends ByHand {
    @JsonIgnore public String raw = "none";
    private final UUID id = UUID.randomUUID();

    @JsonProperty
    void setId(UUID ignored) {}

    public UUID getId() {
      return id;
    }
  }

  private static final List<Supplier<Cart>> CARTS =
      List.of(ByHand::new, ByHelper::new, Cached::new, InCell::new);

  @BeforeEach
  void turnOn() {
    ReleasedBeans.useJackson(version);
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  static List<UnaryOperator<Object>> paths(Class<?> type) {
    JsonTranslator json = plain(type);
    return List.of(
        it -> json.readState(json.writeState(json.snapshot(it, false).orElseThrow().copy())),
        it -> sent(it, type),
        it -> json.values().readRepeatably(json.values().forResults().write(it)));
  }

  @Test
  void emptyFieldStaysEmptyInTheBeanAndInItsCopy() {
    for (Supplier<Cart> carts : CARTS) {
      for (UnaryOperator<Object> path : paths(carts.get().getClass())) {
        Cart cart = carts.get();
        cart.count = 1;
        for (Cart each : List.of(cart, (Cart) path.apply(cart))) {
          each.count += 2;
          assertEquals(30, each.getTotal(), cart.getClass().getName());
        }
      }
    }
  }

  @Test
  void filledFieldComesBack() {
    for (Cart cart : List.of(new ByHand(), new ByHelper(), new InCell())) {
      cart.count = 1;
      assertEquals(10, cart.getTotal());
      cart.count = 3;
      paths(cart.getClass()).forEach(it -> assertEquals(10, ((Cart) it.apply(cart)).getTotal()));
    }
  }

  @Test
  void hashAndSnapshotLeaveTheFieldEmpty() {
    for (Supplier<Cart> carts : CARTS) {
      Cart cart = carts.get();
      cart.count = 1;
      JsonTranslator json = plain(cart.getClass());
      var hash = json.hashValue(cart).orElseThrow();
      assertFalse(json.snapshot(cart, false).orElseThrow().hasChanged());
      cart.count = 3;
      assertEquals(30, cart.getTotal());

      Cart filled = carts.get();
      filled.count = 1;
      assertEquals(10, filled.getTotal());
      assertEquals(hash, json.hashValue(filled).orElseThrow());
    }
  }

  @Test
  void resultWithOtherDifferencesIsAccepted() {
    var cart = new WithIgnored();
    cart.raw = "200 OK";
    cart.count = 1;
    for (Cart each : List.of(cart, (Cart) paths(WithIgnored.class).getLast().apply(cart))) {
      each.count = 3;
      assertEquals(30, each.getTotal());
    }
  }

  static class Order {
    public int count;
    private String id;

    public String getId() {
      if (id == null) {
        id = UUID.randomUUID().toString();
      }
      return id;
    }
  }

  static class Invoice {
    public String prefix = "inv-";
    private String id;

    public String getId() {
      if (id == null) {
        id = prefix + UUID.randomUUID();
      }
      return id;
    }
  }

  @Test
  void randomIdIsTheSameInTheBeanAndInItsCopy() {
    for (UnaryOperator<Object> path : paths(Order.class)) {
      var order = new Order();
      assertEquals(((Order) path.apply(order)).getId(), order.getId());
    }
    for (UnaryOperator<Object> path : paths(Invoice.class)) {
      var invoice = new Invoice();
      assertEquals(((Invoice) path.apply(invoice)).getId(), invoice.getId());
    }
  }

  static final class Name {
    public final String first;
    private String upper;

    Name(@JsonProperty("first") String first) {
      this.first = first;
    }

    public String getUpper() {
      if (upper == null) {
        upper = first + "!";
      }
      return upper;
    }
  }

  static class Generated {
    private List<String> items;

    public List<String> getItems() {
      if (items == null) {
        items = new ArrayList<>();
      }
      return items;
    }
  }

  @Test
  void textKeepsEachResultThatCannotBecomeOutdated() {
    assertEquals("{\"first\":\"a\",\"upper\":\"a!\"}", text(new Name("a")));
    assertEquals("{\"count\":0,\"total\":0}", text(new Cached()));
    assertEquals("{\"items\":[]}", text(new Generated()));
  }

  static class Receipt extends ByHand {
    private List<String> chargeList;

    public List<String> getCharges() {
      if (chargeList == null) {
        chargeList = new ArrayList<>(count);
      }
      return chargeList;
    }

    public void setCharges(List<String> charges) {
      chargeList = charges;
    }
  }

  static class Payment extends ByHand {
    private final String reference;

    @JsonCreator
    Payment(@JsonProperty("charge_id") String id) {
      reference = id;
    }

    @JsonProperty("charge_id")
    public String getCharge() {
      return reference;
    }
  }

  @Test
  void fieldWithAnotherNameThanItsGetterComesBack() {
    for (UnaryOperator<Object> path : paths(Receipt.class)) {
      var receipt = new Receipt();
      receipt.getCharges().add("ch_1");
      assertEquals(List.of("ch_1"), ((Receipt) path.apply(receipt)).getCharges());
    }
    for (UnaryOperator<Object> path : paths(Payment.class)) {
      assertEquals("ch_1", ((Payment) path.apply(new Payment("ch_1"))).getCharge());
    }
  }

  static class Booking {
    static final ThreadLocal<Clock> CLOCK = new ThreadLocal<>();

    public int days = 14;
    private Long bookedOn;
    private Integer dueIn;

    @JsonProperty("seenOn")
    private Long seen;

    public long getBookedOn() {
      if (bookedOn == null) {
        bookedOn = CLOCK.get().millis();
      }
      return bookedOn;
    }

    public long getSeenOn() {
      if (seen == null) {
        seen = CLOCK.get().millis();
      }
      return seen;
    }

    public int getDueIn() {
      if (dueIn == null) {
        dueIn = LocalDate.now(CLOCK.get()).plusDays(days).getYear();
      }
      return dueIn;
    }
  }

  @Test
  void dateOfTheWriteStaysInTheBeanAndInItsCopy() {
    for (UnaryOperator<Object> path : paths(Booking.class)) {
      Booking.CLOCK.set(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
      var booking = new Booking();
      var copy = (Booking) path.apply(booking);
      Booking.CLOCK.set(Clock.offset(Booking.CLOCK.get(), Duration.ofDays(400)));
      for (Booking each : List.of(booking, copy)) {
        assertEquals(0, each.getBookedOn());
        assertEquals(0, each.getSeenOn());
        assertEquals(1970, each.getDueIn());
      }
    }
  }

  static class Basket extends Generated {
    private Integer size;

    public int getSize() {
      if (size == null) {
        size = getItems().size();
      }
      return size;
    }
  }

  @Test
  void cacheOfALazyListStaysEmpty() {
    for (UnaryOperator<Object> path : paths(Basket.class)) {
      var basket = new Basket();
      for (Basket each : List.of(basket, (Basket) path.apply(basket))) {
        each.getItems().add("tea");
        assertEquals(1, each.getSize());
      }
    }
  }

  private static String text(Object bean) {
    return plain(bean.getClass()).writeState(bean).replaceAll("\\s", "");
  }

  static class Cents {
    public long count;
    private final AtomicReference<Object> total = new AtomicReference<>();

    public long getTotal() {
      return (long) total.updateAndGet(known -> known == null ? 10 * count : known);
    }
  }

  @Test
  void cellThatWouldGetAnotherClassIsRejected() {
    var cents = new Cents();
    assertEquals(0, cents.getTotal());
    assertFails(
        IllegalArgumentException.class,
        "Write @JsonIgnore before the field total",
        () -> text(cents));
  }
}
