package dev.talma.docs.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Supervision;
import dev.talma.otp.Sys;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The actors that users copy.
enum ActorProgram {
  README_COUNTER,
  DURABLE_README_COUNTER,
  SAVING_LOOP,
  DURABLE_SAVING_LOOP,
  DYNAMIC_SUPERVISOR,
  POOL,
  TUTORIAL,
  TELLER,
  SUPERVISED_SERVER,
  JOB_QUEUE,
  SESSION_MANAGER,
  CHAT_ROOM;

  static final String GALLERY = "dev.talma.examples.practical.";

  /// An outage needs a dependency, and a move needs a named actor. A caller can only leave in the
  /// middle of a request if the test can hold the actor up.
  boolean meets(ActorDay.Trouble trouble) {
    boolean isSpawned = this == SUPERVISED_SERVER || this == DYNAMIC_SUPERVISOR || this == POOL;
    boolean countsInMemory = this == README_COUNTER || this == SAVING_LOOP;
    return switch (trouble) {
      case OUTAGE -> !isSpawned && !countsInMemory;
      case JOIN_AND_LEAVE -> !isSpawned;
      case CALLERS_LEAVE -> !countsInMemory && this != POOL;
      default -> true;
    };
  }

  TaughtActor open(ActorDay.Trouble trouble) {
    return switch (this) {
      case README_COUNTER -> new TaughtCounter(TaughtCounter.README);
      case DURABLE_README_COUNTER -> new TaughtCounter(TaughtCounter.README.durable());
      case SAVING_LOOP -> new TaughtCounter(SavingLoop.COUNTER);
      case DURABLE_SAVING_LOOP -> new TaughtCounter(SavingLoop.COUNTER.durable());
      case DYNAMIC_SUPERVISOR -> new TaughtSessions();
      case POOL -> new TaughtPool();
      case TUTORIAL -> new Stock(trouble == ActorDay.Trouble.BAD_REQUESTS);
      case TELLER -> new Teller();
      case SUPERVISED_SERVER -> new Server();
      case JOB_QUEUE -> new Jobs();
      case SESSION_MANAGER -> new Sessions();
      case CHAT_ROOM -> new TaughtChat();
    };
  }

  private static final class Stock extends TaughtActor {
    private final ActorType<?> type;

    Stock(boolean hasBug) {
      var taught = (ActorType<?>) field(load("com.example.Stock"), "TYPE");
      type = hasBug ? withBug(taught) : taught;
    }

    /// No request can make the tutorial's code throw. This type has its handler and its supervision,
    /// and throws for a negative number.
    @SuppressWarnings("unchecked") // the handler belongs to the type
    private static <M> ActorType<M> withBug(ActorType<M> taught) {
      Actor<M> actor = taught.factory().apply("tea");
      var handlers = (Supplier<Handler<M>>) field(field(actor, "body"), "factory");
      Actor<M> buggy =
          Actor.handler(taught.protocol(), () -> new Buggy<>(handlers.get()))
              .supervised((Supervision) field(actor, "supervision"));
      return ActorType.of("stock", taught.protocol(), () -> buggy)
          .withState(Integer.class)
          .durable();
    }

    private record Buggy<M>(Handler<M> taught) implements Handler<M> {
      @Override
      public void init(Context<M> ctx) throws Exception {
        taught.init(ctx);
      }

      @Override
      public void handle(M message, Context<M> ctx) throws Exception {
        if (message.equals(add(-1))) {
          throw new IllegalArgumentException("a negative number");
        }
        taught.handle(message, ctx);
      }
    }

    private static Object add(int pieces) {
      return create("com.example.Stock$Add", pieces);
    }

    @Override
    List<ActorType<?>> types() {
      return List.of(type);
    }

    @Override
    CompletableFuture<?> request(ActorSystem system, int number, Duration timeout) {
      return ask(system.actor(type, name(number)), add(1), timeout);
    }

    @Override
    void badRequest(ActorSystem system, int number) {
      var _ = ask(system.actor(type, name(number)), add(-1), LONG);
    }

    @Override
    void judge(ActorSystem system, List<Integer> handled) {
      countByName(handled)
          .forEach(
              (name, count) -> assertEquals(count, number(system.actor(type, name), add(0)), name));
    }
  }

  private static final class Teller extends TaughtActor {
    private final Object program = create("TellerTransfers");
    private final ActorType<?> accounts = (ActorType<?>) field(program, "accounts");

    private static CompletableFuture<?> transfer(
        ActorSystem system, int id, String from, String to, Duration timeout) {
      return ask(
          system.find("/teller").orElseThrow(),
          create("TellerTransfers$Transfer", "t" + id, from, to, 1L),
          timeout);
    }

    private long balance(ActorSystem system, String name) {
      return number(system.actor(accounts, name), create("TellerTransfers$Add", 0L));
    }

    @Override
    List<ActorType<?>> types() {
      return List.of(accounts);
    }

    @Override
    void start(ActorSystem system) {
      system.spawn("teller", (Actor<?>) call(program, "teller"));
    }

