package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.SystemSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestActors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests programs that register one copy of a type, and pass another copy to their calls.
class TypeCopiesTest {
  record Add(int cents) implements Request<Add, Integer> {}

  private static final ActorType<Add> WALLET = wallets(0);

  private final Store store = new MemoryStore();
  private final LoggedErrors log = new LoggedErrors(Level.WARN);

  @AfterEach
  void closeLog() {
    log.close();
  }

  private static ActorType<Add> wallets(int first) {
    Actor<Add> wallet =
        Actor.stateful(
            () -> first,
            (sum, add, ctx) -> {
              ctx.reply(add, sum + add.cents());
              return sum + add.cents();
            });
    return ActorType.of("wallet", Add.class, () -> wallet).withState(Integer.class);
  }

  private void run(boolean inCluster, ActorType<?> registered, Consumer<ActorSystem> program) {
    UnaryOperator<SystemSettings> settings =
        s -> s.withStore(store).withTypes(registered).withAskTimeout(Duration.ofSeconds(30));
    if (inCluster) {
      try (var cluster = DevelopmentCluster.start(1, c -> c.withSystem(settings))) {
        program.accept(cluster.node(0));
      }
    } else {
      try (var system = ActorSystem.create("bank", settings)) {
        program.accept(system);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("N-14")
  void registeredDurableTypeStoresTheStateWithoutAWarning(boolean inCluster) {
    run(
        inCluster,
        WALLET.durable(),
        system -> {
          assertEquals(100, system.actor(WALLET, "ada").askOnce("1", new Add(100)));
          assertEquals(100, system.actor(WALLET, "ada").askOnce("1", new Add(100)));
        });
    run(
        false,
        WALLET.durable(),
        system -> assertEquals(100, system.actor(WALLET, "ada").ask(new Add(0))));
    assertEquals(List.of(), log.all("runs without"));
  }

  @Test
  @Tag("N-14")
  void stubOfADurableTypeHasToBeDurable() {
    run(
        false,
        WALLET.durable(),
        system -> {
          var ada = system.actor(WALLET, "ada");
          assertRejected(() -> system.actor(wallets(7), "ada"));
          assertEquals(0, ada.ask(new Add(0)));
          assertEquals(7, system.actor(wallets(7).durable(), "bob").ask(new Add(0)));
        });
  }

  @Test
  @Tag("N-14")
  void stubOfATypeInMemoryRunsAsItIs() {
    run(false, WALLET, system -> assertEquals(7, system.actor(wallets(7), "ada").ask(new Add(0))));
  }

  @Test
  @Tag("N-14")
  void clusterRunsItsDurableTypeForEachCopy() {
    run(
        true,
        WALLET.durable(),
        system -> assertEquals(0, system.actor(wallets(7), "ada").ask(new Add(0))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("N-14")
  void secondFormOfAnUnregisteredTypeIsRejected(boolean beginsDurable) {
    try (var system = ActorSystem.create("bank", s -> s.withStore(store))) {
      var _ = system.actor(beginsDurable ? WALLET.durable() : WALLET, "ada");
      assertRejected(() -> system.actor(beginsDurable ? WALLET : WALLET.durable(), "bob"));
    }
  }

  private static void assertRejected(Executable call) {
    String message = String.valueOf(assertThrows(IllegalStateException.class, call).getMessage());
    assertTrue(message.contains("Two actor types have the name \"wallet\", and only"), message);
  }

  @Test
  @Tag("N-14")
  void copyKeepsItsTrialMoves() {
    var starts = new AtomicInteger();
    Actor<Add> counted =
        Actor.stateful(Add.class, _ -> starts.incrementAndGet(), (_, add, _) -> add.cents());
    var type = ActorType.of("wallet", Add.class, () -> counted).withState(Integer.class);
    run(
        false,
        type.durable(),
        system -> {
          system.actor(TestActors.moving(type), "ada").send(new Add(100));
          Await.until("a trial move", () -> starts.get() > 1);
        });
    run(
        false,
        WALLET.durable(),
        system -> assertEquals(100, system.actor(WALLET, "ada").ask(new Add(0))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("N-14")
  void durableCopyOfARegisteredTypeInMemoryIsRejected(boolean inCluster) {
    run(inCluster, WALLET, system -> assertRejected(() -> system.actor(WALLET.durable(), "ada")));
  }
}
