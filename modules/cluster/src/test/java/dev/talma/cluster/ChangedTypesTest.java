package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.SystemClosedException;
import dev.talma.codec.KnownAs;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests rolling upgrades in which an actor type gets other messages, another state or another
/// role.
class ChangedTypesTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final int ACTORS = 100;

  /// The classes of the older program.
  interface Old {
    sealed interface Account {
      record Deposit(long amount) implements Old.Account, Request<Old.Account, Long> {}
    }

    record Balance(long amount) {}
  }

  /// The classes of the newer program. Other nodes know these classes by the names of the older
  /// classes, as if both programs had the same class names.
  @KnownAs("Old")
  interface New {
    sealed interface Account {
      record Deposit(long amount, String currency)
          implements New.Account, Request<New.Account, Long> {
        Deposit(long amount) {
          this(amount, "EUR");
        }
      }

      record Owner() implements New.Account, Request<New.Account, String> {}
    }

    record Balance(long amount, String owner) {
      Balance(long amount) {
        this(amount, "nobody");
      }
    }
  }

  /// Classes of a program that cannot read the states of the older program.
  @KnownAs("Old")
  interface Wrong {
    record Balance(long amount, String owner) {}
  }

  private static final ActorType<Old.Account> OLD =
      ActorType.<Old.Account>of(
              "account",
              Old.Account.class,
              () ->
                  (mailbox, ctx) -> {
                    long amount = ctx.saved(Old.Balance.class).map(Old.Balance::amount).orElse(0L);
                    for (var msg : mailbox) {
                      var deposit = (Old.Account.Deposit) msg;
                      amount += deposit.amount();
                      ctx.reply(deposit, amount);
                    }
                    ctx.save(new Old.Balance(amount));
                  })
          .withState(Old.Balance.class);

  private static final ActorType<New.Account> NEW =
      ActorType.<New.Account>of(
              "account",
              New.Account.class,
              () ->
                  (mailbox, ctx) -> {
                    var balance = ctx.saved(New.Balance.class).orElse(new New.Balance(0, "new"));
                    for (var msg : mailbox) {
                      switch (msg) {
                        case New.Account.Deposit deposit -> {
                          assertEquals("EUR", deposit.currency());
                          balance =
                              new New.Balance(balance.amount() + deposit.amount(), balance.owner());
                          ctx.reply(deposit, balance.amount());
                        }
                        case New.Account.Owner owner -> ctx.reply(owner, balance.owner());
                      }
                    }
                    ctx.save(balance);
                  })
          .withState(New.Balance.class);

  private final Map<String, Cluster> nodes = new LinkedHashMap<>();

  @AfterEach
  void close() {
    nodes.values().forEach(Cluster::close);
  }

  /// Starts a node whose seeds are the running nodes.
  private Cluster start(String name, UnaryOperator<ClusterSettings> settings) {
    String[] seeds =
        nodes.values().stream().map(node -> node.address().toString()).toArray(String[]::new);
    return Cluster.join(
        s -> settings.apply(s.withNode(name).withTiming(Timing.local()).withSeeds(seeds)));
  }

  private Cluster join(String name, UnaryOperator<ClusterSettings> settings)
      throws InterruptedException {
    nodes.put(name, start(name, settings));
    awaitAll();
    return nodes.get(name);
  }

  private void leave(String name) throws InterruptedException {
    nodes.remove(name).close();
    awaitAll();
  }

  private void awaitAll() throws InterruptedException {
    for (Cluster node : nodes.values()) {
      assertTrue(node.awaitMembers(nodes.size(), LONG), () -> node + " sees " + node.members());
    }
  }

  private static void deposit(Cluster through, long expected) {
    for (int i = 0; i < ACTORS; i++) {
      assertEquals(
          expected, through.actor(OLD, "n" + i).ask(new Old.Account.Deposit(1), LONG), "n" + i);
    }
  }

  private static Set<String> owners(Cluster node, ActorType<?> type) {
    Set<String> owners = new TreeSet<>();
    for (int i = 0; i < ACTORS; i++) {
      owners.add(node.owner(type, "n" + i).orElseThrow().name());
    }
    return owners;
  }

  @Test
  @Tag("C-29")
  @Tag("long")
  void actorsMoveBetweenNodesWithOldAndNewFields() throws InterruptedException {
    Cluster older = join("a", s -> s.withTypes(OLD));
    deposit(older, 1);
    Cluster newer = join("b", s -> s.withTypes(NEW));
    assertEquals(Set.of("a", "b"), owners(older, OLD));
    deposit(older, 2);
    for (int i = 0; i < ACTORS; i++) {
      var ref = newer.actor(NEW, "n" + i);
      assertEquals(3, ref.ask(new New.Account.Deposit(1), LONG));
      if (newer.owner(NEW, "n" + i).orElseThrow().name().equals("b")) {
        assertEquals("nobody", ref.ask(new New.Account.Owner(), LONG));
      } else {
        var refused =
            assertThrows(NotSendableException.class, () -> ref.ask(new New.Account.Owner(), LONG));
        assertTrue(refused.getMessage().contains("Owner is not known to a"), refused::getMessage);
      }
    }
    leave("b"); // the operator goes back to the older program
    deposit(older, 4);
  }

  @Test
  @Tag("C-32")
  void nodeThatCannotReadStatesOfMembersIsRefused() throws InterruptedException {
    Cluster older = join("a", s -> s.withTypes(OLD));
    deposit(older, 1);
    ActorType<Old.Account> wrong =
        ActorType.of("account", Old.Account.class, OLD.factory()).withState(Wrong.Balance.class);
    assertRefused(wrong, "Balance on this node needs the field owner, which a does not have");
    deposit(older, 2);
  }

  @Test
  @Tag("C-32")
  @Tag("long")
  void nodeWithOtherProtocolOfActorTypeIsRefused() throws InterruptedException {
    Cluster older = join("a", s -> s.withTypes(OLD));
    deposit(older, 1);
    assertRefused(
        ActorType.of("account", Chat.class, Chat::room).withConstantInitialState(),
        "The protocol of the actor type \"account\" is " + Chat.class.getName());
    deposit(older, 2);
  }

  private void assertRefused(ActorType<?> type, String why) throws InterruptedException {
    try (Cluster wrong = start("b", s -> s.withTypes(type))) {
      var refused =
          assertThrows(
              SystemClosedException.class,
              () -> {
                boolean _ = wrong.awaitReady(LONG);
              });
      String message = String.valueOf(refused.getMessage());
      assertTrue(message.startsWith("The node b cannot be a member: "), message);
      assertTrue(message.contains(why), message);
      assertTrue(wrong.awaitTermination(LONG));
    }
    assertEquals(List.of("a"), nodes.get("a").members().stream().map(Member::name).toList());
  }

  @Test
  @Tag("C-4")
  @Tag("long")
  void actorsMoveToNodesWithNewRoleWhenAllNodesHaveIt() throws InterruptedException {
    ActorType<Old.Account> next = OLD.withRole("back");
    for (String name : List.of("a", "b", "c")) {
      Cluster _ = join(name, s -> s.withTypes(OLD));
    }
    deposit(nodes.get("a"), 1);
    int deposits = 1;
    for (String name : List.of("a", "b", "c")) {
      assertEquals(Set.of("a", "b", "c"), owners(nodes.get("c"), OLD));
      leave(name);
      Cluster node =
          join(name, s -> s.withTypes(next).withRoles(name.equals("a") ? "front" : "back"));
      deposit(node, ++deposits);
    }
    Await.until(
        "all actors live on nodes with the new role",
        LONG,
        () -> nodes.values().stream().allMatch(n -> owners(n, next).equals(Set.of("b", "c"))));
    deposit(nodes.get("a"), ++deposits);
  }
}
