package dev.talma.actors.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.testkit.TestSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two names in memory never see each other's changes of their initial state.
class SharedInitialStateTest {
  record Cart(List<String> items, Prices prices) {}

  /// A service that is made to be shared.
  static final class Prices {
    final AtomicInteger calls = new AtomicInteger();
    int lastLookup;
  }

  enum Call implements Request<Call, String> {
    READ,
    ADD_IN_PLACE,
    ADD_TO_COPY
  }

  private final Prices prices = new Prices();
  private final Cart empty = new Cart(new ArrayList<>(), prices);
  private final TestSystem system = TestSystem.create("shop", t -> t.toleratingCrashes());
  private Supplier<Cart> initial = () -> empty;
  private final ActorType<Call> carts =
      ActorType.stateful(
          "cart",
          Call.class,
          Cart.class,
          () -> initial.get(),
          (cart, call, ctx) -> {
            cart.prices.lastLookup = cart.prices.calls.incrementAndGet();
            Cart next =
                call == Call.ADD_TO_COPY ? new Cart(new ArrayList<>(cart.items), prices) : cart;
            if (call != Call.READ) {
              next.items.add("tea");
            }
            ctx.reply(call, next.items.toString());
            return next;
          });

  @AfterEach
  void close() {
    system.close();
  }

  private String ask(String name, Call call) {
    return system.actor(carts, name).ask(call);
  }

  private void assertRefused(String name, Call call) {
    String why = assertThrows(AskException.class, () -> ask(name, call)).getMessage();
    assertTrue(why.contains("have begun with one java.util.ArrayList"), why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada", "bob"})
  @Tag("N-17")
  void messageThatChangesASharedPartFails(String changer) {
    initial = () -> new Cart(empty.items, prices);
    assertEquals("[]", ask("ada", Call.READ));
    assertEquals("[]", ask("bob", Call.READ));
    assertEquals("[tea]", ask("eve", Call.ADD_TO_COPY));

    assertRefused(changer, Call.ADD_IN_PLACE);

    assertRefused("ada", Call.READ);
    assertRefused("bob", Call.READ);
    assertEquals("[tea, tea]", ask("eve", Call.ADD_IN_PLACE));
  }

  @Test
  @Tag("N-17")
  void secondNameDoesNotStartWithWhatTheFirstHasChanged() {
    assertEquals("[tea]", ask("ada", Call.ADD_IN_PLACE));
    assertThrows(AskException.class, () -> ask("bob", Call.READ));
    assertEquals("[tea, tea]", ask("ada", Call.ADD_IN_PLACE));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("N-17")
  void unchangedConstantAndNewStatesWork(boolean isConstant) {
    initial = isConstant ? initial : () -> new Cart(new ArrayList<>(), prices);
    for (int i = 0; i < 300; i++) {
      assertEquals("[tea]", ask("user-" + i, isConstant ? Call.ADD_TO_COPY : Call.ADD_IN_PLACE));
    }
  }
}
