package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.assertSays;
import static dev.talma.codec.format.Versions.plain;
import static dev.talma.codec.format.Versions.refusal;
import static dev.talma.codec.format.Versions.sent;
import static dev.talma.codec.format.Versions.upgraded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.codec.Removed;
import dev.talma.codec.Stored;
import dev.talma.codec.format.json.ActorJsonCodec;
import dev.talma.codec.format.json.CodecCheck;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.codec.format.types.MalformedException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Classes that only Jackson can convert, with both of its versions.
@ParameterizedClass
@ValueSource(ints = {2, 3})
class JacksonTest {
  @Parameter int version;

  static class Cart {
    private List<String> items = new ArrayList<>();

    public List<String> getItems() {
      return items;
    }

    public void setItems(List<String> items) {
      this.items = items;
    }

    public int getCount() {
      return items.size();
    }
  }

  static class GiftCart extends Cart {}

  static class Box<T> {
    public T content;
  }

  static class Price {
    public final int cents;

    Price(int euros, int rest) {
      cents = 100 * euros + rest;
    }

    Price(String a, String b) {
      cents = 0;
    }
  }

  static class Offer {
    public List<Price> prices;
  }

  static class Closed {
    private int balance;
  }

  static class HalfClosed {
    public String owner;
    private int balance;
  }

  sealed interface Shop {}

  static final class Add implements Shop, Request<Shop, Cart> {
    public String item;
  }

  static final class Clear implements Shop {}

  record Order(Box<Cart> box, Map<String, Object> extra) {}

  record Trees(
      tools.jackson.databind.JsonNode three, com.fasterxml.jackson.databind.JsonNode two) {}

  record Login(@JsonIgnore String password, @JsonIgnore(false) String name) {}

  @BeforeEach
  void turnOn() {
    if (version == 3) {
      Converters.useJackson();
    } else {
      Converters.useJackson(new com.fasterxml.jackson.databind.ObjectMapper());
    }
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private static Cart cart() {
    Cart cart = new Cart();
    cart.getItems().add("tea");
    return cart;
  }

  @Test
  void beansSurviveStoreAndWire() {
    Order order = new Order(new Box<>(), Map.of("gift", true));
    order.box.content = cart();
    assertSays("\"items\":[\"tea\"]", plain(Order.class).writeState(order));
    for (Object each : List.of(upgraded(order, Order.class), sent(order, Order.class))) {
      assertEquals(List.of("tea"), ((Order) each).box.content.getItems());
      assertEquals(order.extra, ((Order) each).extra);
    }
  }

  @Test
  void treesOfBothVersionsKeepAllDigits() {
    String json = "{\"three\":{\"a\":[1,null,19.90]},\"two\":{\"b\":0.12345678901234567890}}";
    Object trees = plain(Trees.class).readState(json);
    assertEquals(json, plain(Trees.class).writeState(sent(trees, Trees.class)));
  }

  @Test
  void beansAreMessagesAndReplies() {
    var shop = new NamedActors().translator(Cart.class, Shop.class);
    Add add = new Add();
    add.item = "tea";
    assertEquals("tea", ((Add) shop.readMessage(shop.writeMessage(add))).item);
    assertEquals(1, ((Cart) shop.readReply(add, shop.writeReply(add, cart()))).getCount());
    assertEquals(Clear.class, shop.readMessage(shop.writeMessage(new Clear())).getClass());
  }

  @Test
  void changeInPlaceIsSeenAndCanBeTakenBack() {
    Cart cart = cart();
    var snapshot = plain(Cart.class).snapshot(cart, false).orElseThrow();
    assertFalse(snapshot.hasChanged());
    cart.getItems().add("milk");
    assertTrue(snapshot.hasChanged());
    assertEquals(1, ((Cart) snapshot.restored().state()).getCount());
  }

  @Test
  void classesThatWouldLoseDataAreRefused() {
    var refused = IllegalArgumentException.class;
    assertFails(refused, "Jackson cannot convert Offer.prices", () -> plain(Offer.class));
    assertFails(refused, "Jackson cannot convert Closed", () -> plain(Closed.class));
    assertFails(refused, "@JsonTypeInfo", () -> plain(Cart.class).writeState(new GiftCart()));
    assertFails(refused, "is no ObjectMapper", () -> Converters.useJackson("mapper"));
  }

  static class Note {
    public String text = "initial";

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public String sparse = "initial";
  }

  static class Meeting {
    public ZonedDateTime at = ZonedDateTime.parse("2030-07-01T12:00+02:00[Europe/Berlin]");
    public tools.jackson.databind.JsonNode extra;
  }

  @Test
  void valuesAreKeptOrTheWriteIsRefused() {
    var refused = IllegalArgumentException.class;
    Order order = new Order(new Box<>(), Map.of("price", new BigDecimal("0.10")));
    assertFails(refused, "BigDecimal in Map", () -> plain(Order.class).writeState(order));
    order.box.content = new GiftCart();
    assertFails(refused, "GiftCart in Box.content", () -> plain(Order.class).writeState(order));

    var sparse =
        JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL);
    Converters.useJackson(
        version == 3
            ? JsonMapper.builder().changeDefaultPropertyInclusion(_ -> sparse).build()
            : new com.fasterxml.jackson.databind.ObjectMapper()
                .setDefaultPropertyInclusion(sparse));
    Note note = new Note();
    note.text = null;
    assertNull(((Note) upgraded(note, Note.class)).text);
    note.sparse = null;
    assertFails(refused, "another value for Note.sparse", () -> plain(Note.class).writeState(note));

    Converters.useJackson(); // version 2 needs a module for times
    assertEquals(new Meeting().at, ((Meeting) upgraded(new Meeting(), Meeting.class)).at);
    assertEquals(
        "19.90", ((Meeting) plain(Meeting.class).readState("{\"extra\":19.90}")).extra.toString());
  }

