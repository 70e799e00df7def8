package dev.talma.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reduces Maven's log to the progress of a test run: each module as it begins, each test class that
/// fails, the compiler's errors, and the number of finished classes. This class needs only the JDK.
public final class RunProgress {
  private static final Duration INTERVAL = Duration.ofSeconds(20);
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
  private static final Pattern MODULE = Pattern.compile("\\[INFO] Building (.+) \\S+ +\\[(.+)]");
  private static final Pattern FINISHED_CLASS = Pattern.compile(".*] Tests run: .* -- in (.+)");
  private static final Pattern COMPILER_ERROR = Pattern.compile("\\[ERROR] .*\\.(java|kt):.*\\d.*");

  private int classes;
  private boolean buildHasEnded;
  private Duration lastLine = Duration.ZERO;

  /// Reads Maven's log from the standard input, until that ends.
  ///
  /// @param args none
  /// @throws IOException if the input cannot be read
  public static void main(String[] args) throws IOException {
    RunProgress progress = new RunProgress();
    long start = System.nanoTime();
    // Tests also print bytes that are not UTF-8.
    new BufferedReader(new InputStreamReader(System.in, ISO_8859_1))
        .lines()
        .forEach(line ->
            progress
                .read(line, Duration.ofNanos(System.nanoTime() - start))
                .ifPresent(System.out::println));
  }

  /// {@return what to show for a line of the log, which arrives at this time of the run}
  Optional<String> read(String line, Duration time) {
    Optional<String> news = news(COLOUR.matcher(line).replaceAll(""), time);
    if (news.isPresent()) {
      lastLine = time;
    }
    return news.map(text ->
        String.format(Locale.ROOT, "%3d:%02d  %s", time.toMinutes(), time.toSecondsPart(), text));
  }

  private Optional<String> news(String line, Duration time) {
    Matcher module = MODULE.matcher(line);
    if (module.matches()) {
      return Optional.of("[" + module.group(2) + "] " + module.group(1));
    }
    Matcher finished = FINISHED_CLASS.matcher(line);
    if (finished.matches()) {
      classes++;
      if (line.contains("<<<")) {
        return Optional.of("a test has failed in " + finished.group(1));
      }
      return time.minus(lastLine).compareTo(INTERVAL) < 0
          ? Optional.empty()
          : Optional.of(classes + " test classes have run");
    }
    // Maven repeats the compiler's errors after the result of the build.
    buildHasEnded |= line.startsWith("[INFO] BUILD ");
    return !buildHasEnded && COMPILER_ERROR.matcher(line).matches() && !line.contains("  ")
        ? Optional.of(line)
        : Optional.empty();
  }
}
