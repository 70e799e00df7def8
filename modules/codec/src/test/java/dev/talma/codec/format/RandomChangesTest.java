package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.refusal;
import static dev.talma.codec.format.Versions.sent;
import static dev.talma.codec.format.Versions.stored;
import static dev.talma.codec.format.Versions.upgraded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.codec.JsonTranslator;
import dev.talma.codec.KnownAs;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.durable.Translator.LoadedState;
import dev.talma.durable.UnreadableStateException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compiles random records in two versions. Each old value must be read right or refused, in the
/// store and on the wire, and a rollback must keep the newer fields. The classes have no debug
/// information, so the codec gets no help from the names of parameters.
@Tag("long")
class RandomChangesTest {
  private static final long SEED = Long.getLong("talma.seed", 1);
  private static final int CASES = 150 * Integer.getInteger("talma.rounds", 1);
  private static final List<Integer> BASES = List.of(100, 200, 300, 400);

  private record Change(RandomRecord older, RandomRecord newer) {
    @Override
    public String toString() {
      return "seed " + SEED + ": " + older.source("Item") + " became " + newer.source("Item");
    }
  }

  private int read;
  private int refused;

  @Test
  @Tag("CC-3")
  @Tag("CC-5")
  void oldValuesAreReadRightOrRefused(@TempDir Path folder) throws Exception {
    Random random = new Random(SEED);
    List<Change> changes = new ArrayList<>();
    StringBuilder source = new StringBuilder("import java.util.*; import dev.talma.codec.*;\n");
    for (int i = 0; i < CASES; i++) {
      RandomRecord older = new RandomRecord(random);
      changes.add(new Change(older, new RandomRecord(older)));
      source.append(version("Old" + i, older)).append(version("New" + i, changes.getLast().newer));
    }
    try (URLClassLoader loader = compile(source.toString(), folder)) {
      for (int i = 0; i < CASES; i++) {
        check(changes.get(i), state(loader, "Old" + i), state(loader, "New" + i));
      }
    }
    assertTrue(
        read > CASES && refused > CASES / 10,
        "seed " + SEED + ": " + read + " read, " + refused + " refused");
  }

  private void check(Change change, Object older, Object newer)
      throws ReflectiveOperationException {
    if (refusal(older.getClass(), newer.getClass()).isEmpty()) {
      assertRight(change, upgraded(older, newer.getClass()));
      checkRollback(change, older.getClass(), newer);
    } else {
      assertRefusable(change);
    }
    try {
      assertRight(change, sent(older, newer.getClass()));
    } catch (UnwritableException refusal) {
      assertRefusable(change);
    }
  }

  private void assertRefusable(Change change) {
    assertFalse(change.newer.isHarmless, () -> "a harmless change was refused, " + change);
    refused++;
  }

  private void assertRight(Change change, Object state) throws ReflectiveOperationException {
    List<Object> items = new ArrayList<>(List.of(get(state, "item")));
    items.addAll((List<?>) get(state, "list"));
    items.addAll(((Map<?, ?>) get(state, "map")).values());
    assertEquals(BASES.size(), items.size(), change::toString);
    for (int i = 0; i < items.size(); i++) {
      for (RandomRecord.Field field : change.newer.fields) {
        String digits = get(items.get(i), field.name()).toString().replaceAll("\\D", "");
        Set<String> right =
            change.newer.isNew(field)
                ? Set.of("", "0", RandomRecord.DEFAULT)
                : Set.of(String.valueOf(BASES.get(i) + field.id()));
        assertTrue(right.contains(digits), () -> field.name() + " is " + digits + ", " + change);
      }
    }
    read++;
  }

  /// The older classes load a newer state and write it again. The newer classes then get it back.
  private static void checkRollback(Change change, Class<?> older, Object newer) {
    assertEquals("", refusal(older, newer.getClass(), older), change::toString);
    JsonTranslator now = stored(older, newer.getClass());
    LoadedState loaded;
    try {
      loaded = stored(older, newer.getClass(), older).loadState(now.writeState(newer));
    } catch (UnreadableStateException e) {
      // The newer classes have removed a String, or a field that an unclear constructor lacks.
      assertTrue(
          String.valueOf(e.getMessage()).matches(".*(needs the field|@FromFields).*"),
          e::getMessage);
      return;
    }
    assertEquals(
        newer, now.readState(loaded.writer().write(loaded.state()).text()), change::toString);
  }

  /// {@return a version of a program, whose state has the record in a field, a list and a map}
  private static String version(String name, RandomRecord record) {
    List<String> values = BASES.stream().map(base -> record.value("Item", base)).toList();
    return """
    class %s implements java.util.function.Supplier<Object> {
      %s
      record State(Item item, List<Item> list, Map<String, Item> map) {}
      public Object get() { return new State(%s, List.of(%s, %s), Map.of("k", %s)); }
    }
    """
        .formatted(
            name,
            record.source("Item"),
            values.get(0),
            values.get(1),
            values.get(2),
            values.get(3));
  }

  private static URLClassLoader compile(String source, Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("Versions.java"), source);
    Path codec = Path.of(KnownAs.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(
        0,
        javac.run(
            System.out,
            System.err,
            "-g:none",
            "-proc:none",
            "-cp",
            codec.toString(),
            file.toString()));
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, KnownAs.class.getClassLoader());
  }

  private static Object state(ClassLoader loader, String version)
      throws ReflectiveOperationException {
    var constructor = loader.loadClass(version).getDeclaredConstructor();
    constructor.setAccessible(true);
    return ((Supplier<?>) constructor.newInstance()).get();
  }

  private static Object get(Object record, String component) throws ReflectiveOperationException {
    var accessor = record.getClass().getDeclaredMethod(component);
    accessor.setAccessible(true);
    return accessor.invoke(record);
  }
}
