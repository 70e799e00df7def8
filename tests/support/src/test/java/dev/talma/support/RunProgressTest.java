package dev.talma.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests what `./talma test` shows of Maven's log.
class RunProgressTest {
  private static final String PASSED = "[INFO] Tests run: 3, Time elapsed: 0.1 s -- in a.ATest";

  private final RunProgress progress = new RunProgress();

  private String shown(int second, String line) {
    return progress.read(line, Duration.ofSeconds(second)).orElse("").strip();
  }

  @Test
  void moduleIsShownAsItBegins() {
    assertEquals("1:05  [3/18] Talma core", shown(65, "[INFO] Building Talma core 0.1    [3/18]"));
    assertEquals("", shown(66, "[INFO] Compiling 3 source files"));
  }

  @Test
  void passedClassesAreCountedEveryTwentySeconds() {
    assertEquals("", shown(19, PASSED));
    assertEquals("0:20  2 test classes have run", shown(20, PASSED));
    assertEquals("", shown(39, PASSED));
  }

  @Test
  void failedClassIsShownAtOnce() {
    assertEquals(
        "0:01  a test has failed in a.ATest",
        shown(1, "[ERROR] Tests run: 3, Time elapsed: 0.1 s <<< FAILURE! -- in a.ATest"));
  }

  @Test
  void errorOfTheCompilerIsShownOnce() {
    String error = "[ERROR] /a/A.java:[3,7] cannot find symbol";
    assertEquals("0:01  " + error, shown(1, error));
    assertEquals("", shown(2, "[INFO] BUILD FAILURE"));
    assertEquals("", shown(2, error));
  }
}
