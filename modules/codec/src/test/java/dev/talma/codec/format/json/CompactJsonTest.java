package dev.talma.codec.format.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A text may skip the parser only if the parser would change nothing.
@Tag("CC-13")
class CompactJsonTest {
  private static final String SAMPLE =
      "{\"a\":[1,-0.50,2E+3,true,false,null,{},[]],\"b\":{\"a\":\"/\\\"\\\\\\b\\f\\n\\r\\tü€\"},\"c\":\"\"}";

  @Test
  void parserGetsEachTextThatItWouldChangeOrReject() {
    for (String each :
        List.of(
            "",
            "{\"a\":1,\"b\":{},\"a\":2}",
            "{\"a\": 1}",
            "{a:1}",
            "[1,]",
            "[01]",
            "NaN",
            "1 2",
            "\"\\u00fc\"",
            "\"\\/\"",
            "1".repeat(JsonText.MAX_DIGITS + 1),
            "[".repeat(5_000) + "]".repeat(5_000))) {
      assertFalse(CompactJson.test(each), each);
    }
  }

  @Test
  void compactTextIsWhatTheParserWouldGive() {
    assertTrue(CompactJson.test(SAMPLE));
    var random = new Random(1);
    String characters = SAMPLE + " eu\n\u007f";
    for (int i = 0; i < 20_000; i++) {
      var text = new StringBuilder(SAMPLE);
      for (int edits = random.nextInt(3); edits > 0; edits--) {
        int place = random.nextInt(text.length());
        int from = random.nextInt(characters.length());
        text.replace(
            place, place + random.nextInt(2), characters.substring(from, from + random.nextInt(2)));
      }
      String json = text.toString();
      if (CompactJson.test(json)) {
        assertEquals(json, JsonText.write(out -> JsonText.write(JsonText.parse(json), out)));
      }
    }
  }
}
