package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.store.MemoryStore;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Where a bean that does not come back from its text is rejected, and where that would be too late.
class LossyBeansTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// Only tests let the id change, so that a store can have a bean that is rejected later.
  private static volatile boolean renewsIds;

  public static class Charge {
    public long cents = 80;
    private UUID id = new UUID(1, 1);

    public UUID getId() {
      return id;
    }

    @JsonProperty
    void setId(UUID stored) {
      id = renewsIds ? UUID.randomUUID() : stored;
    }
  }

  public static class Receipt {
    public long cents;
    @JsonIgnore public String rawResponse;
  }

  /// What Lombok makes of `@JsonIgnore @Getter(lazy = true)`.
  public static class LazyCart {
    public long cents = 30;
    @JsonIgnore private final AtomicReference<Object> total = new AtomicReference<>();

    public long getTotal() {
      return (long) total.updateAndGet(known -> known == null ? cents : known);
    }
  }

  sealed interface Till {}

  record Plan() implements Till, Request<Till, Long> {}

  record Due(Charge charge) implements Till {}

  @BeforeEach
  void turnOn() {
    Converters.useJackson();
  }

  @AfterEach
  void turnOff() {
    renewsIds = false;
    JacksonSwitch.turnOff();
  }

  private static Receipt receipt() {
    var receipt = new Receipt();
    receipt.cents = 80;
    receipt.rawResponse = "200 OK";
    return receipt;
  }

  @Test
  @Tag("CC-13")
  void workflowContinuesAfterAStepWithSuchAResultButRejectsSuchAnInput() {
    renewsIds = true;
    var pay =
        WorkflowType.resilient(
            "pay",
            String.class,
            Long.class,
            (_, flow) ->
                flow.step("hold", Receipt.class, _ -> receipt()).cents
                    + flow.step("capture", Charge.class, _ -> new Charge()).cents);
    var refund = WorkflowType.resilient("refund", Charge.class, Long.class, (it, _) -> it.cents);
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStore(new MemoryStore()).withTypes(pay.actors(), refund.actors()))) {
      assertEquals(160, pay.on(system, "1").start("").result(PATIENCE));
      var handle = refund.on(system, "1");
      String why =
          assertThrows(IllegalArgumentException.class, () -> handle.start(new Charge()))
              .getMessage();
      assertTrue(why.contains("another value for Charge.id"), why);
    }
  }

  @Test
  @Tag("CC-13")
  void rehearsalFindsEachStoredBeanThatWouldBeRejected(@TempDir Path folder) {
    Path file = folder.resolve("shop.db");
    Supplier<Charge> initial = Charge::new;
    var tills =
        ActorType.<Till, Charge>stateful(
                "till",
                Till.class,
                Charge.class,
                initial,
                (charge, it, ctx) -> {
                  if (it instanceof Plan plan) {
                    ctx.remind("due", Duration.ofDays(1), new Due(new Charge()));
                    ctx.reply(plan, ++charge.cents);
                  }
                  return charge;
                })
            .durable();
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(Stores.sqlite(file)).withTypes(tills))) {
      assertEquals(81, system.actor(tills, "1").ask(new Plan(), PATIENCE));
    }
    assertEquals(0, Rehearsal.of(file, tills).run().exitCode());

    renewsIds = true;
    var report = Rehearsal.of(file, tills).run();
    assertEquals(1, report.exitCode());
    assertEquals(2, report.findings().size(), report::toString);
    assertTrue(report.toString().contains("Charge.id"), report::toString);
  }

  @Test
  @Tag("CC-13")
  void ignoredLazyGetterIsNoData() {
    var carts =
        ActorType.stateful("cart", Till.class, LazyCart.class, LazyCart::new, (it, _, _) -> it)
            .durable();
    JsonTranslator json = JsonTranslator.of(carts, null);
    var cart = new LazyCart();
    assertEquals(30, cart.getTotal());
    assertEquals("{\"cents\":30}", json.writeState(cart));
  }
}
