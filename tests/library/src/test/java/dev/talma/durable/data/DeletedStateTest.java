package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.otp.CallResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A step that deletes its state, and returns that state, continues with its initial state.
@ParameterizedClass
@MethodSource("setups")
class DeletedStateTest extends DataTestBase {
  record Cart(List<String> items) {}

  record Put(String item) implements Request<Put, List<String>> {}

  @ParameterizedTest
  @CsvSource({
    "FUNCTION, old, 101",
    "SERVER, old, 101",
    "FUNCTION, old after stored, 101",
    "FUNCTION, new, 8",
    "SERVER, new, 8"
  })
  @Tag("DU-18")
  void nextChangeStoresNothingOfTheDeletedState(Style style, String returned, int expected) {
    var purses = new Purses(style);
    types = List.of(purses.type);
    ActorRef<Add> ada = system().actor(purses.type, "ada");
    assertEquals(150, ada.ask(new Add(50)));
    purses.scripts.put(
        "ada",
        (balance, add, ctx) -> {
          ctx.deleteState();
          if (returned.endsWith("stored")) {
            ctx.stored();
          }
          ctx.reply(add, 0);
          return returned.equals("new") ? 7 : balance;
        });
    int _ = ada.ask(new Add(-1));
    purses.scripts.clear();

    assertEquals(expected, ada.ask(new Add(1)));
    crash();
    assertEquals(expected, purses.balance(system(), "ada"));
  }

  @Test
  @Tag("DU-18")
  void mutableStateBeginsEmptyAfterEachDeletion() {
    var carts =
        ActorType.stateful(
                "cart",
                Put.class,
                Cart.class,
                () -> new Cart(new ArrayList<>()),
                (cart, put, ctx) -> {
                  if (put.item().isEmpty()) {
                    ctx.deleteState();
                  } else {
                    cart.items().add(put.item());
                  }
                  ctx.reply(put, List.copyOf(cart.items()));
                  return cart;
                })
            .durable();
    types = List.of(carts);
    for (String item : List.of("tea", "milk", "rice", "salt")) {
      assertEquals(List.of(item), system().actor(carts, "ada").ask(new Put(item)));
      if (item.equals("milk")) {
        crash();
      }
      var _ = system().actor(carts, "ada").ask(new Put(""));
    }
  }

  @Test
  @Tag("DU-18")
  void randomInitialStateIsMadeAnewAndStoredBeforeItIsShown() {
    var sessions =
        ActorType.stateful(
                "session",
                Put.class,
                String.class,
                () -> UUID.randomUUID().toString(),
                (token, put, ctx) -> {
                  if (put.item().equals("logout")) {
                    ctx.deleteState();
                  }
                  ctx.reply(put, List.of(token));
                  return token;
                })
            .durable();
    types = List.of(sessions);
    List<String> first = system().actor(sessions, "ada").ask(new Put("logout"));
    List<String> second = system().actor(sessions, "ada").ask(new Put("show"));
    assertNotEquals(first, second);
    crash();
    assertEquals(second, system().actor(sessions, "ada").ask(new Put("show")));
  }

  @Test
  @Tag("DU-18")
  void serverThatStopsHasItsLastStateInTheCleanUp() {
    var last = new CompletableFuture<Integer>();
    class Till extends GenServer<Add, Integer> {
      @Override
      protected InitResult<Integer> init() {
        return ok(0);
      }

      @Override
      protected CallResult<Integer> handleCall(Request<Add, ?> request, Integer sum) {
        Add add = (Add) request;
        ctx().reply(add, sum);
        if (add.coins() != 0) {
          return noReply(sum + add.coins());
        }
        ctx().deleteState();
        return stop(ExitReason.normal(), sum);
      }

      @Override
      protected void terminate(ExitReason reason, Integer sum) {
        last.complete(sum);
      }
    }
    var tills =
        ActorType.of("till", Add.class, () -> GenServer.actor(Till::new))
            .withState(Integer.class)
            .durable();
    types = List.of(tills);
    int _ = system().actor(tills, "1").ask(new Add(5));
    int _ = system().actor(tills, "1").ask(new Add(0));
    assertEquals(5, last.join());
  }
}
