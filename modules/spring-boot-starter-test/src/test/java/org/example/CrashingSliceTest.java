package org.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cron.Cron;
import dev.talma.durable.Intervention;
import dev.talma.spring.WorkflowRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// A job starts, signals and cancels workflows, which are killed at each step.
@TalmaTest(properties = "talma.test.crashing=true")
class CrashingSliceTest {
  private static final List<String> KEYS = new CopyOnWriteArrayList<>();

  @Configuration(proxyBeanMethods = false)
  static class Beans {
    @Bean
    WorkflowType<String, Integer> bill() {
      return WorkflowType.resilient(
              "bill",
              String.class,
              Integer.class,
              (_, flow) -> {
                int cents = flow.receive(Integer.class);
                flow.run("charge", KEYS::add);
                return cents;
              })
          .withMessages(Integer.class)
          .withKeepTrying(Duration.ZERO);
    }

    @Bean
    ActorType<?> billing(WorkflowRefs<String, Integer> bills) {
      return Cron.of("@daily", ZoneOffset.UTC)
          .job(
              "run",
              Duration.ofHours(1),
              (_, ctx) -> {
                bills.start(ctx, "paid", "visa");
                bills.deliver(ctx, "paid", "amount", 70);
                bills.start(ctx, "cancelled", "visa");
                bills.cancel(ctx, "cancelled");
              });
    }
  }

  @Autowired WorkflowRefs<String, Integer> bills;
  @Autowired ActorSystem bean;
  @Autowired TestSystem system;

  @RepeatedTest(2)
  void resumedJobStartsWorkflowsWhoseStepsRunTwiceWithOneKey() {
    KEYS.clear();
    assertThat(Intervention.pauseJob("run", "ada").carryOut(bean)).isTrue();
    system.advance(Duration.ofDays(2));
    assertThat(Cron.isPaused(bean, "run")).isTrue();
    assertThat(bills.get("paid").status().phase()).isEqualTo(Phase.NOT_STARTED);

    assertThat(Intervention.resumeJob("run", "ada").carryOut(bean)).isTrue();
    system.settle();
    assertThat(TestWorkflows.finish(system, bills.get("paid"))).isEqualTo(70);
    assertThat(KEYS).containsExactly(KEYS.getFirst(), KEYS.getFirst());
    assertThat(TestWorkflows.settle(system, bills.get("cancelled")).phase())
        .isEqualTo(Phase.CANCELLED);
  }
}
