package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class CustomizedTypesTest {
  private static ActorType<String> type(String name) {
    return ActorType.statefulFrom(name, String.class, String.class, "", (_, text, _) -> text);
  }

  @Test
  void customizerAddsItsTypesToThoseOfTheBeans() {
    ActorType<String> ofBean = type("cart");
    ActorType<String> ofCustomizer = type("note");
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withBean(ActorType.class, () -> ofBean)
        .withBean(SystemSettingsCustomizer.class, () -> s -> s.withTypes(ofCustomizer))
        .run(context ->
            assertThat(context.getBean(ActorSystem.class).settings().types())
                .contains(ofBean, ofCustomizer));
  }
}
