package dev.talma.store;

import dev.talma.spi.PlainText;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// The result of a [Rehearsal]. [#toString()] is the report for people, and [#json()] for programs.
/// Both can contain names and parts of stored values.
public final class RehearsalReport {
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private final Map<String, Long> checked;
  private final List<Finding> findings;
  private final double sample;

  /// The stored values of one kind and type that have one cause of failure. A rejected change of a
  /// class is one finding for all kinds of values that it breaks.
  ///
  /// @param isBreak false for a warning, which does not change the exit code
  /// @param type the name of the actor type or workflow type
  /// @param kind a key of [RehearsalReport#checked()]
  /// @param count the number of values; in a sample, only of those that were read
  /// @param examples up to five names of actors or workflows
  /// @param cause the failure of the first example
  /// @param remedy what to do
  public record Finding(
      boolean isBreak,
      String type,
      String kind,
      long count,
      List<String> examples,
      String cause,
      String remedy) {}

  RehearsalReport(Map<String, Long> checked, List<Finding> findings, double sample) {
    this.checked = Collections.unmodifiableMap(new LinkedHashMap<>(checked));
    this.findings = findings;
    this.sample = sample;
  }

  /// {@return how much was checked, by kind} The kinds are `types`, `states`, `open workflows`,
  /// `reminders`, `messages`, `parked items`, `replies`, `events` and `rows`. A kind without rows is
  /// missing.
  public Map<String, Long> checked() {
    return checked;
  }

  /// {@return the breaks and then the warnings, each with the greatest count first}
  public List<Finding> findings() {
    return findings;
  }

  /// {@return 1 if there is a break, and otherwise 0}
  public int exitCode() {
    return findings.stream().anyMatch(Finding::isBreak) ? 1 : 0;
  }

  /// {@return one JSON object with `exitCode`, `sample`, `checked` and `findings`} A finding has
  /// the components of [Finding] as its fields.
  public String json() {
    var text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      out.writeStartObject()
          .writeNumberProperty("exitCode", exitCode())
          .writeNumberProperty("sample", sample)
          .writeObjectPropertyStart("checked");
      checked.forEach(out::writeNumberProperty);
      out.writeEndObject().writeArrayPropertyStart("findings");
      findings.forEach(it -> write(it, out));
      out.writeEndArray().writeEndObject();
    }
    return text.toString();
  }

  private static void write(Finding it, JsonGenerator out) {
    out.writeStartObject()
        .writeBooleanProperty("isBreak", it.isBreak)
        .writeStringProperty("type", it.type)
        .writeStringProperty("kind", it.kind)
        .writeNumberProperty("count", it.count)
        .writeArrayPropertyStart("examples");
    it.examples.forEach(out::writeString);
    out.writeEndArray()
        .writeStringProperty("cause", it.cause)
        .writeStringProperty("remedy", it.remedy)
        .writeEndObject();
  }

  private static <T> String joined(Collection<T> all, Function<T, String> text) {
    return all.stream().map(text).collect(Collectors.joining(", "));
  }

  /// {@return the counts in one line}
  public String summary() {
    long breaks = findings.stream().filter(Finding::isBreak).count();
    return "Breaks: %s, warnings: %s. Checked %s"
        .formatted(
            breaks,
            findings.size() - breaks,
            joined(checked.entrySet(), it -> it.getKey() + ": " + it.getValue()));
  }

  @Override
  public String toString() {
    List<String> lines = new ArrayList<>();
    for (Finding it : findings) {
      lines.add(
          "%s in \"%s\", %s: %s"
              .formatted(
                  it.isBreak ? "BREAK" : "WARNING", PlainText.of(it.type), it.kind, it.count));
      lines.add("  Cause:    " + PlainText.of(it.cause));
      if (!it.examples.isEmpty()) {
        lines.add("  Examples: " + joined(it.examples, PlainText::of));
      }
      lines.add("  Remedy:   " + it.remedy + "\n");
    }
    lines.add(summary());
    if (sample < 1) {
      lines.add("This is a sample of " + sample + ". The other rows may have further breaks.");
    }
    lines.add(
        "Not checked: handlers, steps, code after a workflow's present place, and effects outside of steps.");
    return String.join("\n", lines);
  }
}
