package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import dev.talma.ActorType;
import dev.talma.codec.Converters;
import dev.talma.codec.format.copy.Copier;
import dev.talma.codec.format.copy.Copiers;
import dev.talma.codec.format.copy.ExactCopier;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.codec.format.types.TypeGraphWalker;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each part of a message is copied if its copy behaves the same, and passes as it is otherwise.
class ExactCopierTest {
  record Batch<T>(T part, List<String> items) {}

  record Line(String item, Optional<Long> cents) {}

  record Bill(List<Line> lines, Map<String, Line> byItem) {}

  record Jobs(Queue<String> queue, Map<DayOfWeek, Integer> hours) {}

  record Lazy(Iterable<String> rows, Cursor cursor) {}

  record Declared(Order order, Token token, Page<Position> page, Iterable<String> rows) {}

  record Growing(List<String> items) {
    Growing {
      items.add("more");
    }
  }

  record Module(String name, List<Module> needs) {}

  @SuppressWarnings("ArrayRecordComponent") // an array is the usual large part
  record Picture(String from, byte[] jpeg, int size) {}

  @SuppressWarnings("ArrayRecordComponent") // as above
  record Guarded(byte[] bytes) {
    Guarded {
      bytes = bytes.clone();
    }
  }

  record Tagging(List<Batch<String>> lines) {
    Tagging {
      lines.forEach(line -> line.items.add("tag"));
    }
  }

  static final class IgnoringCase extends LinkedHashMap<String, Integer> {
    private static final long serialVersionUID = 1L;

    @Override
    public Integer get(Object key) {
      return super.get(key.toString().toLowerCase(Locale.ROOT));
    }
  }

  static class Order {
    @JsonManagedReference public List<Position> positions = new ArrayList<>();
    public Map<String, Integer> totals = new HashMap<>();
    transient Runnable listener;
  }

  static class Position {
    @JsonBackReference public Order order;
    public int cents;
  }

  static class Page<T> {
    public T content;
  }

  static class Token {
    public volatile boolean cancelled;
  }

  static class Cursor {
    transient int position;

    public int getNext() {
      return position++;
    }
  }

  private final List<ActorType<?>> types = new ArrayList<>();
  private final ExactCopier copier = new ExactCopier(() -> types);

