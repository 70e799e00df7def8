package dev.talma.workflow.inspect;

import dev.talma.codec.KnownAs;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.internal.limit.LimitActor;
import dev.talma.workflow.internal.model.LimitRules;
import java.io.StringWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// A limit of workflows, as its store has it.
///
/// @param bounds each bound by its name, as an operator writes it: `10`, `100/1m` or `none`
/// @param declared the bounds in the code
/// @param permits how many permits are taken or offered
/// @param waiting the length of the backlog
@KnownAs("dev.talma.observer.stored.StoredLimit")
public record StoredLimit(
    String name,
    Map<String, String> bounds,
    Map<String, String> declared,
    long permits,
    long waiting) {
  private static final List<String> BOUNDS =
      List.of("running", "runningPerKey", "rate", "ratePerKey");
  private static final String NONE = "none";

  /// {@return all limits of a store}
  public static List<StoredLimit> all(StoreAdmin store) {
    return store.groups(1).stream()
        .filter(it -> it.label().equals(Optional.of(LimitActor.LABEL)))
        .flatMap(it -> read(store, it.type()).stream())
        .toList();
  }

  /// {@return a limit; empty if there is none with this name}
  public static Optional<StoredLimit> read(StoreAdmin store, String name) {
    return store
        .read(new ActorId(name, LimitActor.NAME))
        .flatMap(Loaded::state)
        .flatMap(it -> StoredJson.read(StoredJson.LIMITS, it))
        .map(it ->
            new StoredLimit(
                name,
                boundsOf(it.rules()),
                boundsOf(it.declared()),
                it.holders().size(),
                it.waiting()));
  }

  private static Map<String, String> boundsOf(LimitRules rules) {
    Function<LimitRules.Rate, String> rate =
        it -> it.count() + "/" + it.time().toString().substring(2).toLowerCase(Locale.ROOT);
    List<Optional<?>> values =
        List.of(
            rules.running(),
            rules.runningPerKey(),
            rules.rate().map(rate),
            rules.ratePerKey().map(rate));
    Map<String, String> bounds = new LinkedHashMap<>();
    BOUNDS.forEach(
        it -> bounds.put(it, values.get(bounds.size()).map(Object::toString).orElse(NONE)));
    return bounds;
  }

  /// {@return the change of some bounds} The others stay.
  ///
  /// @throws IllegalArgumentException if a bound is not legal
  public Intervention change(Map<String, String> changed, String by) {
    var rules = new StringWriter();
    try (JsonGenerator out = new JsonFactory().createGenerator(ObjectWriteContext.empty(), rules)) {
      out.writeStartObject();
      for (String bound : BOUNDS) {
        String text = changed.getOrDefault(bound, bounds.getOrDefault(bound, NONE)).strip();
        if (text.equals(NONE)) {
          continue;
        }
        if (bound.startsWith("rate")) {
          writeRate(text, out.writeName(bound));
        } else {
          out.writeNumberProperty(bound, count(text));
        }
      }
      out.writeEndObject();
    }
    return Intervention.changeLimit(name, rules.toString(), by);
  }

  private static int count(String text) {
    if (!text.matches("\\d{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "How many run at once is a number from 0, or none, and not \"" + text + "\"");
    }
    return Integer.parseInt(text);
  }

  private static void writeRate(String text, JsonGenerator out) {
    String[] parts = text.split("/", 2);
    Duration time =
        Optional.of(parts)
            .filter(it -> it.length == 2 && it[0].matches("[1-9]\\d{0,8}"))
            .flatMap(it -> duration(it[1]))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "A rate is like 100/1s, 20/5m or none, and not \"" + text + "\""));
    out.writeStartObject()
        .writeNumberProperty("count", Integer.parseInt(parts[0]))
        .writeStringProperty("time", time.toString())
        .writeEndObject();
  }

  /// {@return a positive time such as `s`, `0.5s`, `1h30m` or `7d`; empty for any other text}
  public static Optional<Duration> duration(String text) {
    String iso = (text.endsWith("d") ? "P" : "PT") + (text.length() == 1 ? "1" : "") + text;
    try {
      return Optional.of(Duration.parse(iso)).filter(Duration::isPositive);
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
