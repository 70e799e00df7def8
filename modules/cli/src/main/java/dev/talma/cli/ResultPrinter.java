package dev.talma.cli;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.talma.spi.PlainText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Prints the result of a command, for people or as JSON. All texts pass through [PlainText].
final class ResultPrinter {
  /// The last column of a table has errors and states. `show` prints them as a whole.
  private static final int WIDEST_LAST_CELL = 100;

  /// This field of a row is printed below its table.
  static final String TRACE = "trace";

  @Option(names = "--json", description = "Prints JSON instead of text.")
  private boolean isJson;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  private CommandLine commandLine() {
    return requireNonNull(command).commandLine();
  }

  private void print(String line) {
    commandLine().getOut().println(line);
    commandLine().getOut().flush();
  }

  /// Prints a remark that is no part of the result.
  void remark(String text) {
    commandLine().getErr().println(PlainText.of(text));
    commandLine().getErr().flush();
  }

  /// Prints a result whose text has its own form.
  void result(Object json, List<String> lines) {
    if (isJson) {
      print(JsonOutput.of(json));
    } else {
      lines.stream().map(PlainText::of).forEach(this::print);
    }
  }

  /// Prints a list. The JSON has all fields, and the table only some.
  ///
  /// @param none the text for an empty list
  void table(List<ResultFields> rows, String none, String... columns) {
    result(rows, rows.isEmpty() ? List.of(none) : lines(rows, List.of(columns)));
  }

  /// Prints one thing, with one line for each field. A list of further fields becomes a table.
  void details(ResultFields fields) {
    List<String> lines = new ArrayList<>();
    fields.values().forEach((name, value) -> lines.addAll(lines(name, value)));
    result(fields, lines);
  }

  private static List<String> lines(String name, Object value) {
    if (value instanceof Optional<?> maybe
        && maybe.orElse(null) instanceof ResultFields.Lines(String all)) {
      return Stream.concat(
              Stream.of("", name + ":"), all.lines().map(it -> "  " + it.replace("\t", "  ")))
          .toList();
    }
    if (value instanceof ResultFields.Blocks(List<ResultFields> blocks)) {
      List<String> lines = new ArrayList<>();
      for (ResultFields block : blocks) {
        lines.addAll(lines.isEmpty() ? List.of("", name + ":") : List.of(""));
        block.values().entrySet().stream()
            .flatMap(it -> lines(it.getKey(), it.getValue()).stream())
            .filter(it -> !it.isEmpty())
            .forEach(it -> lines.add("  " + it));
      }
      return lines;
    }
    if (value instanceof List<?> list
        && !list.isEmpty()
        && list.getFirst() instanceof ResultFields top) {
      List<ResultFields> rows = list.stream().map(ResultFields.class::cast).toList();
      List<String> columns =
          top.values().keySet().stream().filter(it -> !it.equals(TRACE)).toList();
      List<String> table = new ArrayList<>(lines(rows, columns));
      for (ResultFields row : rows) {
        table.addAll(
            lines(TRACE + " of " + row.values().get("name"), row.values().getOrDefault(TRACE, "")));
      }
      return Stream.concat(Stream.of("", name + ":"), table.stream().map("  "::concat)).toList();
    }
    String text = text(value);
    return text.isEmpty() ? List.of() : List.of("%-12s %s".formatted(name + ":", text));
  }

  private static List<String> lines(List<ResultFields> rows, List<String> columns) {
    List<List<String>> cells = new ArrayList<>();
    cells.add(columns.stream().map(column -> column.toUpperCase(Locale.ROOT)).toList());
    for (ResultFields row : rows) {
      cells.add(columns.stream().map(it -> text(requireNonNull(row.values().get(it)))).toList());
    }
    List<String> lines = new ArrayList<>();
    int[] widths = new int[columns.size()];
    for (List<String> row : cells) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : cells) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length - 1; i++) {
        line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
      }
      String last = row.getLast();
      line.append(
          last.length() > WIDEST_LAST_CELL ? last.substring(0, WIDEST_LAST_CELL) + "..." : last);
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  private static String text(Object value) {
    return switch (value) {
      case Optional<?> maybe -> maybe.map(ResultPrinter::text).orElse("");
      case List<?> list -> list.stream().map(ResultPrinter::text).collect(joining(","));
      case ResultFields.Json json -> PlainText.of(json.text());
      case ResultFields.Shown shown -> PlainText.of(shown.text());
      case Instant time -> time.truncatedTo(ChronoUnit.SECONDS).toString();
      case Double share -> Math.round(share * 100) + " %";
      default -> PlainText.of(value.toString());
    };
  }
}
