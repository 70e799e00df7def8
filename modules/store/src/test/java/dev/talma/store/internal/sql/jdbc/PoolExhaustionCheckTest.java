package dev.talma.store.internal.sql.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.support.LoggedErrors;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("DU-49")
class PoolExhaustionCheckTest {
  /// @param isTooSmall null for a pool that does not show its counts
  /// @param attempts for each check, a letter for the store's attempt to borrow, or `-` for none
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "only the application waits, 10, 10, true, ---, 1",
    "a short burst, 16, 10, true, --, 0",
    "a long shortage, 16, 10, true, aaaabbbb, 1",
    "a pool that connects slowly, 16, 10, false, aaaaaaaa, 0",
    "the application holds the pool, 16, 4, true, aaaaaaaa, 0",
    "the default during an exchange, 4, 5, true, aaaaaaaa, 0",
    "long waits for an unknown pool, 16, 5, , aaaa-bbbb, 1",
    "short waits for an unknown pool, 16, 10, , aaabbbcdef----, 0"
  })
  void onlyALastingShortageBesideFurtherConnectionsWarns(
      String situation, int setting, int held, Boolean isTooSmall, String attempts, int warnings) {
    var exhaustionCheck = new PoolExhaustionCheck(setting, () -> Optional.ofNullable(isTooSmall));
    try (var log = new LoggedErrors(Level.WARN)) {
      attempts
          .chars()
          .forEach(it -> exhaustionCheck.check(held, it == '-' ? null : Long.valueOf(it)));
      assertEquals(warnings, log.all("The connection pool is exhausted").size(), situation);
    }
  }
}
