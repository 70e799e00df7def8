package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.workflow.WorkflowType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

class RefusedStartTest {
  static class Cycle {
    @Bean
    ActorType<Device> device(WorkflowType<String, Integer> job) {
      return Device.type();
    }

    @Bean
    WorkflowType<String, Integer> job(ActorType<Device> device) {
      return WorkflowType.resilient(
          "job",
          String.class,
          Integer.class,
          (name, flow) -> flow.ask("on", device, name, new Device.SwitchOn()));
    }
  }

  record Starter(WorkflowRefs<String, Long> jobs) {}

  private BeanFactory beans;

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
          .withInitializer(context -> beans = context.getBeanFactory());

  @Test
  void cycleOfTypesNamesTheRemedy() {
    runner
        .withUserConfiguration(Cycle.class)
        .run(context -> {
          FailureAnalysis analysis =
              new TypeCycleAnalyzer(beans).analyze(context.getStartupFailure());
          assertThat(analysis.getDescription()).contains("device", "job");
          assertThat(analysis.getAction()).contains("WorkflowRefs");
        });
  }

  @Test
  void missingWorkflowTypeIsNamed() {
    runner
        .withBean(Starter.class)
        .run(context ->
            assertThat(
                    new MissingActorTypeAnalyzer(beans)
                        .analyze(context.getStartupFailure())
                        .getAction())
                .contains("WorkflowType<java.lang.String, java.lang.Long>"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.7.18", "3.4.9", "5.0.0-M1"})
  void otherVersionOfSpringBootIsRefused(String version) {
    assertThatThrownBy(() -> BootVersionCheck.require(version))
        .hasMessageContainingAll("3.5 and 4", version);
  }

  @Test
  void missingStoreNamesTheProperties() {
    runner
        .withBean(ActorType.class, () -> Device.type().withState(Integer.class).durable())
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("spring.datasource.url")
                .hasMessageNotContaining("withStore"));
  }

  @Test
  void unknownTypeOfANodeNamesTheBean() {
    runner
        .withPropertyValues("talma.cluster.enabled=true")
        .run(context ->
            assertThatThrownBy(() -> context.getBean(ActorSystem.class).actor(Device.type(), "1"))
                .hasMessageContaining("@Bean")
                .hasMessageNotContaining("withTypes"));
  }
}