    @Override
    CompletableFuture<?> request(ActorSystem system, int number, Duration timeout) {
      return transfer(system, number, name(number), "shop", timeout);
    }

    @Override
    void badRequest(ActorSystem system, int number) {
      var _ = transfer(system, number, name(number), "", LONG);
    }

    @Override
    void judge(ActorSystem system, List<Integer> handled) {
      List<Integer> transfers = handled.stream().distinct().toList();
      countByName(transfers)
          .forEach((name, count) -> assertEquals(-count, balance(system, name), name));
      assertEquals(transfers.size(), balance(system, "shop"), "the credits");
    }
  }

  private static final class Server extends TaughtActor {
    private final CompletableFuture<ActorRef<?>> counter = new CompletableFuture<>();

    private static Object add(int n) {
      return create("SupervisedServer$Count$Add", n);
    }

    @Override
    List<ActorType<?>> types() {
      return List.of();
    }

    @Override
    void start(ActorSystem system) {
      counter.complete((ActorRef<?>) call(create("SupervisedServer"), "startCounter", system));
    }

    @Override
    CompletableFuture<?> request(ActorSystem system, int number, Duration timeout) {
      return ask(counter.join(), add(1), timeout);
    }

    @Override
    void badRequest(ActorSystem system, int number) {
      var _ = ask(counter.join(), add(Integer.MAX_VALUE), LONG);
    }

    @Override
    boolean abandon(TestSystem system, int number, Consumer<CompletableFuture<?>> leave) {
      Sys.suspend(counter.join());
      leave.accept(request(system, number, Duration.ofSeconds(1)));
      Sys.resume(counter.join());
      return false;
    }

    @Override
    void judge(ActorSystem system, List<Integer> handled) {
      assertEquals(handled.size(), number(counter.join(), add(0)));
    }
  }

  /// The dependency is the service that the jobs call.
  private static final class Jobs extends TaughtActor {
    private final Set<String> bad = ConcurrentHashMap.newKeySet();
    private final Queue<String> done = new ConcurrentLinkedQueue<>();
    private final ActorType<?> report = (ActorType<?>) field(load(GALLERY + "JobQueue"), "REPORT");
    private final ActorType<?> jobs;
    private volatile boolean isDown;

    Jobs() {
      Class<?> work = load(GALLERY + "JobQueue$Work");
      Object service =
          Proxy.newProxyInstance(
              work.getClassLoader(),
              new Class<?>[] {work},
              (_, _, arguments) -> work((String) arguments[0]));
      jobs = (ActorType<?>) call(load(GALLERY + "JobQueue"), "jobs", service);
    }

    private boolean work(String job) throws IOException {
      if (isDown) {
        throw new IOException("503");
      }
      if (bad.contains(job)) {
        throw new IllegalArgumentException("a bad job");
      }
      return done.add(job);
    }

    @Override
    List<ActorType<?>> types() {
      return List.of(jobs, report);
    }

    @Override
    String name(int number) {
      return "job-" + number;
    }

    @Override
    CompletableFuture<?> request(ActorSystem system, int number, Duration timeout) {
      return ask(
          system.actor(jobs, name(number)), create(GALLERY + "JobQueue$Job$Submit"), timeout);
    }

    @Override
    void badRequest(ActorSystem system, int number) {
      bad.add(name(number));
      var _ = request(system, number, LONG);
    }

    @Override
    void beginOutage() {
      isDown = true;
    }

    @Override
    void meetOutage(TestSystem system) {
      system.settle();
    }

    @Override
    void endOutage() {
      isDown = false;
    }

    @Override
    void judge(ActorSystem system, List<Integer> handled) {
      List<String> good = handled.stream().distinct().map(this::name).sorted().toList();
      assertEquals(good, done.stream().sorted().toList());
      Object results =
          ask(system.actor(report, "today"), create(GALLERY + "JobQueue$Report$Read"), LONG).join();
      assertEquals(
          Stream.concat(
                  good.stream().map(it -> it + " is DONE"), bad.stream().map(it -> it + " is DEAD"))
              .sorted()
              .toList(),
          ((List<?>) field(results, "all")).stream().map(String::valueOf).sorted().toList());
    }
  }

  private static final class Sessions extends TaughtActor {
    private static final String USER = GALLERY + "SessionManager$User$";
    private final ActorType<?> users =
        (ActorType<?>) field(load(GALLERY + "SessionManager"), "USER");

    @Override
    List<ActorType<?>> types() {
      return List.of(users);
    }

    @Override
    CompletableFuture<?> request(ActorSystem system, int number, Duration timeout) {
      return ask(
          system.actor(users, name(number)), create(USER + "LogIn", Duration.ofHours(1)), timeout);
    }

    @Override
    void badRequest(ActorSystem system, int number) {
      Object withoutCookie = create(USER + "Visit", new Object[1]);
      var _ = ask(system.actor(users, name(number)), withoutCookie, LONG);
    }

    @Override
    void judge(ActorSystem system, List<Integer> handled) {
      countByName(handled)
          .forEach((name, count) ->
              assertEquals(
                  count, number(system.actor(users, name), create(USER + "CountSessions")), name));
    }
  }
}
