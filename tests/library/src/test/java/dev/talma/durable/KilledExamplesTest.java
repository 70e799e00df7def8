package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the durable examples, kills them at random moments, and restarts them until they end by
/// themselves. `-Dtalma.kills=N` sets the number of kills of each example, and `-Dtalma.seed=N`
/// sets the random moments.
@Tag("long")
class KilledExamplesTest {
  private static final int KILLS = Integer.getInteger("talma.kills", 10);
  private static final long SEED = Long.getLong("talma.seed", new Random().nextLong());

  /// The greatest number of times that the test kills an example. After that, the example may end.
  private static final int MOST_IN_A_ROW = 4;

  private final Random random = new Random(SEED);
  private int kills;

  @TempDir Path folder;

  @Test
  @Tag("DU-13")
  void eachAcceptedJobIsDoneOrDeadAndReportedOnce() throws Exception {
    while (kills < KILLS) {
      List<String> last = runUntilItEnds("job-queue", 16).getLast();
      assertEquals(
          List.of(
              "report: clean-up is DONE",
              "report: fax is DEAD",
              "report: invoice is DONE",
              "report: label is DONE"),
          last.stream().filter(line -> line.startsWith("report: ")).sorted().toList(),
          () -> "seed " + SEED + ": " + last);
    }
  }

  @Test
  @Tag("DU-13")
  void eachTripIsBookedOnceOrNotAtAll() throws Exception {
    while (kills < KILLS) {
      List<String> last = runUntilItEnds("saga", 13).getLast();
      assertEquals(
          List.of("hotel: [Ada]", "flight: [Ada]", "payment: [Ada]"),
          last.subList(last.size() - 3, last.size()),
          () -> "seed " + SEED + ": " + last);
    }
  }

  @Test
  @Tag("DU-13")
  void sessionsSurviveAndExpire() throws Exception {
    while (kills < KILLS) {
      int least = 0;
      int most = 0;
      List<List<String>> runs = runUntilItEnds("session-manager", 8);
      for (List<String> lines : runs) {
        if (lines.isEmpty()) {
          continue;
        }
        int open = numberIn(lines.getFirst());
        assertTrue(least <= open && open <= most, () -> "seed " + SEED + ": " + runs);
        // after this line, the example logs Ada out, but the kill may have come earlier
        boolean isLoggedOut = lines.contains("Ada visits a page: true");
        least = isLoggedOut ? 0 : open + count(lines, "Ada logs in");
        most = open + 2;
      }
      List<String> last = runs.getLast();
      assertEquals(
          List.of(
              "Grace visits a page: false",
              "Ada visits a page: true",
              "Ada logs out everywhere: " + (numberIn(last.getFirst()) + 2),
              "Ada visits a page: false"),
          last.subList(last.size() - 4, last.size()),
          () -> "seed " + SEED + ": " + runs);
    }
  }

  private static int count(List<String> lines, String start) {
    return (int) lines.stream().filter(line -> line.startsWith(start)).count();
  }

  private static int numberIn(String line) {
    return Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1));
  }

  /// Starts an example with a new file as its store. Kills the example several times, each time
  /// after a random number of output lines, and starts it again. At last, lets the example end.
  ///
  /// @param lines the number of lines that the example prints
  /// @return the output of each run
  private List<List<String>> runUntilItEnds(String example, int lines) throws Exception {
    String file = folder.resolve(example + kills + ".db").toString();
    int last = kills + random.nextInt(1, MOST_IN_A_ROW + 1);
    List<List<String>> runs = new ArrayList<>();
    boolean hasEnded = false;
    while (!hasEnded) {
      boolean isKilled = kills < last;
      Process process =
          JavaProcess.start(
              Class.forName("dev.talma.examples.Main"),
              ProcessBuilder.Redirect.INHERIT,
              example,
              file);
      try (BufferedReader output = process.inputReader()) {
        runs.add(read(output, isKilled ? random.nextInt(1, lines) : Integer.MAX_VALUE));
        if (isKilled) {
          process.toHandle().destroyForcibly(); // keeps its output readable
          runs.getLast().addAll(read(output, Integer.MAX_VALUE));
        }
      } finally {
        process.destroyForcibly();
      }
      hasEnded = process.waitFor() == 0; // true if the example ended before the kill
      if (!hasEnded) {
        assertTrue(isKilled, () -> example + " has failed: " + runs.getLast());
        kills++;
      }
    }
    System.out.println(example + ": " + kills + " kills; seed " + SEED);
    return runs;
  }

  private static List<String> read(BufferedReader output, int most) throws IOException {
    List<String> lines = new ArrayList<>();
    while (lines.size() < most) {
      String line = output.readLine();
      if (line == null) {
        break;
      }
      lines.add(line);
    }
    return lines;
  }
}
