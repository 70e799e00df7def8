package dev.talma;

import java.util.function.Consumer;

/// The handler of an actor that starts other actors and takes no messages.
record ParentHandler(Consumer<? super Context<Void>> start) implements Handler<Void> {
  @Override
  public void init(Context<Void> ctx) {
    start.accept(ctx);
  }

  @Override
  public void handle(Void message, Context<Void> ctx) {
    throw new AssertionError("there is no message of type Void");
  }
}
