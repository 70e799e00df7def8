package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares the table of properties in `docs/reference/properties.md` with the properties.
class PropertiesPageTest {
  private static final String METADATA = "/META-INF/spring-configuration-metadata.json";

  @Test
  void pageNamesEachPropertyAndItsDefault() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/properties.md"));
    List<String> rows = new ArrayList<>();
    try (InputStream metadata = TalmaProperties.class.getResourceAsStream(METADATA)) {
      for (JsonNode property : new JsonMapper().readTree(metadata).get("properties")) {
        String row = "| `" + property.get("name").asString() + "` |";
        JsonNode value = property.get("defaultValue");
        rows.add(value == null || value.isArray() ? row : row + " `" + value.asString() + "` |");
      }
    }
    assertThat(rows).hasSizeGreaterThan(20).allSatisfy(row -> assertThat(page).contains(row));
  }
}
