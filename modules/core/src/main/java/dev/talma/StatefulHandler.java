package dev.talma;

import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.HandlerWrapper;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A handler whose state is one value: each message can replace this value.
final class StatefulHandler<M, S> implements Handler<M>, HandlerWrapper {
  private final Function<? super Context<M>, ? extends S> start;
  private final Actor.Step<M, S> step;
  private @Nullable S state;

  StatefulHandler(Function<? super Context<M>, ? extends S> start, Actor.Step<M, S> step) {
    this.start = start;
    this.step = Objects.requireNonNull(step, "step");
  }

  /// {@return the initialization code for a state that needs no context}
  static <M, S> Function<Context<M>, S> startWith(Supplier<? extends S> initial) {
    return ctx -> {
      BehaviourContext.of(ctx).initialStateFrom(initial);
      return initial.get();
    };
  }

  @Override
  @SuppressWarnings("unchecked") // an actor of the same type has saved this state
  public void init(Context<M> ctx) {
    state = Objects.requireNonNull(start.apply(ctx), "the initial state");
    BehaviourContext.of(ctx).stateFrom(() -> state, former -> state = (S) former);
    ctx.saved(Object.class).ifPresent(left -> state = (S) left);
  }

  @Override
  public void handle(M message, Context<M> ctx) throws Exception {
    S before = Objects.requireNonNull(state, "state");
    state =
        Objects.requireNonNull(
            step.apply(before, message, ctx),
            "The step has returned null as the next state. Use an Optional, or a value such as EMPTY");
  }

  @Override
  public Object wrapped() {
    return step;
  }

  @Override
  public @Nullable Object stateIfAny() {
    return state;
  }
}
