package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.MINUTE;
import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Index;
import dev.talma.durable.Store;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.jdbc.StoreFeatures;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The data of durable actors that are stored from `version-9` on: the timeouts of a state machine, the
/// hash and the failure of a request, the key of a failed index, the mark of a list in a schema, and the
/// name of a cluster. The stored data have the names of these types and classes, so do not rename them.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
final class Kiosks {
  enum Seat implements Request<Seat, Done> {
    HOLD,
    PAY
  }

  sealed interface Till {}

  record Add(int cents) implements Till, Request<Till, Integer> {}

  /// Has no effect.
  record Quote(int rate) implements Till, Request<Till, Integer> {}

  record Refund() implements Till, Request<Till, Done> {}

  record Show() implements Request<Show, String> {}

  interface WithList {
    record Wishes(List<String> items) {}
  }

  interface WithSet {
    record Wishes(Set<String> items) {}
  }

  static final ActorType<Till> TILL =
      ActorType.stateful("till", Till.class, Integer.class, () -> 0, Kiosks::handle).durable();

  static final ActorType<Show> WISHES =
      wishes(WithList.Wishes.class, new WithList.Wishes(List.of("tea", "tea")));

  /// Fails for the stored list, which has only two items.
  static final Index<WithList.Wishes> THIRD_ITEM =
      Index.of("item", WithList.Wishes.class, it -> Set.of(it.items().get(2)));

  /// The timeouts that have come.
  final List<String> timeouts = new CopyOnWriteArrayList<>();

  final ActorType<Seat> seat =
      ActorType.of("seat", Seat.class, () -> GenStateMachine.actor(SeatMachine::new))
          .withGenericState(StateAndData.class, String.class, Integer.class)
          .durable();

  private final class SeatMachine extends GenStateMachine<Seat, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("free", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(Event<Seat> event, String state, Integer n) {
      switch (event) {
        case Event.Call<Seat>(Seat call) -> {
          ctx().reply(call);
          return call == Seat.PAY
              ? nextState("paid", cancelTimeout(7L), cancelTimeout(Seat.HOLD))
              : nextState(
                  "held",
                  stateTimeout(MINUTE.multipliedBy(10), "a \"late\" guest"),
                  timeout(7L, MINUTE.multipliedBy(20), Seat.PAY),
                  timeout(Seat.HOLD, MINUTE.multipliedBy(30), MINUTE));
        }
        case Event.StateTimeout<Seat>(Object content) -> timeouts.add(state + ": " + content);
        case Event.Timeout<Seat>(Object name, Object content) ->
            timeouts.add(describe(name) + ": " + describe(content));
        default -> timeouts.add(event.toString());
      }
      return keepStateAndData();
    }
  }

  private static String describe(Object value) {
    return value.getClass().getSimpleName() + " " + value;
  }

  static <S> ActorType<Show> wishes(Class<S> state, S initial) {
    return ActorType.stateful(
            "wishes",
            Show.class,
            state,
            () -> initial,
            (current, show, ctx) -> {
              ctx.reply(show, current.toString());
              return current;
            })
        .durable();
  }

  private static Integer handle(Integer total, Till message, Context<Till> ctx) {
    switch (message) {
      case Add add -> {
        ctx.reply(add, total + add.cents());
        return total + add.cents();
      }
      case Quote quote -> ctx.reply(quote, quote.rate());
      case Refund refund ->
          ctx.fail(refund, new IllegalStateException("no change", new IOException("jammed")));
    }
    return total;
  }

  /// Runs two systems, one after the other, at the instant of the last write.
  void write(Supplier<Store> stores) {
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), seat, TILL, WISHES)) {
      system.actor(seat, "12a").ask(Seat.HOLD);
      system.actor(WISHES, "ada").ask(new Show());
      ActorRef<Till> till = system.actor(TILL, "north");
      till.askOnce("receipt 1", new Add(5));
      assertThrows(AskException.class, () -> till.askOnce("refund 1", new Refund()));
    }
    Store store = stores.get();
    StoreFeatures.of(store, StoreDatabase.class).orElseThrow().claim("production", Set.of("till"));
    ActorType<Show> indexed = WISHES.withIndex(THIRD_ITEM);
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), TILL, indexed)) {
      system.actor(TILL, "north").ask(new Quote(1));
      Await.untilPasses(
          PATIENCE,
          () ->
              assertThrows(
                  IllegalStateException.class,
                  () -> system.find(indexed, THIRD_ITEM, "tea", "", 9)));
    }
  }
}
