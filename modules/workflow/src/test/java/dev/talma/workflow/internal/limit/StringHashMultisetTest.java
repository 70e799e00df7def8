package dev.talma.workflow.internal.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StringHashMultisetTest {
  @Test
  void agreesWithListWhileItGrowsAndShrinks() {
    long seed = Long.getLong("talma.seed", 1);
    var random = new SplittableRandom(seed);
    var set = new StringHashMultiset();
    List<Long> model = new ArrayList<>();
    for (int i = 0; i < 40_000; i++) {
      long hash = StringHashMultiset.of("ticket " + random.nextInt(1_000));
      assertEquals(model.contains(hash), set.contains(hash), "seed " + seed);
      if (model.isEmpty() || random.nextInt(10) < (i / 2_000 % 2 == 0 ? 7 : 2)) {
        model.add(hash);
        set.add(hash);
      } else {
        set.remove(model.remove(random.nextInt(model.size())));
      }
    }
  }
}
