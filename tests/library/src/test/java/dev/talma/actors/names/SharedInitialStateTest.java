package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.testkit.TestSystem;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Two names in memory never see each other's changes of their initial state.
class SharedInitialStateTest {
  record Cart(List<String> items, Prices prices) {}

  /// A shared service, with a cache and a field that changes.
  static final class Prices {
    private final Map<Integer, Integer> cache = new HashMap<>();
    private int calls;

    synchronized void lookUp() {
      cache.put(++calls, cache.size());
    }
  }

  record Holder(Object part) {}

  static final class CartBean {
    final List<String> items = new ArrayList<>();
    final AtomicInteger version = new AtomicInteger();
  }

  static final class WithSetter {
    private int total;

    void setTotal(int total) {
      this.total = total;
    }
  }

  static final class WithGetter {
    private final List<String> items = new ArrayList<>();

    List<String> getItems() {
      return items;
    }
  }

  @SuppressWarnings("FieldCanBeFinal") // as in a typical bean
  static final class WithGetterOfVariable {
    private List<String> items = new ArrayList<>();

    List<String> getItems() {
      return items;
    }
  }

  /// Replaces its empty list at the first call.
  static final class LazyList {
    private List<String> items = new ArrayList<>();

    List<String> getItems() {
      if (items.isEmpty()) {
        items = new ArrayList<>(List.of("tea"));
      }
      return items;
    }
  }

  static final class WithField {
    public int total;
  }

  /// Computes its text at the first call.
  static final class Lazy {
    private String text;

    String getText() {
      if (text == null) {
        text = "tea";
      }
      return text;
    }
  }

  static final class Outbox {
    private final List<String> sent = new ArrayList<>();

    synchronized void send() {
      sent.add("mail");
    }

    synchronized List<String> getSent() {
      return List.copyOf(sent);
    }
  }

  /// Counts how many elements the check reads.
  static final class CountingList extends ArrayList<Integer> {
    private static final long serialVersionUID = 1L;
    private final transient AtomicInteger reads;

    CountingList(AtomicInteger reads) {
      super(Collections.nCopies(500, 1));
      this.reads = reads;
    }

    @Override
    public Iterator<Integer> iterator() {
      return stream().peek(_ -> reads.incrementAndGet()).iterator();
    }
  }

  /// A part of a constant, and a change of it.
  record Shared<T>(T part, Consumer<T> change) {
    int apply() {
      change.accept(part);
      return 0;
    }

    @Override
    public String toString() {
      return part.getClass().getSimpleName();
    }
  }

  enum Call implements Request<Call, String> {
    READ,
    ADD_IN_PLACE,
    ADD_TO_COPY
  }

  private final Prices prices = new Prices();
  private final Cart empty = new Cart(new ArrayList<>(), prices);
  private final TestSystem system = TestSystem.create("shop", t -> t.toleratingCrashes());
  private Supplier<Cart> initial = () -> empty;
  private final ActorType<Call> carts =
      ActorType.stateful(
          "cart",
          Call.class,
          Cart.class,
          () -> initial.get(),
          (cart, call, ctx) -> {
            cart.prices.lookUp();
            Cart next =
                call == Call.ADD_TO_COPY ? new Cart(new ArrayList<>(cart.items), prices) : cart;
            if (call != Call.READ) {
              next.items.add("tea");
            }
            ctx.reply(call, next.items.toString());
            return next;
          });

  @AfterEach
  void close() {
    system.close();
  }

  private String ask(String name, Call call) {
    return system.actor(carts, name).ask(call);
  }

