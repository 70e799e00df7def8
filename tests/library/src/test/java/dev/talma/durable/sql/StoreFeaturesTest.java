package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.jdbc.StoreFeatures;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Simulation;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class StoreFeaturesTest extends OnPostgres {
  private static final String INSTANCES = "select count(*) from talma_instance where id > 0";

  private Spy.Watcher wrapper = (_, _, call) -> call.run();

  @Override
  Store newStore() {
    return Spy.on(super.newStore(), wrapper);
  }

  @Test
  @Tag("DU-47")
  void storeIsItsOwnFeatureAndAWrapperLeadsToIt() {
    var memory = new MemoryStore();
    assertSame(memory, Spy.on(memory, wrapper).feature(MemoryStore.class).orElseThrow());
    assertEquals(Optional.empty(), memory.feature(Runnable.class));
  }

  @Test
  @Tag("DU-47")
  void wrapperKeepsTheInstanceAndStillSeesEachLoad() throws SQLException {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    wrapper =
        (method, _, call) -> {
          seen.add(method);
          return call.run();
        };
    start(Shop.ACCOUNT);
    awaitHistory(system, Shop.ACCOUNT, "ann");
    assertEquals(List.of("1"), sql(INSTANCES));
    assertTrue(seen.contains("load"), seen::toString);
  }

  @Test
  @Tag("DU-47")
  void systemOfASimulationIsAnInstance() {
    try (Store store = Stores.postgres(source)) {
      Simulation.defaults()
          .withSeed(1)
          .check(trial -> {
            trial.start(store, Shop.ACCOUNT);
            var _ = trial.request(it -> it.actor(Shop.ACCOUNT, "ann").ask(new Shop.History()));
            assertEquals(List.of("1"), sql(INSTANCES));
          });
    }
  }

  @Test
  void exceptionOfAFeatureIsLoggedOnce() {
    record Feature() {}
    Store store =
        Spy.on(
            new MemoryStore(),
            (_, _, _) -> {
              throw new IllegalStateException("not forwarded");
            });
    try (var log = new LoggedErrors(Level.WARN)) {
      assertEquals(Optional.empty(), StoreFeatures.of(store, Feature.class));
      assertEquals(Optional.empty(), StoreFeatures.of(store, Feature.class));

      assertEquals(
          List.of("not forwarded"),
          log.events().stream()
              .filter(it -> it.getFormattedMessage().contains("its feature Feature"))
              .map(it -> it.getThrowableProxy().getMessage())
              .toList());
    }
  }
}
