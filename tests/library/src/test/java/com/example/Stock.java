package com.example;

import dev.talma.ActorType;
import dev.talma.Rejection;
import dev.talma.Request;

/// The actor of the tutorial: the number of pieces of one item.
@SuppressWarnings("serial") // the exception is never serialized
sealed interface Stock {
  record Add(int pieces) implements Stock, Request<Stock, Integer> {}

  record Take() implements Stock, Request<Stock, Integer> {}

  @Rejection
  final class SoldOut extends RuntimeException {
    SoldOut() {
      super("sold out");
    }
  }

  ActorType<Stock> TYPE =
      ActorType.stateful(
              "stock",
              Stock.class,
              Integer.class,
              () -> 0, // the first state
              (count, message, ctx) ->
                  switch (message) {
                    case Add add -> {
                      ctx.reply(add, count + add.pieces());
                      yield count + add.pieces(); // the next state
                    }
                    case Take take when count > 0 -> {
                      ctx.reply(take, count - 1);
                      yield count - 1;
                    }
                    case Take _ -> throw new SoldOut();
                  })
          .durable();
}
