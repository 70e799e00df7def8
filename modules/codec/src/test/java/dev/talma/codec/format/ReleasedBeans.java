package dev.talma.codec.format;

import static dev.talma.codec.format.GeneratedBean.dump;

import dev.talma.codec.Converters;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.GeneratedBean.Change;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// What release 14 does with each value of the [generated beans][GeneratedBean]. To write the resource
/// again, run this class twice with the same file: first with the current classes of Talma, and then
/// with the jars of release 14. The second run reads the texts of the first.
final class ReleasedBeans {
  private static final String RESOURCE = "beans-of-release-14.tsv";

  /// The text of a rejected value.
  static final String NONE = "-";

  private ReleasedBeans() {}

  enum Verdict {
    SAME,
    REJECTED,
    WRONG
  }

  /// @param alsoReads another text, of the current release, from which release 14 has read the value
  record Case(Verdict verdict, String text, String hash, String alsoReads) {}

  /// {@return the cases by their ids, such as "3 SettersNonNull no-note"}
  static Map<String, Case> read() throws IOException {
    try (InputStream in = ReleasedBeans.class.getResourceAsStream(RESOURCE)) {
      return parse(new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static Map<String, Case> parse(String file) {
    Map<String, Case> all = new HashMap<>();
    file.lines()
        .map(it -> it.split("\t", -1))
        .forEach(it -> all.put(it[0], new Case(Verdict.valueOf(it[1]), it[2], it[3], it[4])));
    return all;
  }

  static void useJackson(int version) {
    if (version == 3) {
      Converters.useJackson();
    } else {
      Converters.useJackson(new com.fasterxml.jackson.databind.ObjectMapper());
    }
  }

  static void forEachCase(int version, GeneratedBean bean, BiConsumer<String, Change> action) {
    bean.changes()
        .forEach((name, it) -> action.accept(version + " " + bean.name() + " " + name, it));
  }

  static String hash(JsonTranslator translator, Object value) {
    return translator
        .hashValue(value)
        .map(it -> Long.toHexString(it.classes() ^ it.values()))
        .orElse(NONE);
  }

  /// {@return a supplier that makes its value once, and throws each time if that has failed}
  static <T> Supplier<T> once(Supplier<T> factory) {
    try {
      T value = factory.get();
      return () -> value;
    } catch (IllegalArgumentException e) {
      return () -> {
        throw e;
      };
    }
  }

  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    Map<String, Case> other = parse(Files.exists(file) ? Files.readString(file) : "");
    List<String> lines = new ArrayList<>();
    List<GeneratedBean> beans = GeneratedBean.all();
    try (URLClassLoader loader = GeneratedBean.compile(beans, Files.createTempDirectory("talma"))) {
      for (int version : List.of(2, 3)) {
        useJackson(version);
        for (GeneratedBean bean : beans) {
          Class<?> type = bean.load(loader, "Order");
          Supplier<JsonTranslator> translator = once(() -> Versions.plain(type));
          forEachCase(
              version,
              bean,
              (id, change) -> {
                String foreign = other.containsKey(id) ? other.get(id).text : NONE;
                Case it = run(translator, () -> change.newBean(type), foreign);
                lines.add(String.join("\t", id, it.verdict.name(), it.text, it.hash, it.alsoReads));
              });
        }
      }
    }
    Files.write(file, lines);
  }

  private static Case run(Supplier<JsonTranslator> states, Supplier<Object> beans, String foreign) {
    Map<String, String> before = dump(beans.get());
    String text;
    try {
      text = states.get().writeState(beans.get());
    } catch (IllegalArgumentException _) {
      text = NONE;
    }
    boolean readsForeign =
        !foreign.equals(text) && !foreign.equals(NONE) && reads(states, foreign, before);
    String alsoReads = readsForeign ? foreign : NONE;
    if (text.equals(NONE)) {
      return new Case(Verdict.REJECTED, NONE, NONE, alsoReads);
    }
    Object original = beans.get();
    var _ = states.get().writeState(original);
    return reads(states, text, before) && dump(original).equals(before)
        ? new Case(Verdict.SAME, text, hash(states.get(), beans.get()), alsoReads)
        : new Case(Verdict.WRONG, text, NONE, alsoReads);
  }

  private static boolean reads(
      Supplier<JsonTranslator> states, String text, Map<String, String> fields) {
    try {
      return dump(states.get().readState(text)).equals(fields);
    } catch (IllegalArgumentException _) {
      return false; // the class is rejected
    }
  }
}
