package dev.talma.plumbing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafeToStringTest {

  @ParameterizedTest
  @CsvSource({
    "PT0S,           0 s",
    "PT0.000000001S, 1 ms",
    "PT0.000935543S, 1 ms",
    "PT0.2S,         200 ms",
    "PT0.9999S,      1 s",
    "PT5S,           5 s",
    "PT10S,          10 s",
    "PT1.25S,        1.25 s",
    "PT59.9999S,     1 min",
    "PT90S,          1 min 30 s",
    "PT24H,          24 h",
    "PT26H5S,        26 h 5 s",
    "PT-1.5S,        -1.5 s"
  })
  void durationIsReadable(Duration duration, String text) {
    assertEquals(text, SafeToString.of(duration));
  }
}
