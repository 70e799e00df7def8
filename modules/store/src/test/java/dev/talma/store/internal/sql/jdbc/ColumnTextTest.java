package dev.talma.store.internal.sql.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ColumnTextTest {
  @Test
  void instantsHaveTheTextsOfFormat1() {
    var format =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      Instant instant =
          Instant.ofEpochSecond(
              random.nextLong(-70_000_000_000L, 260_000_000_000L), random.nextInt(1 << (i % 30)));
      assertEquals(format.format(ColumnText.kept(instant)), ColumnText.write(instant));
      assertEquals(ColumnText.kept(instant), ColumnText.readInstant(ColumnText.write(instant)));
    }
  }
}
