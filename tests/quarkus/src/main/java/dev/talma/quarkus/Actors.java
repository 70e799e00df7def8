package dev.talma.quarkus;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import javax.sql.DataSource;

/// Starts the actor system with the service, and closes it before the pool.
@ApplicationScoped
class Actors {
  @Produces
  @Singleton
  @Startup
  ActorSystem system(DataSource source, Orders orders) {
    return ActorSystem.create(
        "shop", s -> s.withStore(Stores.postgres(source)).withTypes(orders.type().actors()));
  }

  void stop(@Observes ShutdownEvent event, ActorSystem system) {
    system.close();
  }
}
