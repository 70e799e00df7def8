package dev.talma.sample;

import dev.talma.durable.Index;
import dev.talma.workflow.Workflow;
import java.time.Duration;
import java.util.Set;

/// The order of a new device. It is the input of a workflow, which waits for the delivery.
public record Order(String customer, String device) {
  static final Index<Order> CUSTOMER =
      Index.of("customer", Order.class, order -> Set.of(order.customer()));

  /// Stands in for a carrier.
  static final Duration SHIPPING = Duration.ofMinutes(1);

  /// {@return a note for the customer}
  static String ship(Order order, Workflow flow) {
    String _ = flow.step("pack", String.class, _ -> "a parcel for " + order.customer());
    flow.sleep("shipping", SHIPPING);
    return order.device() + " has arrived";
  }
}
