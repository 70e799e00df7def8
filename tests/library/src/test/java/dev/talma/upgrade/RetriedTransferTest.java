package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Neither an upgrade nor a rollback repeats a payment of a killed attempt.
@Tag("long")
@Timeout(300)
class RetriedTransferTest {
  @ParameterizedTest
  @ValueSource(strings = {"old new old", "new old new"})
  @Tag("DU-60")
  void eachCreditIsBookedOnce(String releases, @TempDir Path folder)
      throws IOException, InterruptedException {
    String old = ReleasedCode.classPath(folder);
    List<String> lastCredits = List.of("3", "4", "0");
    List<String> output = List.of();
    for (int i = 0; i < lastCredits.size(); i++) {
      Process attempt =
          JavaProcess.start(
              releases.split(" ", -1)[i].equals("old")
                  ? old
                  : System.getProperty("java.class.path"),
              RetriedTransfer.class,
              ProcessBuilder.Redirect.INHERIT,
              folder.resolve("bank.db").toString(),
              lastCredits.get(i));
      output = attempt.inputReader().lines().filter(it -> it.startsWith("[")).toList();
      assertEquals(0, attempt.waitFor());
    }
    assertEquals(List.of("[10, 20, 10, 20, 20]"), output);
  }
}
