package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.observation.DeadLetter;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests `ctx.sender(protocol)` for senders on another node. The host lives on the first node, and
/// all guests live on the second node.
class RemoteSenderTest {
  private static final Duration LONG = Duration.ofSeconds(40);

  enum Host {
    JOIN,
    JOIN_AS_HOST
  }

  sealed interface Guest {
    record Visit(Host how) implements Guest {}

    record Welcome() implements Guest {}
  }

  private final Queue<String> seen = new ConcurrentLinkedQueue<>();
  private final ActorType<Host> host =
      ActorType.of("host", Host.class, () -> Actor.<Host>handler(() -> this::host))
          .withRole("hosts");
  private final ActorType<Guest> guest =
      ActorType.of("guest", Guest.class, () -> guest()).withRole("guests");

  private void host(Host message, Context<Host> ctx) {
    if (message == Host.JOIN) {
      ctx.sender(Guest.class).ifPresent(guest -> guest.send(new Guest.Welcome()));
      return;
    }
    try {
      ctx.sender(Host.class).orElseThrow().send(Host.JOIN);
    } catch (IllegalArgumentException refused) {
      seen.add("refused");
    }
  }

  private Actor<Guest> guest() {
    return (mailbox, ctx) -> mailbox.forEach(message -> visit(message, ctx));
  }

  private void visit(Guest message, Context<Guest> ctx) {
    switch (message) {
      case Guest.Visit(Host how) -> ctx.system().actor(host, "inn").send(how);
      case Guest.Welcome() -> seen.add(ctx.self().name() + " is welcome");
    }
  }

  private DevelopmentCluster start() {
    var cluster = DevelopmentCluster.start(1, s -> s.withTypes(host, guest).withRoles("hosts"));
    var _ = cluster.add(s -> s.withRoles("guests"));
    return cluster;
  }

  private void awaitSeen(String... lines) {
    Await.untilPasses(LONG, () -> assertEquals(List.of(lines), seen.stream().sorted().toList()));
  }

  @Test
  @Tag("M-12")
  void namedAndUnnamedSendersGetMessages() {
    try (var cluster = start()) {
      cluster.node(1).actor(guest, "ada").send(new Guest.Visit(Host.JOIN));
      cluster.node(1).spawn("bob", guest()).send(new Guest.Visit(Host.JOIN));
      awaitSeen("ada is welcome", "bob is welcome");
    }
  }

  @Test
  @Tag("M-12")
  void wrongProtocolOfNamedSenderIsRefusedAtOnce() {
    try (var cluster = start()) {
      cluster.node(1).actor(guest, "ada").send(new Guest.Visit(Host.JOIN_AS_HOST));
      awaitSeen("refused");
    }
  }

  @Test
  @Tag("M-12")
  void nodeOfUnnamedSenderRefusesMessageOfWrongProtocol() {
    try (var cluster = start()) {
      Cluster node = cluster.node(1);
      ActorRef<Guest> bob = node.spawn("bob", Actor.handler(Guest.class, () -> this::visit));
      bob.send(new Guest.Visit(Host.JOIN_AS_HOST));
      bob.send(new Guest.Visit(Host.JOIN));
      awaitSeen("bob is welcome");
      assertEquals(1, node.counters().deadLetters(DeadLetter.Reason.NOT_UNDERSTOOD));
      assertTrue(bob.isAlive());
    }
  }
}
