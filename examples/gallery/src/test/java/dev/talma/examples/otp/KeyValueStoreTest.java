package dev.talma.examples.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.AskException;
import dev.talma.examples.otp.KeyValueStore.Store;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class KeyValueStoreTest {
  @Test
  void badAdditionsChangeNoValue(TestSystem system) {
    var store = system.spawn(KeyValueStore.store());
    store.ask(new Store.Put("name", "Ada"));
    store.ask(new Store.Add("visits", 1));
    assertThrows(AskException.class, () -> store.ask(new Store.Add("name", 1)));
    system.crashes().expect(store, NumberFormatException.class);
    assertThrows(AskException.class, () -> store.ask(new Store.Add("visits", Integer.MAX_VALUE)));
    system.crashes().expect(store, ArithmeticException.class);
    assertEquals(Optional.of("Ada"), store.ask(new Store.Get("name")));
    assertEquals(Optional.of("1"), store.ask(new Store.Get("visits")));
  }

  @Test
  void storeAnswersItsBacklogBeforeItStops(TestSystem system) {
    var store = system.spawn(KeyValueStore.store());
    var sums =
        IntStream.range(0, 100).mapToObj(_ -> store.askAsync(new Store.Add("visits", 1))).toList();
    store.stop();
    assertEquals(100, sums.getLast().join());
    system.awaitStopped(store);
  }
}
