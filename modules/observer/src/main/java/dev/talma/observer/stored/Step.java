package dev.talma.observer.stored;

import dev.talma.durable.JournalEntry;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// An entry of a workflow's journal, or a call without a result.
///
/// @param number its place, from 1; 0 for an open call whose place is not known
/// @param outcome `ok`, `failed`, `timeout`, `cancelled` or `skipped`; without a result, `open`,
///   `failing`, `stuck` or `unknown`
/// @param value the result as JSON, or the exception; may be an empty text
/// @param begin empty if `95c412dd` has stored it
/// @param millis the time until the result; empty if there is none
public record Step(
    long number,
    String kind,
    String name,
    String outcome,
    String value,
    Optional<Instant> begin,
    Optional<Long> millis,
    int attempts,
    Optional<String> trace) {
  private static final Pattern TIMES =
      Pattern.compile("\\x1f(-?\\d{1,18}) (\\d{1,18}) (\\d{1,9})(?:\\x1e[^\\x1f]*)?\\z");
  private static final Set<String> NOTES =
      Set.of(
          "!pivot",
          "!closed",
          "!overdue",
          "!returned",
          "!late",
          "!dropped",
          "!child-pivot",
          "!child-undos",
          "!child-doubt",
          "!child-running");

  /// The tag of an entry has the kind, the type of the value or a mark, the name, the times, and
  /// perhaps the next step.
  public static Step of(JournalEntry entry) {
    var times = TIMES.matcher(entry.tag()).results().findFirst();
    String[] tag = TIMES.matcher(entry.tag()).replaceFirst("").split(" ", 3);
    String type = tag.length == 3 ? tag[1].replace("!refused", "!failed") : "";
    boolean isNote = NOTES.contains(type);
    boolean isMark = type.startsWith("!");
    boolean isOk = !isMark || isNote || (tag[0].equals("SLEEP") && type.equals("!timeout"));
    Map<String, String> failure = type.equals("!failed") ? JsonValues.of(entry.json()) : Map.of();
    return new Step(
        entry.number(),
        isNote ? type.substring(1) : words(tag[0]),
        tag[tag.length - 1],
        isOk ? "ok" : type.substring(1),
        isMark || type.equals("-") ? exception(failure, "") : entry.json(),
        times.map(it -> Instant.ofEpochMilli(Long.parseLong(it.group(1)))),
        times.map(it -> Long.valueOf(it.group(2))),
        times.filter(_ -> !isNote).map(it -> Integer.valueOf(it.group(3))).orElse(0),
        Optional.ofNullable(failure.get("/trace")));
  }

  static String words(String kind) {
    return kind.toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  static String exception(Map<String, String> values, String path) {
    String exception = values.get(path + "/exception");
    return exception == null ? "" : exception + ": " + values.getOrDefault(path + "/message", "");
  }

  /// {@return this start of a parallel step, with what has become of the step}
  Step with(Step end) {
    return new Step(
        number,
        kind,
        name,
        end.outcome,
        end.value,
        end.begin.or(() -> begin),
        end.millis,
        end.attempts,
        end.trace);
  }

  Step withoutResult(String word) {
    return new Step(number, kind, name, word, "", begin, Optional.empty(), 0, trace);
  }

  Step cut(int longest) {
    return new Step(
        number, kind, name, outcome, Timeline.cut(value, longest), begin, millis, attempts, trace);
  }
}
