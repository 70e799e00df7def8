package dev.talma.docs.pages;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.codec.FromFields;
import dev.talma.codec.Removed;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The versions of the purse in `docs/manual/schema-evolution.md`, which splits its coins.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
final class Purses {
  private Purses() {}

  sealed interface Player {}

  /// Adds earned or bought coins. A negative number spends coins, the earned ones first.
  record Add(int coins, boolean isBought) implements Player, Request<Player, Done> {}

  record Count() implements Player, Request<Player, Coins> {}

  record Rewrite() implements Player, Request<Player, Done> {}

  record Coins(int total, int bought) {
    Coins plus(Add add) {
      int sum = total + add.coins();
      return new Coins(sum, Math.min(sum, bought + (add.isBought() ? add.coins() : 0)));
    }
  }

  static final class Before {
    record Purse(int coins) {}

    static final ActorType<Player> TYPE =
        type(
            new Purse(0),
            it -> new Coins(it.coins(), 0),
            (it, add) -> new Purse(it.coins() + add.coins()));
  }

  static final class Expanded {
    record Purse(int coins, int earned, int bought) {
      Purse { // stage 1: coins is the truth
        bought = Math.min(bought, coins);
        earned = coins - bought;
      }
    }

    static final Purse EMPTY = new Purse(0, 0, 0);

    static final ActorType<Player> TYPE =
        ActorType.stateful("purse", Player.class, Purse.class, () -> EMPTY, Expanded::handle)
            .durable()
            .withConstantInitialState()
            .withIdleTimeout(Duration.ofMinutes(2));

    private static Purse handle(Purse purse, Player message, Context<Player> ctx) {
      var coins = new Coins(purse.earned() + purse.bought(), purse.bought());
      return switch (message) {
        case Add add -> {
          ctx.reply(add);
          yield new Purse(coins.plus(add).total(), 0, coins.plus(add).bought());
        }
        case Count count -> {
          ctx.reply(count, coins);
          yield purse;
        }
        case Rewrite rewrite -> {
          if (purse != EMPTY) { // a loaded state is never this object
            ctx.save(purse); // writes even a state that has not changed
          }
          ctx.reply(rewrite);
          yield purse;
        }
      };
    }
  }

  static final class Switched {
    record Purse(int coins, int earned, int bought) {
      Purse { // stage 3: earned and bought are the truth
        coins = earned + bought;
      }

      @FromFields("coins")
      Purse(int coins) { // for the data of the first version
        this(coins, coins, 0);
      }
    }

    static final ActorType<Player> TYPE =
        type(
            new Purse(0, 0, 0),
            Switched::coins,
            (it, add) -> {
              Coins next = coins(it).plus(add);
              return new Purse(0, next.total() - next.bought(), next.bought());
            });

    private static Coins coins(Purse purse) {
      return new Coins(purse.earned() + purse.bought(), purse.bought());
    }
  }

  static final class Contracted {
    @Removed("coins")
    record Purse(int earned, int bought) {
      Purse() { // for the data of the first version
        this(neverRewritten(), 0);
      }

      static int neverRewritten() {
        throw new IllegalStateException("this purse was never rewritten");
      }
    }

    static final ActorType<Player> TYPE =
        type(
            new Purse(0, 0),
            Contracted::coins,
            (it, add) -> {
              Coins next = coins(it).plus(add);
              return new Purse(next.total() - next.bought(), next.bought());
            });

    private static Coins coins(Purse purse) {
      return new Coins(purse.earned() + purse.bought(), purse.bought());
    }
  }

  @SuppressWarnings("unchecked") // a record has no subclass
  private static <S extends Record> ActorType<Player> type(
      S empty, Function<S, Coins> coins, BiFunction<S, Add, S> adder) {
    return ActorType.stateful(
            "purse",
            Player.class,
            (Class<S>) empty.getClass(),
            () -> empty,
            (purse, message, ctx) ->
                switch (message) {
                  case Add add -> {
                    ctx.reply(add);
                    yield adder.apply(purse, add);
                  }
                  case Count count -> {
                    ctx.reply(count, coins.apply(purse));
                    yield purse;
                  }
                  case Rewrite _ -> throw new IllegalStateException("only stage 1 rewrites");
                })
        .durable()
        .withConstantInitialState();
  }
}
