package dev.talma.sample;

import dev.talma.ActorType;
import dev.talma.Restart;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.TopicType;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Declares the types of the actors and workflows.
@Configuration
class Actors {

  @Bean
  ActorType<Device> device(
      @Value("${sample.patience:1m}") Duration patience, ActorRefs<Alerts> alerts) {
    return ActorType.of(
            "device",
            Device.class,
            () -> DeviceActor.actor(patience, alerts).supervised(Restart.always()))
        .withState(Device.Status.class)
        .durable()
        .withIndex(Device.STATE);
  }

  @Bean
  WorkflowType<Order, String> order() {
    return WorkflowType.resilient("order", Order.class, String.class, Order::ship)
        .withIndex(Order.CUSTOMER);
  }

  @Bean
  TopicType<Alerts.Raise> news() {
    return TopicType.of("news", Alerts.Raise.class);
  }

  @Bean
  ActorType<Alerts> alerts(TopicType<Alerts.Raise> news) {
    return ActorType.of(
            "alerts", Alerts.class, () -> Alerts.actor(news).supervised(Restart.always()))
        .withState(Alerts.Log.class)
        .durable();
  }
}
