package dev.talma.actors.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A list of lines in which the actors of a test record what they do.
public final class Journal {
  static final Duration PATIENCE = Duration.ofSeconds(20);

  private final List<String> lines = new ArrayList<>();

  public synchronized void add(String line) {
    lines.add(line);
  }

  public synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  public synchronized void clear() {
    lines.clear();
  }

  /// {@return the lines that begin with a text}
  public List<String> of(String name) {
    return lines().stream().filter(line -> line.startsWith(name)).toList();
  }

  /// Expects that the journal has exactly these lines now.
  public void expect(String... expected) {
    assertEquals(List.of(expected), lines());
  }

  /// Waits until the journal has exactly these lines.
  public void await(String... expected) {
    Await.untilPasses(PATIENCE, () -> expect(expected));
  }

  /// Waits until the journal contains a line.
  public void awaitLine(String line) {
    Await.untilPasses(
        PATIENCE,
        () -> assertTrue(lines().contains(line), () -> "no \"" + line + "\" in " + lines()));
  }
}
