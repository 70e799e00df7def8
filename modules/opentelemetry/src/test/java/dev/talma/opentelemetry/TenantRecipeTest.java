package dev.talma.opentelemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The recipe for a tenant in `docs/guides/workflow-recipes.md`.
class TenantRecipeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private final OpenTelemetry telemetry =
      OpenTelemetry.propagating(ContextPropagators.create(W3CBaggagePropagator.getInstance()));

  static <T> T asTenant(String tenant, Supplier<T> call) {
    try (Scope _ = Baggage.current().toBuilder().put("tenant", tenant).build().makeCurrent()) {
      return call.get();
    }
  }

  static Optional<String> tenant() {
    return Optional.ofNullable(Baggage.current().getEntryValue("tenant"));
  }

  record Who() implements Request<Who, String> {}

  record Ring(boolean isReminder) {}

  private final ActorType<Who> clerks =
      ActorType.of(
          "clerk",
          Who.class,
          () ->
              (mailbox, ctx) -> {
                for (Who who : mailbox) {
                  ctx.reply(who, tenant().orElse("nobody"));
                }
              });
  private final MemoryStore store = new MemoryStore();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  private TestSystem open(ActorType<?> type) {
    return TestSystem.create(
        "shop",
        test ->
            test.withVirtualTime()
                .withPatience(PATIENCE)
                .withSystem(s ->
                    s.withStore(store).withTypes(type).withTracing(TalmaTracing.of(telemetry))));
  }

  @Test
  @Tag("long")
  void tenantReachesAnotherNodeAndDoesNotStayInTheActor() {
    try (var cluster =
        DevelopmentCluster.start(
            2,
            c ->
                c.withTypes(clerks)
                    .withSystem(
                        s -> s.withAskTimeout(PATIENCE).withTracing(TalmaTracing.of(telemetry))))) {
      for (var node : cluster.nodes()) {
        var clerk = node.actor(clerks, "ada");
        assertEquals("acme", asTenant("acme", () -> clerk.ask(new Who())));
        assertEquals("nobody", clerk.ask(new Who()));
      }
    }
  }

  @Test
  void stepsAndUndosHaveTheTenantOfTheStartAlsoAfterARestart() {
    var orders =
        WorkflowType.resilient(
                "order",
                String.class,
                String.class,
                (_, flow) -> {
                  String _ = flow.receive(String.class);
                  flow.run(
                      "charge",
                      _ -> seen.add(tenant().orElse("nobody")),
                      StepOptions.undo((_, _) -> seen.add(tenant().orElse("nobody"))));
                  throw new WorkflowFailedException("sold out");
                })
            .withMessages(String.class);
    try (var system = open(orders.actors())) {
      var _ = asTenant("acme", () -> orders.on(system, "1").start("tea"));
      system.settle();
    }
    try (var system = open(orders.actors())) {
      Done _ =
          asTenant(
              "other",
              () -> {
                orders.on(system, "1").deliver("1", "go");
                return Done.DONE;
              });
      system.settle();
      assertEquals(List.of("acme", "acme"), seen);
    }
  }

  @Test
  void reminderHasNoTenant() {
    var alarms =
        ActorType.of(
                "alarm",
                Ring.class,
                () ->
                    (mailbox, ctx) -> {
                      for (Ring ring : mailbox) {
                        seen.add(tenant().orElse("nobody"));
                        if (!ring.isReminder()) {
                          ctx.remind("ring", Duration.ofSeconds(1), new Ring(true));
                        }
                      }
                    })
            .withState(Done.class)
            .durable();
    try (var system = open(alarms)) {
      Done _ =
          asTenant(
              "acme",
              () -> {
                system.actor(alarms, "1").send(new Ring(false));
                return Done.DONE;
              });
      system.advanceThrough(Duration.ofSeconds(2));
      assertEquals(List.of("acme", "nobody"), seen);
    }
  }
}
