package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The name of a child, as `docs/reference/workflows.md` teaches it.
class ChildNamesTest {
  private final MemoryStore store = new MemoryStore();
  private final Deploys deploys = new Deploys(() -> store);
  private final AtomicInteger parcels = new AtomicInteger();
  private final AtomicBoolean fails = new AtomicBoolean();
  private final WorkflowType<String, String> shipments =
      WorkflowType.resilient(
          "shipment",
          String.class,
          String.class,
          (_, flow) -> flow.step("ship", String.class, _ -> "parcel " + parcels.incrementAndGet()));

  @AfterEach
  void close() {
    deploys.close();
  }

  private WorkflowType<String, String> deployOrders(Function<Workflow, String> childName) {
    WorkflowType<String, String> orders =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (customer, flow) -> {
              String name = childName.apply(flow);
              String parcel =
                  flow.child(shipments, name, customer, StepOptions.independent()).get();
              flow.sleep("delivery", Duration.ofMinutes(1));
              flow.run(
                  "check",
                  _ -> {
                    if (fails.get()) {
                      throw new StepRejectedException("not delivered");
                    }
                  });
              return parcel;
            });
    var _ = deploys.deploy(orders.actors(), shipments.actors());
    return orders;
  }

  private static String taughtName(Workflow flow) {
    return flow.name() + "/" + flow.id() + "/parcel";
  }

  private static String changedName(Workflow flow) {
    String name =
        flow.changed("id in the parcel's name")
            ? flow.name() + "/" + flow.id() + "/parcel"
            : flow.name() + "-parcel";
    return name;
  }

  @ParameterizedTest
  @CsvSource({"fork, parcel 1", "start over, parcel 2"})
  void forkKeepsTheChildAndStartingOverGetsANewOne(String repair, String parcel) {
    var orders = deployOrders(ChildNamesTest::taughtName);
    TestSystem system = deploys.system();
    fails.set(true);
    var order = orders.on(system, "4711").start("ada");
    system.advanceThrough(Duration.ofMinutes(2));
    fails.set(false);
    order =
        repair.equals("fork")
            ? order.withOverride().fork("4711-b", "check")
            : order.startOver("4711-b", true);
    assertEquals(parcel, TestWorkflows.finish(system, order));
  }

  @Test
  void openOrderKeepsItsChildIfTheNewNameIsBehindChanged() {
    var before = deployOrders(flow -> flow.name() + "-parcel");
    before.on(deploys.system(), "4711").start("ada");
    deploys.system().settle();
    var orders = deployOrders(ChildNamesTest::changedName);
    TestSystem system = deploys.system();
    assertEquals("parcel 1", TestWorkflows.finish(system, orders.on(system, "4711")));
    assertTrue(system.erase(orders.actors(), "4711"));
    assertEquals("parcel 2", TestWorkflows.finish(system, orders.on(system, "4711").start("ada")));
  }

  @Test
  void orderOfTheManualPaysAndShipsAgainAfterAnErasure() throws ReflectiveOperationException {
    var charges = new AtomicInteger();
    Class<?> shopClass = Class.forName("ChildWorkflows$Shop");
    Object shop =
        Proxy.newProxyInstance(
            shopClass.getClassLoader(),
            new Class<?>[] {shopClass},
            (_, method, _) ->
                switch (method.getName()) {
                  case "charge" -> charges.incrementAndGet() > 0;
                  case "reserve" -> true;
                  case "ship" -> "parcel " + parcels.incrementAndGet();
                  default -> throw new IllegalStateException(method.getName());
                });
    Object app = Story.construct("ChildWorkflows$Orders", shop);
    WorkflowType<String, String> orders = Story.field(app, "orders");
    WorkflowType<String, String> payments = Story.field(app, "payments");
    WorkflowType<String, String> carrier = Story.field(app, "shipments");
    TestSystem system = deploys.deploy(orders.actors(), payments.actors(), carrier.actors());
    assertEquals("parcel 1", TestWorkflows.finish(system, orders.on(system, "4711").start("ada")));
    assertTrue(system.erase(orders.actors(), "4711"));
    assertEquals("parcel 2", TestWorkflows.finish(system, orders.on(system, "4711").start("ada")));
    assertEquals(2, charges.get());
  }
}
