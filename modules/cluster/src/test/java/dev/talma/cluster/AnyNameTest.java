package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the name of a named actor can be any text.
class AnyNameTest {
  private static final List<String> NAMES =
      List.of(
          "00:1A:2B:3C:4D:5E",
          "ada@example.com",
          "Müller, Straße 7",
          "👩‍🚀 orbit",
          "a/b//c",
          "100%",
          "%2F",
          "a+b c",
          "two\nlines",
          "half \ud83d",
          "ß".repeat(255));

  sealed interface Device {
    /// Replies with four texts: the name that the factory got, the name of the actor, its path, and
    /// its node.
    record Who() implements Device, Request<Device, List<String>> {}

    record Self() implements Device, Request<Device, ActorRef<Device>> {}

    record Child(String name) implements Device, Request<Device, ActorRef<Device>> {}
  }

  private static final ActorType<Device> DEVICE =
      ActorType.of("device", Device.class, AnyNameTest::device);

  private static Actor<Device> device(String name) {
    return Actor.handler(() ->
        (message, ctx) -> {
          switch (message) {
            case Device.Who who ->
                ctx.reply(
                    who, List.of(name, ctx.self().name(), ctx.self().path(), ctx.system().name()));
            case Device.Self self -> ctx.reply(self, ctx.self());
            case Device.Child child ->
                ctx.reply(child, ctx.spawn(child.name(), device(child.name())));
          }
        });
  }

  /// Checks that actors with all given names work. {@return the nodes on which the actors live}
  private static Set<String> check(Cluster node) {
    Set<String> hosts = new HashSet<>();
    for (String name : NAMES) {
      ActorRef<Device> ref = node.actor(DEVICE, name);
      String path = ref.path();
      String host = node.owner(DEVICE, name).orElseThrow().name();
      assertEquals(List.of(name, name, path, host), ref.ask(new Device.Who()));
      assertEquals(name, ref.name());
      assertEquals(1, path.lines().count(), path);
      ActorRef<Device> sent = ref.ask(new Device.Self());
      assertEquals(name, sent.name());
      assertEquals(path, sent.path());
      assertEquals(host.equals(node.name()), node.find(path).isPresent(), path);
      hosts.add(host);
    }
    return hosts;
  }

  @Test
  @Tag("C-34")
  void anActorIsReachedByAnyNameFromEachNodeAndAfterAMove() {
    try (var cluster = DevelopmentCluster.start(2, DEVICE)) {
      for (Cluster node : cluster.nodes()) {
        assertEquals(2, check(node).size());
      }
      cluster.leave(cluster.node(1));
      assertEquals(Set.of("node-1"), check(cluster.node(0)));
    }
  }

  @Test
  @Tag("C-34")
  void childIsReachedByAnyNameFromEachNode() {
    try (var cluster = DevelopmentCluster.start(2, DEVICE)) {
      for (Cluster node : cluster.nodes()) {
        for (String name : NAMES) {
          ActorRef<Device> child =
              node.actor(DEVICE, "parent on " + node.name()).ask(new Device.Child(name));
          assertEquals(name, child.name());
          assertEquals(
              List.of(name, name, child.path()), child.ask(new Device.Who()).subList(0, 3));
        }
      }
    }
  }

  @Test
  @Tag("C-34")
  void aNameThatIsEmptyOrTooLongIsRefusedAtTheCall() {
    try (var cluster = DevelopmentCluster.start(1, DEVICE)) {
      for (String name : List.of("", "x".repeat(256))) {
        var refused =
            assertThrows(IllegalArgumentException.class, () -> cluster.actor(DEVICE, name));
        assertTrue(refused.getMessage().contains("1 to 255"), refused.getMessage());
      }
    }
  }
}
