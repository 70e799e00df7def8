package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.durable.Store;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.testkit.VirtualTime;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The data that are stored from `version-10` on: timeouts with records, a null in a list, and the marks
/// of a schema for beans and for older data. Do not rename these types and classes.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
final class Lockers {
  record Rent() implements Request<Rent, Done> {}

  record Door(int number) {}

  record Notes(List<String> lines) {}

  public static class Fee {
    public int cents = 120;
  }

  interface Renamed {
    class Fee {
      public int amount;
    }
  }

  interface Retyped {
    class Fee {
      public boolean cents;
    }
  }

  interface First {
    record Tenant(String name) {}
  }

  /// The store has accepted this version, and the tenant is still stored as the first one.
  record Tenant(String name, int visits) {
    Tenant {
      name = name.strip();
    }
  }

  /// The timeouts that have come.
  final List<String> timeouts = new CopyOnWriteArrayList<>();

  final ActorType<Rent> locker =
      ActorType.of("locker", Rent.class, () -> GenStateMachine.actor(Locker::new))
          .withGenericState(StateAndData.class, String.class, Integer.class)
          .durable();

  private final class Locker extends GenStateMachine<Rent, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("free", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(Event<Rent> event, String state, Integer n) {
      if (event instanceof Event.Call<Rent>(Rent rent)) {
        ctx().reply(rent);
        var notes = new Notes(Arrays.asList("key", null));
        return nextState(
            "rented",
            stateTimeout(ReleasedDatabase.MINUTE.multipliedBy(5), new Door(9)),
            timeout(new Door(7), ReleasedDatabase.MINUTE.multipliedBy(10), notes));
      }
      if (event instanceof Event.StateTimeout<Rent>(Object content)) {
        timeouts.add("in " + state + ": " + content);
      }
      if (event instanceof Event.Timeout<Rent>(Object name, Object content)) {
        timeouts.add(name + " " + content);
      }
      return keepStateAndData();
    }
  }

  /// {@return a type that replies with its state}
  static <S> ActorType<Kiosks.Show> showing(String name, Class<S> state, S initial) {
    return ActorType.stateful(
            name,
            Kiosks.Show.class,
            state,
            () -> initial,
            (S present, Kiosks.Show show, Context<Kiosks.Show> ctx) -> {
              ctx.save(present);
              ctx.reply(show, present.toString());
              return present;
            })
        .durable();
  }

  static ActorType<Kiosks.Show> tenants() {
    return showing("locker-tenant", Tenant.class, new Tenant("nobody", 0));
  }

  void write(Supplier<Store> stores) {
    Converters.useJackson();
    var fees = showing("locker-fee", Fee.class, new Fee());
    var first = showing("locker-tenant", First.Tenant.class, new First.Tenant(" ada "));
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), locker, fees, first)) {
      system.actor(locker, "1").ask(new Rent());
      system.actor(fees, "1").ask(new Kiosks.Show());
      system.actor(first, "ada").ask(new Kiosks.Show());
    } finally {
      JacksonSwitch.turnOff();
    }
    var tenants = tenants();
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), tenants)) {
      system.actor(tenants, "bob").ask(new Kiosks.Show());
    }
  }
}