  static class Board {
    private static int clock;
    private final Set<String> cards = new LinkedHashSet<>();

    public Set<String> getCards() {
      return cards;
    }

    public List<String> getSorted() {
      return cards.stream().sorted().toList();
    }

    public int getAge() {
      return clock++;
    }
  }

  @Test
  void finalCollectionsAndDerivedGettersWork() {
    Board board = new Board();
    board.cards.addAll(List.of("z", "a"));
    assertEquals(List.of("z", "a"), List.copyOf(((Board) upgraded(board, Board.class)).cards));
    assertFalse(plain(Board.class).snapshot(board, false).orElseThrow().hasChanged());
  }

  @Test
  void storeRefusesAnotherClassInPlaceOfABean() {
    assertSays("is of type Cart (Jackson) now", refusal(String.class, Cart.class));
    assertSays("is stored as Cart (Jackson)", refusal(Cart.class, HalfClosed.class));
  }

  @Test
  void ignoredAndHiddenFieldsAreFound() {
    List<String> ignored = new CodecCheck().check(Login.class, "the state", true);
    assertEquals(1, ignored.size());
    assertSays("The field password of", ignored.getFirst());
    assertSays(
        "The field balance of",
        new CodecCheck().check(HalfClosed.class, "the state", true).getFirst());
    assertEquals(List.of(), new CodecCheck().check(Order.class, "the state", true));
  }

  record User(@JsonIgnore @Stored String passwordHash) {}

  @JsonIgnoreProperties("cache")
  @Removed("cache")
  @SuppressWarnings("UnusedVariable") // only their declarations matter
  static class Cached {
    public String text;
    private transient int hash;
    @JsonIgnore @Stored private int length;
    private String cache;
    @JsonProperty private int balance;
  }

  static class Prefixed {
    private String mName;

    public String getName() {
      return mName;
    }

    public void setName(String name) {
      mName = name;
    }
  }

  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @SuppressWarnings("UnusedVariable") // Jackson uses the fields
  static class ByFields {
    private int visits;
    private String firstName;
  }

  @Test
  void classesThatSayWhatIsStoredPass() {
    for (Class<?> each : List.of(User.class, Cached.class, Prefixed.class, ByFields.class)) {
      assertEquals(List.of(), new CodecCheck().check(each, "the state", true));
    }
    assertEquals(new User("x"), upgraded(new User("x"), User.class));
  }

  static class Notes {
    public Note pinned;
    public Set<Note> ordered = new LinkedHashSet<>();
    public HashSet<Note> hashed = new HashSet<>();
  }

