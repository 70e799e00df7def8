package dev.talma.cli;

import java.util.List;
import java.util.function.IntFunction;
import picocli.CommandLine.Option;

/// The length of a list.
final class ListLimitOption {
  private static final int MOST = 1_000_000;

  @Option(names = "--limit", paramLabel = "N", description = "Maximum rows; 100 by default.")
  private int limit = 100;

  /// {@return the first rows} Remarks if there are more.
  ///
  /// @param rows reads at most the given number of rows
  /// @param more the option that leads to further rows
  <T> List<T> read(IntFunction<List<T>> rows, ResultPrinter output, String more) {
    if (limit < 1 || limit > MOST) {
      throw CommandFailure.wrongUse("--limit is from 1 to " + MOST + ", and not " + limit);
    }
    List<T> found = rows.apply(limit + 1);
    if (found.size() <= limit) {
      return found;
    }
    output.remark("There are more rows than " + limit + ". Use " + more + " for the others.");
    return found.subList(0, limit);
  }
}
