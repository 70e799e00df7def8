package dev.talma.upgrade;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.codec.Converters;
import dev.talma.codec.Stored;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.durable.Store;
import dev.talma.testkit.VirtualTime;
import java.util.function.Supplier;

/// The histories of beans that are stored from `version-10` on. Each of four types has had its own
/// versions of the bean `Purse`. Do not rename these types, classes and properties.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
final class Purses {
  static final String COMPUTED = "purse-computed";
  static final String RENAMED = "purse-renamed";
  static final String ORDERED = "purse-ordered";
  static final String HIDDEN = "purse-hidden";

  public abstract static class Counted {
    /// Each request raises this count, so that the bean is written.
    public int uses;
  }

  interface Plain {
    class Purse extends Counted {
      public int cents;
    }
  }

  interface WithEuros {
    class Purse extends Counted {
      public int cents = 700;

      public int getEuros() {
        return cents / 100;
      }
    }
  }

  /// The store has never seen this version.
  interface WithCurrency {
    class Purse extends Counted {
      public int cents;
      public String currency = "EUR";

      @Override
      public String toString() {
        return cents + " " + currency;
      }
    }
  }

  interface WithAlias {
    class Purse extends Counted {
      @JsonAlias("cents")
      public int balance = 700;
    }
  }

  interface WithFax {
    class Purse extends Counted {
      public int cents;
      public String fax = "555";
    }
  }

  interface WithMail {
    class Purse extends Counted {
      public int cents;
      public String mail = "eve@example.com";
    }
  }

  interface WithPin {
    class Purse extends Counted {
      @JsonIgnore @Stored private int pin;

      static Purse of(int pin) {
        var purse = new Purse();
        purse.pin = pin;
        return purse;
      }

      @Override
      public String toString() {
        return "pin " + pin;
      }
    }
  }

  private Purses() {}

  /// {@return a type that writes its state, and replies with it}
  static <S extends Counted> ActorType<Kiosks.Show> type(
      String name, Class<S> state, Supplier<S> initial) {
    return ActorType.stateful(
            name,
            Kiosks.Show.class,
            state,
            initial,
            (S purse, Kiosks.Show show, Context<Kiosks.Show> ctx) -> {
              purse.uses++;
              ctx.reply(show, purse.toString());
              return purse;
            })
        .durable();
  }

  /// Runs three deploys.
  static void write(Supplier<Store> stores) {
    Converters.useJackson();
    try {
      deploy(
          stores.get(),
          "ada",
          type(COMPUTED, WithEuros.Purse.class, WithEuros.Purse::new),
          type(RENAMED, Plain.Purse.class, Plain.Purse::new),
          type(ORDERED, WithFax.Purse.class, WithFax.Purse::new),
          type(HIDDEN, WithPin.Purse.class, () -> WithPin.Purse.of(4711)));
      deploy(
          stores.get(),
          "bob",
          type(RENAMED, WithAlias.Purse.class, WithAlias.Purse::new),
          type(ORDERED, Plain.Purse.class, Plain.Purse::new));
      deploy(stores.get(), "eve", type(ORDERED, WithMail.Purse.class, WithMail.Purse::new));
    } finally {
      JacksonSwitch.turnOff();
    }
  }

  /// Lets each type store the state of one name.
  @SafeVarargs
  @SuppressWarnings("varargs") // the system only reads the array
  private static void deploy(Store store, String name, ActorType<Kiosks.Show>... types) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), types)) {
      for (ActorType<Kiosks.Show> type : types) {
        system.actor(type, name).ask(new Kiosks.Show());
      }
    }
  }
}
