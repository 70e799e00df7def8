package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.store.MemoryStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CycleOfCausesTest {
  static final class Label {}

  record Print(Label label) {}

  record Ship() implements Request<Ship, String> {}

  private static String write(Label label) {
    var first = new IllegalStateException("no ink");
    first.initCause(new IllegalStateException("no paper", first));
    throw first;
  }

  @Test
  @Tag("DU-25")
  void sendFailsIfAConverterThrowsACycleOfCauses() {
    Converters.register(Label.class, String.class, CycleOfCausesTest::write, _ -> new Label());
    ActorType<Print> printers =
        ActorType.of(
                "printer",
                Print.class,
                () -> Actor.<Print, Integer>stateful(() -> 0, (n, _, _) -> n))
            .withState(Integer.class)
            .durable();
    Actor<Ship> shipping =
        Actor.stateful(
            () -> 0,
            (count, ship, ctx) -> {
              var printer = ctx.system().actor(printers, "1");
              var print = new Print(new Label());
              var failure = assertThrows(IllegalArgumentException.class, () -> printer.send(print));
              ctx.reply(ship, failure.getMessage());
              return count + 1;
            });
    ActorType<Ship> orders =
        ActorType.of("order", Ship.class, () -> shipping).withState(Integer.class).durable();
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStore(new MemoryStore()).withTypes(orders, printers))) {
      String why = system.actor(orders, "1").ask(new Ship());
      assertTrue(why.contains("to printer:1; nothing was sent"), why);
    }
  }
}
