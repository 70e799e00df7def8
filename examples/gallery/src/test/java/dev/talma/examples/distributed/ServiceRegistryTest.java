package dev.talma.examples.distributed;

import static dev.talma.examples.distributed.ServiceRegistry.MISSING;
import static dev.talma.examples.distributed.ServiceRegistry.REGISTRY;
import static dev.talma.examples.distributed.ServiceRegistry.SERVICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Overflow;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.examples.cluster.ExampleTypes;
import dev.talma.examples.distributed.ServiceRegistry.Notice;
import dev.talma.examples.distributed.ServiceRegistry.Registry;
import dev.talma.examples.distributed.ServiceRegistry.Service;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class ServiceRegistryTest {
  @Test
  void subscriberLearnsOfAServiceThatFallsSilent(TestSystem system, Probe<Notice> subscriber) {
    var registry = system.actor(REGISTRY, "services");
    assertEquals(Map.of(), registry.ask(new Registry.Subscribe(subscriber.ref())));
    registry.send(new Registry.Heartbeat("mail", "a"));
    assertThrows(
        NullPointerException.class, () -> registry.send(new Registry.Heartbeat("mail", null)));
    subscriber.expect(new Notice("mail", "a", true));
    assertEquals(Map.of("mail", "a"), registry.ask(new Registry.GetServices()));

    system.advance(MISSING);
    subscriber.expect(new Notice("mail", "a", false));
    assertEquals(Map.of(), registry.ask(new Registry.GetServices()));
  }

  @Test
  void registryForgetsASubscriberThatHasEnded(TestSystem system, Probe<Notice> subscriber) {
    var registry = system.actor(REGISTRY, "services");
    registry.ask(new Registry.Subscribe(subscriber.ref()));
    subscriber.stop();
    system.settle();
    registry.send(new Registry.Heartbeat("mail", "a"));
    system.deadLetters().expectNone();
  }

  @Test
  void serviceStaysUpThroughAMove(TestSystem system) {
    String node = system.actor(TestActors.moving(SERVICE), "mail").ask(new Service.Start());
    system.advance(MISSING.multipliedBy(2));
    assertEquals(
        Map.of("mail", node), system.actor(REGISTRY, "services").ask(new Registry.GetServices()));
  }

  @Test
  void stalledSubscriberDelaysNoOtherSubscriber(
      TestSystem system, Gate stall, Probe<Notice> other) {
    var registry = system.actor(REGISTRY, "services");
    Actor<Notice> stalled = Actor.handler(() -> (_, _) -> stall.pass());
    registry.ask(new Registry.Subscribe(system.spawn(stalled.bounded(1, Overflow.BLOCK))));
    registry.ask(new Registry.Subscribe(other.ref()));
    for (String service : List.of("billing", "mail", "prices", "search")) {
      registry.send(new Registry.Heartbeat(service, "a"));
      other.expect(new Notice(service, "a", true));
    }
  }

  @Test
  @Tag("long")
  void watcherGoesOnWithARegistryThatHasForgottenIt() throws InterruptedException {
    try (var cluster =
        DevelopmentCluster.start(1, s -> ExampleTypes.known(s).withRoles(ExampleTypes.ROLE))) {
      Cluster node = cluster.node(0);
      var watcher = new ServiceRegistry.Watcher(node);
      assertEquals(Map.of("mail", node.name()), watcher.start(Set.of("mail")));

      end(node.actor(SERVICE, "mail"));
      end(node.actor(REGISTRY, "services"));
      watcher.awaitLossOf(node.name());
      assertEquals(Map.of("mail", node.name()), watcher.start(Set.of("mail")));
    }
  }

  @Test
  @Tag("long")
  void watcherFindsAllServicesAfterTheRegistryHasMoved() throws InterruptedException {
    try (var cluster =
        DevelopmentCluster.start(2, s -> ExampleTypes.known(s).withRoles(ExampleTypes.ROLE))) {
      var owner = cluster.node(0).owner(REGISTRY, "services").orElseThrow();
      int leaving = owner.id().equals(cluster.node(0).id()) ? 0 : 1;
      Cluster staying = cluster.node(1 - leaving);
      var watcher = new ServiceRegistry.Watcher(staying);
      assertEquals(Set.of("mail"), watcher.start(Set.of("mail")).keySet());

      cluster.leave(cluster.node(leaving));
      assertEquals(Map.of("search", staying.name()), watcher.start(Set.of("search")));
      var all = Map.of("mail", staying.name(), "search", staying.name());
      var registry = staying.actor(REGISTRY, "services");
      Await.until(
          "the registry is refilled", () -> registry.ask(new Registry.GetServices()).equals(all));
    }
  }

  private static void end(ActorRef<?> actor) {
    var exit = actor.onExit();
    actor.stop();
    var _ = exit.join();
  }
}
