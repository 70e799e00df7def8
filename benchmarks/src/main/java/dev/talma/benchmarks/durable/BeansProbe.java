package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.benchmarks.CompilerWait;
import dev.talma.benchmarks.durable.Carts.Cart;
import dev.talma.benchmarks.durable.Carts.CartBean;
import dev.talma.codec.Converters;
import dev.talma.store.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/// Measures the CPU time that a durable actor needs for a bean, beside an equal record. The store is in
/// memory, so the figures are the JVM's part.
///
/// In each round, prints `sample CASE-record N` and `sample CASE-bean N` in microseconds, and their ratio
/// as `sample CASE-cost N`. The cases are `state-1`, `state-10` and `state-100`, a change of a state with
/// so many kB of JSON, and `ask`, a request and its reply with 1 kB each.
public final class BeansProbe {
  /// The sizes of the states, in kB of JSON.
  public static final List<Integer> SIZES = List.of(1, 10, 100);

  private static final int CALLERS = 8;
  private static final Duration TURN = Duration.ofMillis(500);
  private static final CompilerWait WARM_UP = new CompilerWait(2, Duration.ofMinutes(1), 0.1);

  /// Raises the version of a cart. The reply is the new version.
  record Change() implements Request<Change, Long> {}

  sealed interface Echo {}

  record EchoRecord(Cart cart) implements Echo, Request<Echo, Cart> {}

  record EchoBean(CartBean cart) implements Echo, Request<Echo, CartBean> {}

  /// The same work with each kind of value.
  private record Case(String name, Accounts record, Accounts bean) {}

  private BeansProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws InterruptedException {
    Converters.useJackson();
    try (var system =
        ActorSystem.create(
            "carts", s -> s.withStore(new MemoryStore()).withAskTimeout(Duration.ofMinutes(1)))) {
      List<Case> cases = new ArrayList<>();
      SIZES.forEach(size -> cases.add(states(system, size)));
      cases.add(asks(system));
      WARM_UP.run(() -> measure(cases, -1));
      for (int round = 0; round < Integer.parseInt(args[0]); round++) {
        measure(cases, round);
      }
    }
  }

  private static Case states(ActorSystem system, int size) {
    ActorType<Change> records =
        ActorType.stateful(
                "record-" + size,
                Change.class,
                Cart.class,
                () -> Carts.record(size),
                (cart, change, ctx) -> {
                  ctx.reply(change, cart.version() + 1);
                  return new Cart(cart.owner(), cart.version() + 1, cart.changed(), cart.items());
                })
            .durable();
    ActorType<Change> beans =
        ActorType.stateful(
                "bean-" + size,
                Change.class,
                CartBean.class,
                () -> Carts.bean(size),
                (cart, change, ctx) -> {
                  cart.setVersion(cart.getVersion() + 1);
                  ctx.reply(change, cart.getVersion());
                  return cart;
                })
            .durable();
    return new Case(
        "state-" + size,
        caller -> system.actor(records, "c" + caller).ask(new Change()),
        caller -> system.actor(beans, "c" + caller).ask(new Change()));
  }

  /// The state stays as it is, so these asks write nothing.
  private static Case asks(ActorSystem system) {
    ActorType<Echo> echoes =
        ActorType.statefulFrom(
                "echo",
                Echo.class,
                Integer.class,
                0,
                (state, echo, ctx) -> {
                  switch (echo) {
                    case EchoRecord request -> ctx.reply(request, request.cart());
                    case EchoBean request -> ctx.reply(request, request.cart());
                  }
                  return state;
                })
            .durable();
    var record = new EchoRecord(Carts.record(1));
    var bean = new EchoBean(Carts.bean(1));
    return new Case(
        "ask",
        counted(caller -> system.actor(echoes, "c" + caller).ask(record)),
        counted(caller -> system.actor(echoes, "c" + caller).ask(bean)));
  }

  /// [Callers] expect the number of each call.
  private static Accounts counted(IntFunction<?> call) {
    var counts = new AtomicLongArray(CALLERS);
    return caller -> {
      var _ = call.apply(caller);
      return counts.incrementAndGet(caller);
    };
  }

  private static void measure(List<Case> cases, int round) throws InterruptedException {
    for (Case each : cases) {
      double record = micros(each.record);
      double bean = micros(each.bean);
      print(round, each.name + "-record", record);
      print(round, each.name + "-bean", bean);
      print(round, each.name + "-cost", bean / record);
    }
  }

  /// {@return the CPU time of this process for one call}
  private static double micros(Accounts work) throws InterruptedException {
    var calls = new LongAdder();
    long begin = CpuProbe.micros(ProcessHandle.current());
    var _ =
        Callers.run(
            caller -> {
              calls.increment();
              return work.change(caller);
            },
            CALLERS,
            TURN);
    return (CpuProbe.micros(ProcessHandle.current()) - begin) / calls.doubleValue();
  }
}
