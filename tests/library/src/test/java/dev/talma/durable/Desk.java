package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.SystemSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.Counters;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Durable actors whose code a test writes, on virtual time, with a store in memory. The state of
/// each actor is the list of the jobs that it has done.
public final class Desk implements AutoCloseable {
  public sealed interface Job {
    record Do(String what) implements Job {}

    /// The reply is the list of the jobs that were done before.
    record Ask(String what) implements Job, Request<Job, List<String>> {}

    record Read() implements Job, Request<Job, List<String>> {}

    /// A message that cannot be stored.
    record Odd(int value) implements Job {
      @Override
      public int value() {
        throw new IllegalStateException("this value has no text");
      }
    }

    record Report(ActorRef<String> to) implements Job {}
  }

  /// A state that cannot be stored if it has the job `unwritable`.
  record Jobs(List<String> done) {
    @Override
    public List<String> done() {
      if (done.contains("unwritable")) {
        throw new IllegalStateException("this state has no text");
      }
      return done;
    }

    Jobs and(String job) {
      return new Jobs(Stream.concat(done.stream(), Stream.of(job)).toList());
    }
  }

  public interface Code {
    void run(Context<Job> ctx) throws Exception;
  }

  /// The style of the actors, and whether they run in a cluster.
  public enum Setup {
    LOOP,
    HANDLER,
    LOOP_IN_CLUSTER,
    HANDLER_IN_CLUSTER
  }

  public final MemoryStore store = new MemoryStore();
  public final VirtualTime time = new VirtualTime();

  /// Runs at each start of an actor.
  public volatile Code atStart = _ -> {};

  /// Runs in the factory of the type, with the name of the actor.
  public volatile Consumer<String> inFactory = _ -> {};

  private final Setup setup;
  private final Map<String, Code> codes = new ConcurrentHashMap<>();
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
  private ActorType<Job> type;
  private final List<ActorType<?>> others = new ArrayList<>();
  private Store used = store;
  private ActorSystem system;

  Desk(Setup setup) {
    this.setup = setup;
    this.type = ActorType.<Job>of("desk", Job.class, this::actor).withState(Jobs.class).durable();
  }

  public void changeType(UnaryOperator<ActorType<Job>> change) {
    type = change.apply(type);
  }

  public void addType(ActorType<?> other) {
    others.add(other);
  }

  public void useStore(Store other) {
    used = other;
  }

  public ActorType<Job> type() {
    return type;
  }

  /// {@return the system, started at the first call}
  public synchronized ActorSystem system() {
    if (system == null) {
      ActorType<?>[] types =
          Stream.concat(Stream.of(type), others.stream()).toArray(ActorType<?>[]::new);
      UnaryOperator<SystemSettings> settings = s -> s.withStore(used).withTimeSource(time);
      system =
          setup.name().endsWith("CLUSTER")
              ? DevelopmentCluster.start(1, node -> node.withTypes(types).withSystem(settings))
                  .node(0)
              : ActorSystem.create("desk", s -> settings.apply(s).withTypes(types));
    }
    return system;
  }

  public void restart() {
    close();
    ActorSystem _ = system();
  }

  @Override
  public synchronized void close() {
    store.reconnect();
    store.release();
    if (system != null) {
      system.close();
      system = null;
    }
  }

  public ActorRef<Job> at(String name) {
    return system().actor(type, name);
  }

  public ActorRef<Job> at(Context<?> ctx, String name) {
    return ctx.system().actor(type, name);
  }

  /// Sets the code that runs before a job counts as done.
  public void on(String job, Code code) {
    codes.put(job, code);
  }

  /// Lets a job throw an exception at its first attempts.
  public void fail(String job, int times) {
    on(
        job,
        _ -> {
          if (attempts(job) <= times) {
            throw new IOException(job + " fails");
          }
        });
  }

  public int attempts(String job) {
    return attempts.getOrDefault(job, 0);
  }

  /// Lets an actor run code as one step, and waits until the step is stored.
  public void run(String actor, Code code) {
    String job = "step " + codes.size();
    on(job, code);
    var _ = at(actor).askAsync(new Job.Ask(job), Duration.ofDays(1)).join();
  }

  /// Lets the actor `sender` send stored messages.
  public void send(String receiver, String... jobs) {
    run("sender", ctx -> Stream.of(jobs).forEach(job -> at(ctx, receiver).send(new Job.Do(job))));
  }

  /// {@return the stored jobs of an actor, without the steps of [#run]}
  public List<String> stored(String actor) {
    String text = store.state(new ActorId("desk", actor)).orElse("");
    return Stream.of(text.substring(text.indexOf('[') + 1).replaceAll("[\"\\]}]", "").split(","))
        .filter(job -> !job.isEmpty() && !job.startsWith("step "))
        .toList();
  }

  /// Moves the clock in small steps until an assertion passes.
  public void eventually(Runnable check) {
    new ClockDriver(time).jumpUntil(Duration.ofMillis(500), check);
  }

  public void awaitStored(String actor, String... jobs) {
    eventually(() -> assertEquals(List.of(jobs), stored(actor)));
  }

  /// Waits until so many actors have crashed and ended. The next one may live already, because the
  /// search of the store starts an actor at any time before its reminder is due.
  public void awaitCrashes(int count) {
    Await.untilPasses(() -> {
      Counters counters = system().counters();
      assertEquals(count, counters.crashes(), "crashes");
      assertEquals(count, counters.started() - counters.live(), "ended actors");
    });
  }

  public ParkedWork.Item awaitParked() {
    eventually(() -> assertEquals(1, system().parkedWork().count()));
    return system().parkedWork().list(10).getFirst();
  }

  private Actor<Job> actor(String name) {
    inFactory.accept(name);
    Jobs none = new Jobs(List.of());
    if (setup.name().startsWith("HANDLER")) {
      return Actor.<Job, Jobs>stateful(Job.class, ctx -> start(ctx, none), this::handle);
    }
    return (mailbox, ctx) -> {
      Jobs jobs = start(ctx, ctx.saved(Jobs.class).orElse(none));
      for (Job job : mailbox) {
        Jobs next = handle(jobs, job, ctx);
        if (next != jobs) {
          jobs = next;
          ctx.save(next);
        }
      }
    };
  }

  private Jobs start(Context<Job> ctx, Jobs first) {
    try {
      atStart.run(ctx);
      return first;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private Jobs handle(Jobs jobs, Job job, Context<Job> ctx) throws Exception {
    switch (job) {
      case Job.Do(String what) -> {
        return work(jobs, what, ctx);
      }
      case Job.Ask ask -> {
        Jobs next = work(jobs, ask.what(), ctx);
        ctx.reply(ask, jobs.done);
        return next;
      }
      case Job.Read read -> ctx.reply(read, jobs.done);
      case Job.Report(ActorRef<String> to) -> to.send("reported");
      case Job.Odd _ -> throw new AssertionError("an odd message was sent");
    }
    return jobs;
  }

  private Jobs work(Jobs jobs, String job, Context<Job> ctx) throws Exception {
    attempts.merge(job, 1, Integer::sum);
    codes.getOrDefault(job, _ -> {}).run(ctx);
    return jobs.and(job);
  }
}
