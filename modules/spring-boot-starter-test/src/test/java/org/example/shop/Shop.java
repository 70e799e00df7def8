package org.example.shop;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Restart;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.WorkflowRefs;
import dev.talma.store.Projection;
import dev.talma.workflow.WorkflowType;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
class Shop {
  @Bean
  ActorType<Order> order(WorkflowRefs<String, Done> checkouts) {
    return ActorType.of(
            "order", Order.class, name -> Order.actor(name, checkouts).supervised(Restart.always()))
        .withState(String.class)
        .durable()
        .withEvents(Order.Sold.class);
  }

  @Bean
  WorkflowType<String, Done> checkout(ActorRefs<Order> orders) {
    return WorkflowType.resilient(
        "checkout",
        String.class,
        Done.class,
        (item, flow) -> flow.ask("confirm", orders.type(), flow.name(), new Order.Confirm(item)));
  }

  @Bean
  Projection report(ActorType<Order> order, DataSource source, Sales sales) {
    return Projection.sql(
        "report",
        order,
        Order.Sold.class,
        source,
        (event, _) -> sales.save(new Sale(event.value().item())));
  }
}
