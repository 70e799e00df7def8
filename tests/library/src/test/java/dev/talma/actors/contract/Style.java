package dev.talma.actors.contract;

import dev.talma.Actor;
import dev.talma.ExitReason;
import dev.talma.Handler;
import java.util.function.Supplier;

/// The two styles of actors: event-driven and loop. A test contains the code of an actor once, as a
/// handler, and runs this code in both styles.
public enum Style {
  LOOP {
    @Override
    public <M> Actor<M> actor(Supplier<? extends Handler<M>> behaviour) {
      return (mailbox, ctx) -> {
        Handler<M> handler = behaviour.get();
        handler.init(ctx);
        for (M message : mailbox) {
          handler.handle(message, ctx);
        }
        handler.terminate(ExitReason.normal(), ctx);
      };
    }
  },
  HANDLER {
    @Override
    public <M> Actor<M> actor(Supplier<? extends Handler<M>> behaviour) {
      return Actor.handler(behaviour);
    }
  };

  /// {@return an actor of this style}
  ///
  /// @param behaviour creates a new handler for each run of the actor; in the loop style,
  ///   `terminate` runs after the loop
  public abstract <M> Actor<M> actor(Supplier<? extends Handler<M>> behaviour);

  /// {@return an actor of this style without code for its start and its end}
  public <M> Actor<M> of(Handler<M> behaviour) {
    return actor(() -> behaviour);
  }
}
