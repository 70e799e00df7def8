package dev.talma.testkit;

import dev.talma.ActorType;
import dev.talma.plumbing.HiddenOptions;

/// Tests on one machine whether actors survive what a cluster and a store do to them.
public final class TestActors {
  private TestActors() {}

  /// {@return a copy of a type whose actors move after each message} A move runs the clean-up, stops
  /// the children, and runs the initialization code again. The actor keeps what it would keep on
  /// another node: its waiting messages, its timers with a key, and a copy of its state. A durable
  /// actor gets its state as a load would return it. As in a cluster, a move waits for each open
  /// `ctx.ask` and `ctx.async`.
  ///
  /// {@snippet :
  /// var cart = system.actor(TestActors.moving(CART), "ada");
  /// cart.ask(new Cart.Add("book"));
  /// }
  ///
  /// *Failure*: if a move would lose something, such as a timer without a key or a monitor without
  /// [dev.talma.Context#onRestore], the actor crashes with the remedy, and no actor of the type starts
  /// again. So later asks fail, and so does [TestSystem#close()].
  ///
  /// A message that the actor has caused itself since its last move, such as that of a timer from its
  /// initialization code, is followed by no move, and neither is a message that it puts on hold. A
  /// type with a state needs the artifact `talma-codec`, which `talma-store` and `talma-cluster`
  /// include.
  ///
  /// @param type the type; use only the copy in the calls of the test, and best also in `withTypes`
  /// @param <M> the type of the messages
  /// @throws IllegalStateException if the type has a state, and the codec is missing
  public static <M> ActorType<M> moving(ActorType<M> type) {
    return HiddenOptions.get().withTrialMoves(type);
  }
}