  private void assertRefused(String name, Call call) {
    String why = assertThrows(AskException.class, () -> ask(name, call)).getMessage();
    assertTrue(why.contains("have begun with one java.util.ArrayList"), why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada", "bob"})
  @Tag("N-17")
  void messageThatChangesASharedPartFails(String changer) {
    initial = () -> new Cart(empty.items, prices);
    assertEquals("[]", ask("ada", Call.READ));
    assertEquals("[]", ask("bob", Call.READ));
    assertEquals("[tea]", ask("eve", Call.ADD_TO_COPY));

    assertRefused(changer, Call.ADD_IN_PLACE);

    assertRefused("ada", Call.READ);
    assertRefused("bob", Call.READ);
    assertEquals("[tea, tea]", ask("eve", Call.ADD_IN_PLACE));
  }

  @Test
  @Tag("N-17")
  void secondNameDoesNotStartWithWhatTheFirstHasChanged() {
    assertEquals("[tea]", ask("ada", Call.ADD_IN_PLACE));
    assertThrows(AskException.class, () -> ask("bob", Call.READ));
    assertEquals("[tea, tea]", ask("ada", Call.ADD_IN_PLACE));
  }

  private <S> ActorType<Call> sharing(Class<S> type, S constant, ToIntFunction<S> work) {
    return ActorType.stateful(
        "constant",
        Call.class,
        type,
        () -> constant,
        (state, call, ctx) -> {
          ctx.reply(call, String.valueOf(work.applyAsInt(state)));
          return state;
        });
  }

  @Test
  @Tag("N-17")
  void constantBeanAsTheStateIsFound() {
    var type =
        sharing(
            CartBean.class,
            new CartBean(),
            cart -> {
              cart.items.add("tea");
              return cart.version.incrementAndGet();
            });
    assertEquals("1", system.actor(type, "ada").ask(Call.ADD_IN_PLACE));
    assertThrows(AskException.class, () -> system.actor(type, "bob").ask(Call.READ));
  }

  static Stream<Shared<?>> data() {
    return Stream.of(
        new Shared<>(new ConcurrentHashMap<String, Integer>(), it -> it.put("tea", 1)),
        new Shared<>(new ConcurrentSkipListSet<String>(), it -> it.add("tea")),
        new Shared<>(new CopyOnWriteArrayList<String>(), it -> it.add("tea")),
        new Shared<>(
            Collections.synchronizedMap(new HashMap<String, Integer>()), it -> it.put("tea", 1)),
        new Shared<>(new WithSetter(), it -> it.setTotal(it.total + 1)),
        new Shared<>(new WithGetter(), it -> it.getItems().add("tea")),
        new Shared<>(new WithGetterOfVariable(), it -> it.getItems().add("tea")),
        new Shared<>(new WithField(), it -> it.total++),
        new Shared<>(new long[1_000_000], it -> it[999]++));
  }

  @ParameterizedTest
  @MethodSource("data")
  @Tag("N-17")
  void changedDataWithinAConstantRecordAreFound(Shared<?> shared) {
    var type = sharing(Holder.class, new Holder(shared.part), _ -> shared.apply());
    assertEquals("0", system.actor(type, "ada").ask(Call.ADD_IN_PLACE));
    String why =
        assertThrows(AskException.class, () -> system.actor(type, "bob").ask(Call.READ))
            .getMessage();
    assertTrue(why.contains("which was changed in place"), why);
  }

  static Stream<Shared<?>> services() {
    return Stream.of(
        new Shared<>(new Prices(), Prices::lookUp),
        new Shared<>(new Lazy(), it -> assertEquals("tea", it.getText())),
        new Shared<>(new LazyList(), it -> assertEquals(List.of("tea"), it.getItems())),
        new Shared<>(new Outbox(), Outbox::send),
        new Shared<>(new LinkedBlockingQueue<String>(), it -> it.add("job")),
        new Shared<>(new AtomicInteger(), AtomicInteger::incrementAndGet),
        new Shared<>(
            new ConcurrentHashMap<>(Map.of("tea", 1)), it -> assertEquals(1, it.get("tea"))));
  }

  @ParameterizedTest
  @MethodSource("services")
  @Tag("N-17")
  void servicesAndUnchangedMapsMayBeShared(Shared<?> shared) {
    var type = sharing(Holder.class, new Holder(shared.part), _ -> shared.apply());
    Stream.of("ada", "bob", "ada")
        .forEach(it -> assertEquals("0", system.actor(type, it).ask(Call.READ)));
  }

  @Test
  @Tag("N-17")
  void checksOfAMessageReadAFixedNumberOfElements() {
    var reads = new AtomicInteger();
    var table = Stream.generate(() -> new CountingList(reads)).limit(90).toList();
    var type = sharing(Holder.class, new Holder(table), _ -> reads.getAndSet(0));
    Stream.of("ada", "bob", "bob").forEach(it -> system.actor(type, it).ask(Call.READ));
    // The message is checked before it is handled, at its reply, and at its end.
    int perMessage = Integer.parseInt(system.actor(type, "bob").ask(Call.READ));
    assertTrue(perMessage > 0 && perMessage <= 3 * 1000, () -> perMessage + " elements");
  }

  @Test
  @Tag("N-17")
  void constantViewsMayBeShared() {
    List<LocalDate> days =
        new AbstractList<>() {
          @Override
          public LocalDate get(int index) {
            return LocalDate.ofEpochDay(index);
          }

          @Override
          public int size() {
            return 3;
          }
        };
    var calls = new AtomicInteger();
    var type =
        sharing(
            Holder.class,
            new Holder(List.of(days, Map.of("a", 1).entrySet())),
            _ -> calls.incrementAndGet());
    assertEquals(
        List.of("1", "2", "3"),
        Stream.of("ada", "bob", "ada").map(it -> system.actor(type, it).ask(Call.READ)).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("N-17")
  void unchangedConstantAndNewStatesWork(boolean isConstant) {
    initial = isConstant ? initial : () -> new Cart(new ArrayList<>(), prices);
    for (int i = 0; i < 300; i++) {
      assertEquals("[tea]", ask("user-" + i, isConstant ? Call.ADD_TO_COPY : Call.ADD_IN_PLACE));
    }
  }
}
