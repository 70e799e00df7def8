package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class LargeInputTest extends Service {
  private static final AtomicInteger ENCODED = new AtomicInteger();

  record Page(String text) {
    @Override
    public String text() {
      ENCODED.incrementAndGet();
      return text;
    }
  }

  record Book(List<Page> pages) {}

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void encodingStopsAtTheLimit(boolean isInTransaction) throws SQLException {
    var type = WorkflowType.resilient("print", Book.class, String.class, (_, _) -> "done");
    var print = type.on(start("shop", type.actors()), "1");
    var book = new Book(Collections.nCopies(20, new Page("x".repeat(1_000_000))));
    ENCODED.set(0);

    try (Connection connection = source.getConnection()) {
      Executable start =
          isInTransaction ? () -> print.start(connection, book) : () -> print.start(book);
      String text = assertThrows(IllegalArgumentException.class, start).getMessage();

      assertTrue(text.contains("a workflow stores up to"), text);
      assertEquals(9, ENCODED.get());
    }
  }
}
