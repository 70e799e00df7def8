package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.workflow.Promise;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Each test begins a loop in an unsorted order, which stands for that of a `HashMap` in another JVM. After
/// a crash, the code loops over `flow.inOrder`.
@ParameterizedClass
@MethodSource("setups")
class InOrderTest extends WorkflowTestBase {
  private static final List<String> FIRST = List.of("c", "a", "d", "b");
  private static final List<String> SECOND = List.of("b", "d", "c", "a");

  private final WorkflowType<String, String> parts =
      WorkflowType.resilient("part", String.class, String.class, (name, flow) -> step(flow, name));
  private volatile boolean isDeployed;

  InOrderTest() {
    otherTypes.add(parts.actors());
  }

  private List<String> items(Workflow flow, List<String> before, Function<String, String> name) {
    return isDeployed ? flow.inOrder(Set.copyOf(before), name) : before;
  }

  private void deploy() {
    crash();
    isDeployed = true;
    effects.clear();
  }

  private String approve() {
    job().deliver("1", new Approved("ada"));
    return job().result(PATIENCE);
  }

  @Test
  @Tag("WF-52")
  void newWorkflowSortsByName() {
    isDeployed = true;
    start((_, flow) -> items(flow, FIRST, it -> it.equals("a") ? "z" : it).toString());
    assertEquals("[b, c, d, a]", job().result(PATIENCE));
  }

  @Test
  @Tag("WF-52")
  void loopThatBeganSortedStaysSortedAlthoughAnItemMakesNoStep() {
    start((_, flow) -> {
      List<String> items = flow.inOrder(FIRST, it -> it);
      items.stream().filter(it -> !it.equals("a")).forEach(it -> step(flow, it));
      return items + " " + flow.receive(Approved.class).by();
    });
    await(Phase.WAITING, "Approved");
    deploy();
    assertEquals("[a, b, c, d] ada", approve());
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-52")
  void deployMayAddTheCallToALoopBeforeASortedOneWithTheSameNames() {
    start((_, flow) -> {
      var seen = new StringBuilder();
      items(flow, FIRST, it -> it).forEach(it -> seen.append(step(flow, it)));
      flow.inOrder(FIRST, it -> it).forEach(it -> seen.append(step(flow, it)));
      return seen + " " + flow.receive(Approved.class).by();
    });
    await(Phase.WAITING, "Approved");
    deploy();
    assertEquals("cadbabcd ada", approve());
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-52")
  void halfFinishedLoopContinuesAndRefundsWhatEachItemHasPaid() {
    start((_, flow) -> {
      int price = 5; // only the first item has a discount
      for (String item : items(flow, FIRST, it -> "buy " + it)) {
        String purchase = item + price;
        flow.run(
            "buy " + item,
            _ -> {
              if (item.equals("d") && !isDeployed) {
                throw new IOException("down");
              }
              effect("buy " + purchase);
            },
            StepOptions.undo((_, _) -> effect("refund " + purchase)));
        price = 9;
      }
      return flow.step(
          "ship",
          String.class,
          _ -> {
            throw new StepRejectedException("no address");
          });
    });
    var wait = await(Phase.WAITING, "buy d");
    deploy();
    pass(wait);
    job().retry();
    await(Phase.FAILED, "no address");
    assertEquals(
        List.of("buy d9", "buy b9", "refund b9", "refund d9", "refund a9", "refund c5"), effects);
  }

  @Test
  @Tag("WF-52")
  void twoLoopsWithTheSameNamesKeepTheirOwnOrders() {
    start((_, flow) -> {
      var seen = new StringBuilder();
      for (String item : items(flow, FIRST, it -> it)) {
        seen.append(step(flow, item));
        if (item.equals("a")) {
          break;
        }
      }
      items(flow, SECOND, it -> it).forEach(it -> seen.append(step(flow, it)));
      return seen + " " + flow.receive(Approved.class).by();
    });
    await(Phase.WAITING, "Approved");
    deploy();
    assertEquals("cabdca ada", approve());
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-52")
  void childrenAreStartedAndAwaitedInTheOrdersOfTheJournal() {
    start((_, flow) -> {
      Map<String, Promise<String>> children = new HashMap<>();
      items(flow, FIRST, it -> "1-" + it)
          .forEach(it -> children.put(it, child(flow, parts, "1-" + it, it)));
      var seen = new StringBuilder();
      items(flow, SECOND, it -> "1-" + it).forEach(it -> seen.append(children.get(it).get()));
      return seen + " " + flow.receive(Approved.class).by();
    });
    await(Phase.WAITING, "Approved");
    deploy();
    assertEquals("bdca ada", approve());
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-52")
  void itemsWithOneNameAreRejectedBeforeAnyStep() {
    isDeployed = true;
    start((_, flow) -> {
      items(flow, FIRST, _ -> "label").forEach(_ -> step(flow, "label"));
      return "done";
    });
    await(Phase.STUCK, "have the same name");
    assertEquals(List.of(), effects);
  }
}