  @BeforeEach
  void turnOn() {
    Converters.useJackson();
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private void declareBeans() {
    types.add(ActorType.of("shop", Declared.class, () -> (_, _) -> {}));
  }

  /// {@return what the receiver gets for a part} The list beside the part is always copied.
  @SuppressWarnings("unchecked") // a copy has the class of its original
  private <T> T received(T part) {
    var sent = new Batch<>(part, new ArrayList<>(List.of("tea")));
    var copy = (Batch<T>) copier.apply(sent);
    sent.items.clear();
    assertEquals(List.of("tea"), copy.items);
    return copy.part;
  }

  @Test
  @Tag("DU-65")
  void immutableRecordIsNotCopied() {
    var line = new Line("tea", Optional.of(5L));
    var bill = new Bill(List.of(line), Map.of("tea", line));
    assertSame(bill, copier.apply(bill));
  }

  /// {@return a graph of 73 modules, with 3^24 paths}
  private static Module graph(UnaryOperator<List<Module>> lists) {
    List<Module> layer = lists.apply(List.of());
    for (int i = 0; i < 24; i++) {
      layer =
          lists.apply(
              List.of(
                  new Module("api", layer), new Module("core", layer), new Module("db", layer)));
    }
    return new Module("app", layer);
  }

  @Test
  @Tag("DU-65")
  void copyOfAGraphTakesEachObjectOnce() {
    Module fixed = graph(List::copyOf);
    assertTrue(fixed == received(fixed)); // a failed assertSame would print each path

    Module sent = graph(ArrayList::new);
    for (Module copy = received(sent); !sent.needs.isEmpty(); sent = sent.needs.getFirst()) {
      assertTrue(copy.needs != sent.needs);
      assertTrue(copy.needs.getFirst().needs == copy.needs.getLast().needs);
      copy = copy.needs.getFirst();
    }
  }

  @Test
  @Tag("DU-65")
  void copyOfADeclaredGraphTakesEachRecordOnce() {
    Copier declared =
        Copiers.ofWhole(
            new TypeGraphWalker(UnaryOperator.identity(), false).type(Module.class, "the reply"));
    Module fixed = graph(List::copyOf);
    assertTrue(fixed == declared.copy(fixed, null, new Copier.Pass()));
    Module mutable = graph(ArrayList::new);
    assertTrue(mutable != declared.copy(mutable, null, new Copier.Pass()));
  }

  @Test
  @Tag("DU-65")
  void onlyTheObjectsOnACyclePassAsTheyAre() {
    var folder = new Module("folder", new ArrayList<>());
    for (int i = 0; i < 50_000; i++) {
      folder.needs.add(new Module("file", List.of(folder)));
    }
    var beside = new ArrayList<>(List.of("tea"));
    List<Object> copies = received(List.of(folder, beside, folder.needs.getLast()));
    assertTrue(folder == copies.getFirst());
    assertNotSame(beside, copies.get(1));
    assertTrue(folder.needs.getLast() == copies.getLast());
  }

  @Test
  @Tag("DU-65")
  void constructorThatChangesANestedPartIsNoticed() {
    var sent = new Tagging(List.of(new Batch<>("tea", new ArrayList<>())));
    assertSame(sent, received(sent));
  }

  @Test
  @Tag("DU-65")
  void messagesShareTheCopyOfEachUnchangedPart() {
    declareBeans();
    UnaryOperator<Object> sharing = copier.sharing();
    List<Object> parts =
        List.of(
            new Picture("ada", new byte[3], 1000),
            new Guarded(new byte[3]),
            new HashMap<>(Map.of("tea", new ArrayList<>())),
            Optional.of(new int[2][2]),
            new Order());
    List<Object> first = parts.stream().map(sharing).toList();
    for (int i = 0; i < parts.size(); i++) {
      assertNotSame(parts.get(i), first.get(i));
      assertSame(
          first.get(i), ((Batch<?>) sharing.apply(new Batch<>(parts.get(i), List.of()))).part);
      assertNotSame(first.get(i), copier.sharing().apply(parts.get(i)));
    }
  }

  @Test
  @Tag("DU-65")
  void changedPartGetsANewCopyInEachObjectAroundIt() {
    declareBeans();
    UnaryOperator<Object> sharing = copier.sharing();
    var picture = new Picture("ada", new byte[1], 1);
    var guarded = new Guarded(new byte[1]);
    var order = new Order();
    var sinks = new ArrayList<Object>(List.of(new Cursor()));
    IdentityHashMap<Object, Runnable> changes = new IdentityHashMap<>();
    changes.put(picture, () -> picture.jpeg[0]++);
    changes.put(guarded, () -> guarded.bytes[0]++);
    changes.put(order, () -> order.totals.put("tea", 1));
    changes.put(sinks, () -> sinks.set(0, new Cursor()));
    changes.forEach((part, change) -> {
      var message = new Batch<>(Optional.of(part), List.of());
      Object before = sharing.apply(message);
      change.run();
      Object changed = sharing.apply(part); // so the part alone has a current copy again
      var after = (Batch<?>) sharing.apply(message);
      assertNotSame(before, after);
      assertSame(changed, ((Optional<?>) after.part).orElseThrow());
    });
  }

  @Test
  @Tag("DU-65")
  void copyThatItsReceiverHasChangedIsNotSharedAgain() {
    UnaryOperator<Object> sharing = copier.sharing();
    var sent = new Batch<>("job", new ArrayList<>(List.of("tea")));
    ((Batch<?>) sharing.apply(sent)).items.clear();
    assertEquals(sent, sharing.apply(sent));
  }

  @Test
  @Tag("DU-65")
  void partWithoutAnExactCopyPassesAsItIs() {
    Stream.of(
            new IgnoringCase(),
            Collections.unmodifiableMap(new IgnoringCase()),
            Collections.newSetFromMap(new IdentityHashMap<>()),
            Collections.synchronizedList(new ArrayList<>()),
            Collections.unmodifiableMap(new ConcurrentHashMap<>()),
            ConcurrentHashMap.newKeySet(),
            new CopyOnWriteArrayList<>(),
            new Jobs(new ConcurrentLinkedQueue<>(), new ConcurrentHashMap<>()),
            new Growing(new ArrayList<>()),
            (Runnable) () -> {})
        .forEach(part -> assertSame(part, received(part)));
  }

  @Test
  @Tag("DU-65")
  void copyKeepsItsOrderAndItsLookUp() {
    var sent =
        new Jobs(
            new PriorityQueue<>(Comparator.<String>reverseOrder()),
            new EnumMap<>(Map.of(DayOfWeek.FRIDAY, 1)));
    sent.queue.add("a");
    Jobs copy = received(sent);
    copy.queue.add("b");
    copy.hours.put(DayOfWeek.MONDAY, 1);
    assertEquals("Jobs[queue=[b, a], hours={MONDAY=1, FRIDAY=1}]", copy.toString());
    assertEquals("Jobs[queue=[a], hours={FRIDAY=1}]", sent.toString());

    var headers = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
    headers.put("Host", 1);
    Map<String, Integer> view = received(Collections.unmodifiableMap(headers));
    headers.clear();
    assertEquals(1, view.get("host"));
  }

  @Test
  @Tag("DU-65")
  void viewOfAPlainCollectionArrivesWhole() {
    var list = new ArrayList<>(List.of("tea"));
    var set = new HashSet<>(list);
    var map = new HashMap<>(Map.of("tea", "tea"));
    List<Collection<String>> copies =
        received(
            List.of(
                Collections.unmodifiableList(list),
                list.subList(0, 1),
                Collections.unmodifiableSet(set),
                Collections.unmodifiableMap(map).keySet(),
                map.keySet(),
                map.values()));
    Map<String, String> mapCopy = received(Collections.unmodifiableMap(map));
    list.clear();
    set.clear();
    map.clear();
    copies.forEach(it -> assertEquals(List.of("tea"), List.copyOf(it)));
    assertEquals(Map.of("tea", "tea"), mapCopy);
  }

  @Test
  @Tag("DU-65")
  void beanIsCopiedOnceATypeDeclaresIt() {
    var order = new Order();
    order.positions.add(new Position());
    order.positions.getFirst().order = order;
    assertSame(order, received(order));

    declareBeans();
    Order copy = received(order);
    assertNotSame(order, copy);
    assertSame(copy, copy.positions.getFirst().order);

    var page = new Page<Position>();
    page.content = new Position();
    assertNotSame(page, received(new Declared(null, null, page, null)).page);
  }

  @Test
  @Tag("DU-65")
  void declaredBeanPassesIfItsCopyWouldDiffer() {
    declareBeans();
    var listening = new Order();
    listening.listener = () -> {};
    var filled = new Order();
    filled.totals = new ConcurrentHashMap<>();
    Stream.of(listening, filled, new Token()).forEach(part -> assertSame(part, received(part)));
  }

  @Test
  @Tag("DU-65")
  @SuppressWarnings("StreamToIterable") // the copy must not consume it
  void copyRunsNoCodeOfOtherClasses() {
    declareBeans();
    Lazy lazy = received(new Lazy(Stream.of("a")::iterator, new Cursor()));
    assertEquals("a", lazy.rows.iterator().next());
    assertEquals(0, lazy.cursor.getNext());
  }
}
