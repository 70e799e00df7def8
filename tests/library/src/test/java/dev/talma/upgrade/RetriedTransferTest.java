package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Neither an upgrade nor a rollback repeats a payment of a killed attempt.
@Tag("long")
@Timeout(300)
class RetriedTransferTest {
  private static final String BOOKED_ONCE = "[10, 20, 10, 20, 20]";

  private String old;
  private String database;

  @BeforeEach
  void prepare(@TempDir Path folder) throws IOException, SQLException {
    old = ReleasedCode.classPath(folder);
    database = TestPostgres.newDatabase("").getUrl();
  }

  @ParameterizedTest
  @CsvSource({"old, new", "new, old"})
  @Tag("DU-60")
  void eachCreditIsBookedOnce(String first, String second) throws IOException {
    assertEquals(List.of(), attempt(first, 3, 10));
    assertEquals(List.of(), attempt(second, 4, 10));
    assertEquals(List.of(BOOKED_ONCE), attempt(first, 0, 10));
  }

  @Test
  @Tag("DU-60")
  void secondHashOutlivesARollback() throws IOException {
    assertEquals(List.of(), attempt("new", 3, 10));
    assertEquals(List.of(), attempt("old", 4, 10));
    assertEquals(List.of("[ReusedIdException]", BOOKED_ONCE), attempt("new", 0, 99));
  }

  @ParameterizedTest
  @CsvSource({"old, new", "new, old"})
  @Tag("DU-60")
  void convertedValueIsNotComparedWithAnAttemptOfTheLastRelease(String first, String second)
      throws IOException {
    assertEquals(List.of(), attempt(first, 4, 10));
    assertEquals(List.of(BOOKED_ONCE), attempt(second, 0, 99));
  }

  /// {@return the failure of the transfer, if any, and the balances; nothing if the process is killed}
  private List<String> attempt(String release, int lastCredit, int cents) throws IOException {
    Process process =
        JavaProcess.start(
            release.equals("old") ? old : System.getProperty("java.class.path"),
            RetriedTransfer.class,
            ProcessBuilder.Redirect.INHERIT,
            database,
            Integer.toString(lastCredit),
            Integer.toString(cents));
    List<String> output = process.inputReader().lines().filter(it -> it.startsWith("[")).toList();
    assertEquals(0, process.onExit().join().exitValue());
    return output;
  }
}
