package dev.talma.docs.pages;

import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs one version of a program after the other, on one database and one virtual clock.
final class Deploys implements AutoCloseable {
  private final Supplier<Store> stores;
  private final VirtualTime time = new VirtualTime();
  private @Nullable TestSystem system;

  Deploys(Supplier<Store> stores) {
    this.stores = stores;
  }

  /// Kills the running version. {@return the system of the next one}
  TestSystem deploy(ActorType<?>... types) {
    close();
    system =
        TestSystem.create(
            "shop",
            test ->
                test.withTime(time)
                    .withPatience(Duration.ofSeconds(40))
                    .toleratingCrashes()
                    .withSystem(s -> s.withStore(stores.get()).withTypes(types)));
    return system;
  }

  TestSystem system() {
    return Objects.requireNonNull(system, "nothing is deployed");
  }

  /// An interrupt makes the close kill all actors, so that none stores anything more.
  @Override
  public void close() {
    if (system != null) {
      Thread.currentThread().interrupt();
      try {
        system.close();
      } finally {
        boolean _ = Thread.interrupted();
        system = null;
      }
    }
  }
}