  @Test
  void lostFieldOfABeanInASetIsRefused() {
    Notes notes = new Notes();
    for (int i = 0; i < 50; i++) {
      notes.pinned = new Note();
      notes.pinned.text = "text " + i % 20;
      notes.ordered.add(notes.pinned);
      notes.hashed.add(notes.pinned);
    }
    assertEquals(50, ((Notes) upgraded(notes, Notes.class)).hashed.size());

    var refused = IllegalArgumentException.class;
    Note lossy = new Note();
    lossy.sparse = null;
    notes.hashed.add(lossy);
    assertFails(refused, "for Notes.hashed.sparse", () -> plain(Notes.class).writeState(notes));
    notes.ordered.add(lossy);
    assertFails(refused, "for Notes.ordered.sparse", () -> plain(Notes.class).writeState(notes));
  }

  static class Attributes {
    public Map<String, Object> all;
    public Map<String, Long> counts = Map.of("a", 1L);
  }

  @Test
  void untypedValueKeepsItsClassOrIsRefused() {
    Attributes bean = new Attributes();
    bean.all = Map.of("int", 1, "long", Long.MAX_VALUE, "double", 0.5, "list", List.of(1));
    Attributes read = (Attributes) upgraded(bean, Attributes.class);
    assertEquals(bean.all, read.all);
    assertEquals(bean.counts, read.counts);
    for (Object each : List.of(1L, (short) 1, 0.5f, List.of(1L), Set.of(1), Map.of(1, List.of()))) {
      bean.all = Map.of("value", each);
      assertFails(
          IllegalArgumentException.class,
          "in Attributes.all as",
          () -> plain(Attributes.class).writeState(bean));
    }
  }

  static class Till {
    public int cents;

    public int getEuros() {
      return cents / 100;
    }
  }

  @Test
  void beanOfAnotherProgramLosesNothingInSilence() {
    var owner = ActorType.of("till", String.class, () -> (_, _) -> {});
    var tills = new ActorJsonCodec(owner, Till.class, null).states().orElseThrow();
    assertEquals(100, ((Till) tills.readStrictly("{\"cents\": 100.0, \"euros\": 1}")).cents);
    for (String json : List.of("{\"cent\": 1}", "{\"cents\": 1.5}", "{\"cents\": null}")) {
      String refusal =
          assertThrows(MalformedException.class, () -> tills.readStrictly(json)).getMessage();
      assertTrue(refusal.contains("cent"), refusal);
    }
  }

  static class Wallet {
    public Map<String, Integer> pins = new HashMap<>();
    private int age;

    public int getAge() {
      return age;
    }

    public void setAge(int value) {
      if (value < 0) {
        throw new IllegalArgumentException("an age is not negative");
      }
      age = value;
    }
  }

  private static String failureOf(String json) {
    var owner = ActorType.of("wallet", String.class, () -> (_, _) -> {});
    var wallets = new ActorJsonCodec(owner, Wallet.class, null).states().orElseThrow();
    var text = new StringWriter();
    assertThrows(MalformedException.class, () -> wallets.readStrictly(json))
        .printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  @Test
  @Tag("V-25")
  void failureNamesTheFieldAndTheProgramsExceptionButNoValueAndNoKey() {
    for (String value : List.of("\"hunter2\"", "[\"hunter2\"]", "1.5", "20000000000")) {
      String failure = failureOf("{\"pins\": {\"hunter2\": " + value + "}}");
      assertTrue(failure.contains(".pins"), failure);
      assertFalse(failure.contains("hunter2") || failure.contains("20000000000"), failure);
    }
    assertTrue(failureOf("{\"age\": -1}").contains("an age is not negative"));
  }

  static class Voucher {
    public final String code;

    Voucher(@JsonProperty("code") String code) {
      if (code == null) {
        var first = new IllegalStateException("first");
        first.initCause(new IllegalStateException("second", first));
        throw first;
      }
      this.code = code;
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void constructorMayRejectAnEmptyObjectWithACycleOfCauses() {
    assertEquals("tea", ((Voucher) upgraded(new Voucher("tea"), Voucher.class)).code);
  }
}
