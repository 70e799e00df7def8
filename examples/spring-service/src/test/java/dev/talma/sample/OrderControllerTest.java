package dev.talma.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.talma.sample.OrderController.Line;
import dev.talma.spring.WorkflowRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@TalmaTest(properties = "sample.patience=1m")
class OrderControllerTest {
  @Autowired WorkflowRefs<Order, String> orders;
  @Autowired TestSystem system;

  @Test
  void customerSeesOwnOrdersNewestFirst() {
    var web = new OrderController(orders);
    web.place("ann", "lamp");
    web.place("bob", "oven");
    system.advance(Order.SHIPPING);
    web.place("ann", "door");
    system.settle();

    assertThat(web.list("ann", "").orders())
        .extracting(Line::device, Line::phase, Line::note)
        .containsExactly(
            tuple("door", Phase.WAITING, Optional.empty()),
            tuple("lamp", Phase.DONE, Optional.of("lamp has arrived")));
  }
}
