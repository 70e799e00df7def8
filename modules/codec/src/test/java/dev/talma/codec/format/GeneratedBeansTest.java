package dev.talma.codec.format;

import static dev.talma.codec.format.GeneratedBean.dump;
import static dev.talma.codec.format.ReleasedBeans.NONE;
import static dev.talma.codec.format.ReleasedBeans.forEachCase;
import static dev.talma.codec.format.ReleasedBeans.once;
import static dev.talma.codec.format.ReleasedBeans.useJackson;
import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.assertSays;
import static dev.talma.codec.format.Versions.plain;
import static dev.talma.codec.format.Versions.refusal;
import static dev.talma.codec.format.Versions.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Request;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.GeneratedBean.Change;
import dev.talma.codec.format.ReleasedBeans.Case;
import dev.talma.codec.format.ReleasedBeans.Verdict;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.durable.UnreadableStateException;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks four laws for beans that Lombok has generated, with both versions of Jackson:
///
/// 1. A value comes back the same, or its write is rejected. The original stays unchanged.
/// 2. What was the same on release 14 stays so, with an equal text and hash.
/// 3. Each release reads the text of the other.
/// 4. With the advice of its error, a value comes back the same, and older data still open.
///
/// A result, such as a reply, is never rejected where release 14 has accepted it. So it may lose what it
/// has lost there.
class GeneratedBeansTest {
  private static final List<Integer> VERSIONS = List.of(2, 3);
  private static final Change INITIAL = new Change("", null);
  private static final GeneratedBean PUBLIC = GeneratedBean.creators().getFirst();

  private static final Pattern ADVICE =
      Pattern.compile("(?:[Ww]rite|as with) (@.*?)(?: before (the field|Order|each)|, or a )");

  /// A field that gets another type.
  ///
  /// @param read the value that the new class has to read; empty if the data are unreadable
  private record Retyped(String before, String after, String read) {
    GeneratedBean older() {
      return PUBLIC.withFields("From" + RETYPED.indexOf(this), before);
    }

    GeneratedBean newer() {
      return PUBLIC.withFields("To" + RETYPED.indexOf(this), after + " value");
    }
  }

  private static final List<Retyped> RETYPED =
      List.of(
          new Retyped("int value = 1", "Status", ""),
          new Retyped("List<Integer> value = List.of(1)", "List<Status>", ""),
          new Retyped("int value = 2", "boolean", ""),
          new Retyped("double value = 1.5", "long", ""),
          new Retyped("long value = 9007199254740993L", "double", ""),
          new Retyped("String value = \"089\"", "int", ""),
          new Retyped("List<String> value = List.of(\"x\", \"x\")", "Set<String>", ""),
          new Retyped("List<String> value = List.of(\"x\", \"y\")", "Set<String>", "[x, y]"),
          new Retyped("int value = 17", "String", "17"),
          new Retyped("int value = 17", "Long", "17"),
          new Retyped("long value = 17", "BigDecimal", "17"),
          new Retyped("String value = \"PAID\"", "Status", "PAID"));

  @TempDir static Path folder;
  private static URLClassLoader loader;
  private static Map<String, Case> released;

  private final List<String> faults = new ArrayList<>();

  @BeforeAll
  static void compile() throws IOException {
    List<GeneratedBean> all = new ArrayList<>(GeneratedBean.all());
    GeneratedBean.creators().forEach(it -> all.add(older(it)));
    RETYPED.forEach(it -> all.addAll(List.of(it.older(), it.newer())));
    loader = GeneratedBean.compile(all, folder);
    released = ReleasedBeans.read();
  }

