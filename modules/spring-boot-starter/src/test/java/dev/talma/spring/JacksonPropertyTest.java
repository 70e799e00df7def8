package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Storage;
import dev.talma.store.MemoryStore;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

class JacksonPropertyTest {
  static class Cart {
    public int itemCount = 1;
  }

  @Test
  void propertyLetsTheMapperOfTheApplicationConvertBeans() {
    var carts =
        ActorType.of("cart", String.class, () -> (_, _) -> {}).withState(Cart.class).durable();
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withPropertyValues("talma.jackson=true")
        .withBean(
            JsonMapper.class,
            JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)::build)
        .withBean(
            SystemSettingsCustomizer.class,
            () -> s -> s.withStore(new MemoryStore()).withTypes(carts))
        .run(context ->
            assertEquals(
                "{\"item_count\":1}",
                Storage.of(context.getBean(ActorSystem.class))
                    .translator("cart")
                    .writeState(new Cart())));
  }
}
