package dev.talma.sample;

import dev.talma.spring.WorkflowRefs;
import dev.talma.workflow.WorkflowPage;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Takes and lists the orders of customers.
@RestController
class OrderController {
  record Line(String order, String device, Phase phase, Instant placed, Optional<String> note) {
    static Line of(WorkflowPage.Entry<Order, String> entry) {
      return new Line(
          entry.name(),
          entry.input().device(),
          entry.status().phase(),
          entry.started(),
          entry.result());
    }
  }

  record Lines(List<Line> orders, Optional<String> next) {}

  private final WorkflowRefs<Order, String> orders;

  OrderController(WorkflowRefs<Order, String> orders) {
    this.orders = orders;
  }

  /// A repeated request starts no second workflow, because the name is the same.
  @PutMapping("/customers/{customer}/orders/{device}")
  void place(@PathVariable String customer, @PathVariable String device) {
    var _ = orders.get(customer + "/" + device).start(new Order(customer, device));
  }

  @GetMapping("/customers/{customer}/orders")
  Lines list(@PathVariable String customer, @RequestParam(defaultValue = "") String cursor) {
    WorkflowPage<Order, String> page =
        orders.find(WorkflowQuery.all().withKey(Order.CUSTOMER, customer).withCursor(cursor));
    return new Lines(page.entries().stream().map(Line::of).toList(), page.next());
  }

  /// The client has sent a wrong cursor, or a name that is too long.
  @ExceptionHandler
  ProblemDetail reject(IllegalArgumentException wrong) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, wrong.getMessage());
  }
}
