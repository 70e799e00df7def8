package dev.talma.upgrade;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.testkit.TestSystem;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Deploys one version of a state after another. Each call starts a system, and sends one request to
/// the actor "ada".
record StateDeploys(Supplier<Store> store) {
  record Next() implements Request<Next, String> {}

  /// {@return a type for a rehearsal}
  static <S> ActorType<Next> type(Class<S> state) {
    return type(state, StateDeploys::noInitialState, it -> it, Object::toString);
  }

  private static <S> S noInitialState() {
    throw new AssertionError("a rehearsal starts no actor");
  }

  private static <S> ActorType<Next> type(
      Class<S> state, Supplier<S> initial, UnaryOperator<S> change, Function<S, String> reply) {
    return ActorType.stateful(
            "account",
            Next.class,
            state,
            initial,
            (current, next, ctx) -> {
              S changed = change.apply(current);
              ctx.reply(next, reply.apply(changed));
              return changed;
            })
        .durable();
  }

  <S> void overwrite(S state) {
    change(state, _ -> state);
  }

  /// {@return the stored state as a string}
  <S> String read(S initial) {
    return change(initial, it -> it);
  }

  /// {@return the changed state as a string}
  @SuppressWarnings("unchecked") // the states of the tests are not generic
  <S> String change(S initial, UnaryOperator<S> change) {
    var type = type((Class<S>) initial.getClass(), () -> initial, change, Object::toString);
    try (var system =
        TestSystem.create(
            "bank",
            t -> t.toleratingCrashes().withSystem(s -> s.withStore(store.get()).withTypes(type)))) {
      return system.actor(type, "ada").ask(new Next());
    }
  }
}
