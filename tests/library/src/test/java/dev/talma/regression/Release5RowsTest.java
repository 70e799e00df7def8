package dev.talma.regression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.Rows;
import dev.talma.durable.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In release 5, a change in place is stored in a later message, too. Both switches restore that.
@Tag("DA-25")
class Release5RowsTest {
  private static final String PROPERTY = "talma.rows.change-tracking";
  private static final Rows<List<String>> CARTS = Rows.of("carts", ValueType.listOf(String.class));

  @AfterEach
  void clearProperty() {
    System.clearProperty(PROPERTY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"loop", "handler"})
  void systemPropertyStoresLaterChanges(String style) {
    System.setProperty(PROPERTY, "true");
    assertLaterChangesAreStored(CARTS, style);
  }

  @ParameterizedTest
  @ValueSource(strings = {"loop", "handler"})
  @SuppressWarnings("deprecation") // the switch is what this test is about
  void optionOfTheMapStoresLaterChanges(String style) {
    assertLaterChangesAreStored(CARTS.withChangeTracking(), style);
  }

  private static void assertLaterChangesAreStored(Rows<List<String>> rows, String style) {
    try (var actor = new RowScript<>(rows, style)) {
      List<List<String>> kept = new ArrayList<>(List.of(new ArrayList<>()));
      actor.message(map -> map.put("put", kept.getFirst()));
      actor.message(map -> map.put("read", List.of()));
      actor.message(map -> kept.add(map.get("read").orElseThrow()));
      actor.message(_ -> kept.forEach(cart -> cart.add("tea")));
      assertEquals(Map.of("put", List.of("tea"), "read", List.of("tea")), actor.rows());
    }
  }
}
