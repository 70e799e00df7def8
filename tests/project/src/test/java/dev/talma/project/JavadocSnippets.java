package dev.talma.project;

import static dev.talma.Selection.skip;
import static dev.talma.Selection.take;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.cluster.ClusterSettings;
import dev.talma.codec.KnownAs;
import dev.talma.observation.SystemEvent.DeadLettered;
import dev.talma.plumbing.ActorInspection;
import dev.talma.project.JavadocSnippets.News.Counted;
import dev.talma.project.JavadocSnippets.News.Lost;
import dev.talma.project.JavadocSnippets.News.Priced;
import dev.talma.project.JavadocSnippets.News.TimedOut;
import dev.talma.store.Stores;
import java.io.IOException;
import java.time.Duration;
import javax.sql.DataSource;

/// The examples in the javadoc, compiled. [DocumentationTest] compares the code with the javadoc.
@SuppressWarnings("unused")
final class JavadocSnippets {
  sealed interface Counter {
    record Increment(int amount) implements Counter {}

    record Get() implements Counter, Request<Counter, Integer> {}
  }

  record Greeting(String name) {}

  record Work() implements Request<Work, String> {}

  sealed interface Answer {
    record Pong(int id, int value) implements Answer {}
  }

  static Actor<Counter> counter() {
    return (mailbox, ctx) -> {
      int count = 0; // the state is a local variable
      for (var msg : mailbox) { // ends when the actor is asked to stop
        switch (msg) {
          case Counter.Increment(int amount) -> count += amount;
          case Counter.Get get -> ctx.reply(get, count);
        }
      }
    }; // code after the loop is the clean-up
  }

  static void handle(Greeting greeting) {}

  static void resuming(Mailbox<Greeting> mailbox, Context<Greeting> ctx) {
    for (var msg : mailbox) {
      try {
        handle(msg);
      } catch (Exception e) {
        ctx.resume(e);
      }
    }
  }

  static Actor<Greeting> greeter() {
    return Actor.handler(() -> (message, ctx) -> IO.println("Hello, " + message.name()));
  }

  static final class Stateful {
    Actor<Counter> counter =
        Actor.stateful(
            () -> 0,
            (count, message, ctx) ->
                switch (message) {
                  case Counter.Increment(int amount) -> count + amount;
                  case Counter.Get get -> {
                    ctx.reply(get, count);
                    yield count;
                  }
                });
  }

  static int next(int count, Counter message, Context<Counter> ctx) {
    return count;
  }

  static void writtenInPlace(ActorSystem system) {
    system.spawn(
        Actor.stateful(
                Counter.class,
                ctx -> {
                  ctx.scheduleEvery(new Counter.Increment(1), Duration.ofSeconds(1));
                  return 0;
                },
                (count, message, ctx) -> next(count, message, ctx))
            .supervised(Restart.always()));
    system.spawn(
        Actor.handler(Greeting.class, () -> (message, ctx) -> IO.println(message.name()))
            .supervised(Restart.always()));
  }

  static final class Counters {
    static Actor<Counter> counter() {
      return JavadocSnippets.counter();
    }
  }

  static final ActorType<Counter> COUNTER =
      ActorType.of("counter", Counter.class, Counters::counter);

  static void get(ActorSystem system) {
    ActorRef<Counter> visits = system.actor(COUNTER, "visits");
    ActorRef<Device> door = system.actor(DEVICE, "00:1A:2B:3C:4D:5E");
  }

  record Device() {}

  static final ActorType<Device> DEVICE =
      ActorType.of("device", Device.class, name -> device(name));

  static Actor<Device> device(String name) {
    return (mailbox, ctx) -> {};
  }

  static void use() {
    try (var system = ActorSystem.create("demo")) {
      ActorRef<Counter> ref = system.spawn("counter", counter());
      ref.send(new Counter.Increment(5));
      int result = ref.ask(new Counter.Get());
    }
  }

