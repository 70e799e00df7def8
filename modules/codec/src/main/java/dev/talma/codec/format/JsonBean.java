package dev.talma.codec.format;

import dev.talma.codec.format.JsonNode.Digits;
import dev.talma.codec.format.JsonNode.Fields;
import dev.talma.codec.format.JsonNode.Items;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Converts the texts of [Jackson], which stay readable within the stored JSON.
record JsonBean(Conversion conversion) implements JsonConverter {
  @Override
  public void write(Object value, To to) {
    JsonText.write(JsonText.parse((String) value), to.out);
  }

  @Override
  public Object read(JsonNode node, From from) {
    String text = JsonText.write(out -> JsonText.write(node, out));
    if (from.isForeign()) {
      refuseCutNumbers(node, reread(text), "");
    }
    return text;
  }

  private JsonNode reread(String text) {
    try {
      return JsonText.parse((String) conversion.toSubstitute(conversion.fromForeign(text)));
    } catch (RuntimeException e) {
      throw new JsonMisfit("Jackson refuses the value: " + e.getMessage(), e);
    }
  }

  /// Jackson can refuse 1.5 for an `int` only together with 1.0.
  private static void refuseCutNumbers(JsonNode given, @Nullable JsonNode read, String place) {
    if (given instanceof Fields(var all) && read instanceof Fields(var kept)) {
      all.forEach((name, each) -> refuseCutNumbers(each, kept.get(name), place + "." + name));
    } else if (given instanceof Items(var all) && read instanceof Items(var kept)) {
      for (int i = 0; i < Math.min(all.size(), kept.size()); i++) {
        refuseCutNumbers(all.get(i), kept.get(i), place + "[" + i + "]");
      }
    } else if (given instanceof Digits(String exact)
        && read instanceof Digits(String kept)
        && new BigDecimal(exact).stripTrailingZeros().scale() > 0
        && new BigDecimal(exact).toBigInteger().toString().equals(kept)) {
      throw new JsonMisfit(given.words() + " is no whole number").in(place);
    }
  }
}
