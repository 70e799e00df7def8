package dev.talma.cli;

import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.inspect.Summary;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "summary",
    description = "Counts the open workflows by type, phase, open call and exception.")
final class SummaryCommand implements Runnable {
  @Parameters(paramLabel = "TYPE", arity = "0..1", description = "By default, all types.")
  private Optional<String> type = Optional.empty();

  @Mixin private StoreOptions database = new StoreOptions();
  @Mixin private ResultPrinter output = new ResultPrinter();

  @Override
  public void run() {
    try (StoreAdmin store = database.open()) {
      WorkflowFilterOptions.requireType(store, type);
      List<Summary.Row> rows = Summary.read(store, type);
      output.table(
          rows.stream().map(row -> WorkflowTables.fields(row, shownException(row, rows))).toList(),
          "No workflow is open.",
          "type",
          "phase",
          "count",
          "at",
          "exception",
          "oldest",
          "newest",
          "message");
      rows.stream()
          .filter(Summary.Row::isPartial)
          .map(it ->
              String.format(
                  Locale.ROOT,
                  "The summary has only the first %,d %s workflows of the type %s, by name. Their counts are lower bounds, and rows may be missing.",
                  Summary.MAX_READ,
                  it.phase(),
                  it.actorType()))
          .distinct()
          .forEach(output::remark);
    }
  }

  /// {@return a name that selects only this row's class when it is passed to `--exception`}
  private static String shownException(Summary.Row row, List<Summary.Row> all) {
    String simple = Summary.simpleName(row.exception());
    boolean isAmbiguous =
        all.stream()
            .map(Summary.Row::exception)
            .anyMatch(it -> !it.equals(row.exception()) && Summary.simpleName(it).equals(simple));
    return isAmbiguous ? row.exception() : simple;
  }
}