  static ActorSystem configured() {
    return ActorSystem.create("demo", s -> s.withAskTimeout(Duration.ofSeconds(1)));
  }

  static Actor<Work> worker() {
    return Actor.handler(() -> (work, ctx) -> ctx.reply(work, "done"));
  }

  static void scoped(ActorSystem system) {
    try (var scope = system.scope()) {
      var worker = scope.spawn("worker", worker());
      worker.ask(new Work());
    } // the worker is gone here
  }

  static Actor<Work> supervised() {
    return worker()
        .supervised(
            Restart.upTo(3)
                .within(Duration.ofMinutes(1))
                .backoff(Backoff.between(Duration.ofMillis(50), Duration.ofSeconds(5))));
  }

  static void select(Mailbox<Answer> mailbox) {
    int n =
        mailbox.receive(m ->
            switch (m) {
              case Answer.Pong(int id, int value) when id == 7 -> take(value);
              default -> skip();
            });
  }

  static Actor<Work> supervisedByCause() {
    return worker()
        .supervised(cause ->
            switch (cause) {
              case IOException _ -> Restart.upTo(3).within(Duration.ofMinutes(1));
              case IllegalArgumentException _ -> Supervision.resume();
              default -> Supervision.stop();
            });
  }

  static void inPlace(ActorSystem system) {
    var greeter =
        system.spawn(
            Actor.of(
                Greeting.class,
                (mailbox, ctx) -> {
                  for (var greeting : mailbox) {
                    IO.println("Hello, " + greeting.name());
                  }
                }));
  }

  static Actor<Work> store() {
    return worker();
  }

  static Actor<Work> api(ActorRef<Work> store) {
    return worker();
  }

  static final class Parent {
    Actor<Void> app =
        Actor.parent(ctx -> {
          var store = ctx.spawn("store", store().supervised(Restart.always()));
          ctx.spawn("api", api(store));
        });
  }

  record Price(String item) implements Request<Price, Integer> {}

  /// The protocol of the actor that asks.
  sealed interface News {
    record Priced(String item, int price) implements News {}

    record Counted(int count) implements News {}

    record Lost(DeadLettered event) implements News {}

    record TimedOut() implements News {}
  }

  static void asking(
      Context<News> ctx, ActorRef<Price> prices, ActorRef<Counter> counter, String item) {
    ctx.ask(prices, new Price(item), price -> new Priced(item, price));
    counter.send(new Counter.Get(), ctx.adapt(Integer.class, Counted::new));
    ctx.system().subscribe(DeadLettered.class, ctx.adapt(DeadLettered.class, Lost::new));
    ctx.timers().start("idle", new TimedOut(), Duration.ofMinutes(5)); // at each message
  }

  /// An actor that saves its state.
  static final class Saving {
    static Actor<Counter> counter() {
      return (mailbox, ctx) -> {
        int count = ctx.saved(Integer.class).orElse(0);
        for (var msg : mailbox) {
          switch (msg) {
            case Counter.Increment(int amount) -> ctx.save(count += amount);
            case Counter.Get get -> ctx.reply(get, count);
          }
        }
      };
    }
  }

  /// A protocol with a renamed message.
  interface Renamed {
    sealed interface Bank {
      @KnownAs("Deposit")
      record PayIn(@KnownAs("amount") long cents) implements Bank {}
    }
  }

  private JavadocSnippets() {}

  record Deposit(int amount) implements Request<Deposit, Integer> {}

  static int pay(ActorRef<Deposit> account) {
    int balance = account.askOnce("payment 4711", new Deposit(100));
    return balance;
  }

  static void inspect(ActorRef<?> actor) {
    ActorInspection inspection = ActorInspection.of(actor).orElseThrow();
    inspection.handling().ifPresent(handled -> IO.println(handled.message()));
    inspection.stack().forEach(IO::println);
  }

  static ClusterSettings durableNode(ClusterSettings settings, DataSource source) {
    return settings.withSystem(system -> system.withStore(Stores.postgres(source)));
  }
}