  private static GeneratedBean older(GeneratedBean bean) {
    return bean.withFields("Older", bean.fields().get(1));
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private static Class<?> order(GeneratedBean bean) {
    return bean.load(loader, "Order");
  }

  private void expect(boolean holds, String id, String fault) {
    if (!holds) {
      faults.add(id + ": " + fault + "\n");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("gate")
  @Tag("CC-13")
  void valueComesBackOnEachPathOrIsRejected(int version) {
    useJackson(version);
    for (GeneratedBean bean : GeneratedBean.all()) {
      Class<?> type = order(bean);
      Map<String, UnaryOperator<Object>> paths = paths(type, bean.load(loader, "Get"));
      forEachCase(
          version,
          bean,
          (id, change) -> {
            Verdict former = released.get(id).verdict();
            paths.forEach((name, path) -> {
              Object value = change.newBean(type);
              Map<String, String> before = dump(value);
              Verdict verdict = verdict(path, value);
              boolean mayLose = name.startsWith("result") && former == Verdict.WRONG;
              expect(verdict != Verdict.WRONG || mayLose, id, name + " is wrong");
              expect(dump(value).equals(before), id, name + " has changed the original");
              expect(
                  verdict != Verdict.REJECTED || (former != Verdict.SAME && !mayLose),
                  id,
                  name + " is newly rejected");
            });
          });
    }
    assertEquals(List.of(), faults);
  }

  private static Verdict verdict(UnaryOperator<Object> path, Object value) {
    Map<String, String> before = dump(value);
    try {
      return dump(path.apply(value)).equals(before) ? Verdict.SAME : Verdict.WRONG;
    } catch (IllegalArgumentException | UnwritableException _) { // no read throws one of these
      return Verdict.REJECTED;
    }
  }

  /// {@return the ways of a value} They skip the checks at the start, which only reject earlier.
  private static Map<String, UnaryOperator<Object>> paths(Class<?> type, Class<?> get) {
    Supplier<JsonTranslator> states = once(() -> withOwnSchema(type, get));
    Supplier<JsonTranslator> messages = once(() -> withOwnSchema(String.class, type));
    Supplier<PeerCodec> peer =
        once(() -> {
          var schema = SerializableTypeRegistry.of(List.of(type, get));
          return schema.peer(schema.table(), "node-2");
        });
    Request<?, ?> request = (Request<?, ?>) INITIAL.newBean(get);
    Map<String, UnaryOperator<Object>> all = new LinkedHashMap<>();
    all.put(
        "state or row",
        it -> {
          Object copy = states.get().snapshot(it, false).orElseThrow().copy();
          return states.get().loadState(states.get().writeState(copy)).state();
        });
    all.put(
        "event or input",
        it -> states.get().values().readRepeatably(states.get().values().write(it)));
    all.put("reminder", it -> messages.get().readMessage(messages.get().writeMessage(it)));
    all.put(
        "message to a node",
        it -> {
          var out = new ByteOutput(10_000);
          peer.get().write(it, out, new NamedRefs());
          return peer.get().read(ByteInput.of(out.toBytes()), new NamedRefs());
        });
    all.put(
        "result of a step",
        it -> states.get().values().readRepeatably(states.get().values().forResults().write(it)));
    all.put(
        "result of askOnce",
        it -> states.get().readReply(request, states.get().writeReply(request, it)));
    all.put(
        "result from a node",
        it -> {
          var out = new ByteOutput(10_000);
          peer.get().writeReply(get, it, out, new NamedRefs());
          return peer.get().readReply(get, ByteInput.of(out.toBytes()), new NamedRefs());
        });
    return all;
  }

  private static JsonTranslator withOwnSchema(Class<?> state, Class<?> messages) {
    JsonTranslator translator = new NamedActors().translator(state, messages);
    return translator.withHistory(List.of(translator.schema()));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("gate")
  @Tag("CC-13")
  void release14HasTheSameTextAndHashOrReadsTheNewText(int version) {
    useJackson(version);
    for (GeneratedBean bean : GeneratedBean.all()) {
      Class<?> type = order(bean);
      Supplier<JsonTranslator> states = once(() -> stored(type, type));
      forEachCase(
          version,
          bean,
          (id, change) -> {
            Case former = released.get(id);
            Object value = change.newBean(type);
            String text = failure(states, value).isEmpty() ? states.get().writeState(value) : NONE;
            if (former.verdict() == Verdict.SAME) {
              expect(text.equals(former.text()) || bean.name().endsWith("Emptying"), id, text);
              Object read = states.get().readState(former.text());
              expect(dump(read).equals(dump(value)), id, "reads " + dump(read));
            }
            if (former.verdict() == Verdict.SAME && text.equals(former.text())) {
              expect(ReleasedBeans.hash(states.get(), value).equals(former.hash()), id, "hash");
            } else if (!bean.name().equals("ByBuilderStored")) { // release 14 ignores @Stored there
              expect(text.equals(NONE) || text.equals(former.alsoReads()), id, "not read: " + text);
            }
          });
    }
    assertEquals(List.of(), faults);
  }

  /// {@return why a value cannot be written; empty if it can}
  private static String failure(Supplier<JsonTranslator> states, Object value) {
    try {
      var _ = states.get().writeState(value);
      return "";
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /// A rejected case of the first shape, which has become the second one by following advice.
  private record Repair(
      int version, String id, Change change, GeneratedBean first, GeneratedBean bean) {}

  @Test
  @Tag("long")
  @Tag("CC-13")
  void adviceOfEachErrorRepairsTheBeanAndKeepsOlderData() throws IOException {
    List<Repair> open = new ArrayList<>();
    for (int version : VERSIONS) {
      for (GeneratedBean bean : GeneratedBean.all()) {
        if (!bean.name().contains("Time")) { // that advice changes the value
          forEachCase(version, bean, (id, it) -> open.add(new Repair(version, id, it, bean, bean)));
        }
      }
    }
    List<Repair> left = follow(open, loader);
    assertTrue(left.size() > 100, "rejected cases");
    for (int round = 0; round < 3 && !left.isEmpty(); round++) {
      var beans = left.stream().map(Repair::bean).distinct().toList();
      try (URLClassLoader repaired = GeneratedBean.compile(beans, folder)) {
        left = follow(left, repaired);
      }
    }
    left.forEach(it -> expect(false, it.id, "still rejected as " + it.bean.name()));
    assertEquals(List.of(), faults);
  }

  /// {@return the cases that are still rejected, each with its next advice applied}
  private List<Repair> follow(List<Repair> cases, ClassLoader classes) {
    List<Repair> next = new ArrayList<>();
    for (int version : VERSIONS) {
      useJackson(version);
      Map<GeneratedBean, Supplier<JsonTranslator>> translators = new HashMap<>();
      for (Repair each : cases.stream().filter(it -> it.version == version).toList()) {
        Class<?> type = each.bean.load(classes, "Order");
        var states = translators.computeIfAbsent(each.bean, _ -> once(() -> repaired(each, type)));
        Object value = each.change.newBean(type);
        String error = failure(states, value);
        if (error.isEmpty()) {
          Object read = states.get().readState(states.get().writeState(value));
          expect(dump(read).equals(dump(value)), each.id, "is wrong as " + each.bean.name());
        } else {
          expect(error.split(" ", -1).length < 60, each.id, "too long: " + error);
          expect(error.endsWith("classes.md#jackson"), each.id, "no link: " + error);
          next.add(new Repair(version, each.id, each.change, each.first, advised(each, error)));
        }
      }
    }
    return next;
  }

  /// Also checks that the class opens all that release 14 has stored correctly for the first shape.
  private JsonTranslator repaired(Repair repair, Class<?> type) {
    JsonTranslator translator = plain(type);
    Map<String, Change> kept = new HashMap<>();
    forEachCase(repair.version, repair.first, kept::put);
    kept.keySet().removeIf(id -> released.get(id).verdict() != Verdict.SAME);
    if (kept.isEmpty() || repair.bean.equals(repair.first)) {
      return translator;
    }
    JsonTranslator states = stored(order(repair.first), type);
    expect(states.refusal().isEmpty(), repair.id, states.refusal().toString());
    kept.forEach((id, change) -> {
      Map<String, String> read = dump(states.readState(released.get(id).text()));
      expect(read.equals(dump(change.newBean(type))), id, repair.bean.name() + " reads " + read);
    });
    return states;
  }

  /// All fields have the same annotations, so an advice for one of them goes to each.
  private GeneratedBean advised(Repair repair, String error) {
    GeneratedBean bean = repair.bean;
    Matcher advice = ADVICE.matcher(error);
    if (!advice.find() || (bean.onClass() + bean.onFields()).contains(advice.group(1))) {
      expect(false, repair.id, bean.name() + " gets no new advice: " + error);
      return bean;
    }
    String line = advice.group(1);
    String suffix = line.replaceAll("\\W", "");
    if (error.contains("out of @JsonIgnoreProperties")) {
      String onClass = bean.onClass().replaceFirst("@JsonIgnoreProperties\\(.*?\\)", "");
      bean = new GeneratedBean(bean.name(), onClass, bean.onFields(), bean.fields(), "");
    }
    boolean isForClass = advice.group(2) == null || advice.group(2).equals("Order");
    return isForClass ? bean.with(suffix, line, "") : bean.with(suffix, "", line);
  }

  @Test
  @Tag("gate")
  @Tag("CC-13")
  void adviceForATimeKeepsItsPattern() {
    useJackson(3);
    GeneratedBean bean =
        GeneratedBean.all().stream()
            .filter(it -> it.name().endsWith("Minutes"))
            .findAny()
            .orElseThrow();
    Supplier<JsonTranslator> states = () -> plain(order(bean));
    assertSays(
        "Truncate the time to its @JsonFormat. Keep the pattern",
        failure(states, bean.changes().get("second").newBean(order(bean))));
    assertEquals("", failure(states, INITIAL.newBean(order(bean))));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("gate")
  @Tag("CC-13")
  void newPropertyHasItsInitialValueInAStoreAJournalAndAMessage(int version) {
    useJackson(version);
    for (GeneratedBean bean : GeneratedBean.creators()) {
      Class<?> older = order(older(bean));
      Class<?> newer = order(bean);
      var change = new Change("note", "b");
      if (released.get(version + " " + bean.name() + " note").verdict() == Verdict.SAME) {
        String text = plain(older).writeState(change.newBean(older));
        JsonTranslator states = stored(older, newer);
        for (Object each :
            List.of(
                states.loadState(text).state(),
                states.values().readRepeatably(text),
                Versions.sent(change.newBean(older), newer))) {
          assertEquals(dump(change.newBean(newer)), dump(each), bean.name());
        }
      }
    }
  }

  @Test
  @Tag("gate")
  @Tag("CC-13")
  void journalThatRelease14HasReplayedKeepsWhatItSaw() {
    useJackson(3);
    GeneratedBean bean = GeneratedBean.creators().get(3);
    List<String> schemas = new ArrayList<>();
    for (Class<?> each : List.of(order(older(bean)), order(bean))) {
      schemas.add(plain(each).schema().replaceAll(",\\s*\"Order types [^\"]*\" : true", ""));
    }
    schemas.add(plain(order(bean)).schema());
    JsonTranslator states = plain(order(bean)).withHistory(schemas);
    assertEquals("0", dump(states.values().readRepeatably("{\"note\":\"b\"}")).get("count"));
    assertEquals("7", dump(states.loadState("{\"note\":\"b\"}").state()).get("count"));
  }

  @Test
  @Tag("gate")
  @Tag("CC-13")
  void newPropertyWhoseNullLooksLikeOlderDataStopsTheType() {
    useJackson(3);
    GeneratedBean bean = GeneratedBean.creators().get(3);
    assertSays(
        "@JsonInclude(ALWAYS)", refusal(order(older(bean)), order(bean.with("NonNull", "", ""))));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("gate")
  @Tag("CC-13")
  void valueOfAnotherTypeComesBackOrIsUnreadable(int version) {
    useJackson(version);
    for (Retyped each : RETYPED) {
      Class<?> older = order(each.older());
      String text = plain(older).writeState(INITIAL.newBean(older));
      JsonTranslator states = stored(older, order(each.newer()));
      if (each.read.isEmpty()) {
        assertFails(UnreadableStateException.class, "another type", () -> states.loadState(text));
      } else {
        assertEquals(Map.of("value", each.read), dump(states.loadState(text).state()));
      }
    }
  }
}
