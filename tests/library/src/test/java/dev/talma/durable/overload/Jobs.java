package dev.talma.durable.overload;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Transactions;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Runs the same code of a program as stored work of each source.
final class Jobs {
  enum Source {
    REMINDER,
    MESSAGE,
    TRANSACTION,
    STEP,
    PARALLEL_STEP
  }

  interface Code {
    void run(String name, ActorSystem system) throws Exception;
  }

  sealed interface Job {}

  record Run() implements Job {}

  record Remind() implements Job, Request<Job, Done> {}

  record SendTo(List<String> names) implements Job, Request<Job, Done> {}

  private static final Duration DAY = Duration.ofDays(1);

  final Set<String> done = ConcurrentHashMap.newKeySet();
  final Set<String> undone = ConcurrentHashMap.newKeySet();
  final ActorType<Job> actors;
  final WorkflowType<String, Done> workflows;

  private final Source source;
  private final Code code;

  /// The attempts of each job, and the delay before each retry.
  private final Retry retry;

  Jobs(Source source, boolean areLoops, Code code) {
    this(source, areLoops, Retry.standard(), code);
  }

  /// @param retry for the steps; an actor type needs `withRetries`
  Jobs(Source source, boolean areLoops, Retry retry, Code code) {
    this.retry = retry;
    this.source = source;
    this.code = code;
    this.actors =
        ActorType.of(
                "job",
                Job.class,
                () ->
                    areLoops
                        ? (Actor<Job>)
                            (mailbox, ctx) -> {
                              for (Job job : mailbox) {
                                handle(job, ctx);
                              }
                            }
                        : Actor.<Job>handler(() -> this::handle))
            .withState(Integer.class)
            .durable();
    this.workflows =
        WorkflowType.resilient("order", String.class, Done.class, this::order)
            .withKeepTrying(Duration.ZERO);
  }

  private void handle(Job job, Context<Job> ctx) throws Exception {
    switch (job) {
      case Run() -> run(ctx.self().name(), ctx.system());
      case Remind remind -> {
        ctx.remind("run", Duration.ofSeconds(1), new Run());
        ctx.reply(remind);
      }
      case SendTo send -> {
        send.names.forEach(name -> ctx.system().actor(actors, name).send(new Run()));
        ctx.reply(send);
      }
    }
    ctx.save(ctx.saved(Integer.class).orElse(0) + 1);
  }

  private Done order(String name, Workflow flow) {
    ActorSystem system = flow.system();
    flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> undone.add(name)));
    return source == Source.STEP
        ? flow.step("run " + name, Done.class, _ -> run(name, system), retry.thenFail())
        : flow.async("run", Done.class, _ -> run(name, system), retry.thenFail()).get();
  }

  private Done run(String name, ActorSystem system) throws Exception {
    code.run(name, system);
    done.add(name);
    return Done.DONE;
  }

  static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
  }

  /// Stores a job for each name. The store has to be a [MemoryStore].
  void submit(ActorSystem system, List<String> names) {
    switch (source) {
      case REMINDER -> names.forEach(name -> system.actor(actors, name).ask(new Remind(), DAY));
      case MESSAGE -> system.actor(actors, "sender").ask(new SendTo(names), DAY);
      case TRANSACTION ->
          names.forEach(
              name -> Transactions.of(system).send(committing(), actors, name, new Run()));
      case STEP, PARALLEL_STEP -> names.forEach(name -> workflows.on(system, name).start(name));
    }
  }

  /// {@return a transaction that commits at once}
  private static Connection committing() {
    return (Connection)
        Proxy.newProxyInstance(
            Jobs.class.getClassLoader(),
            new Class<?>[] {Connection.class, MemoryStore.Transaction.class},
            (_, method, arguments) -> {
              if (method.getName().equals("afterCommit")) {
                ((Runnable) arguments[0]).run();
              }
              return method.getReturnType() == boolean.class ? false : null;
            });
  }

  static boolean isOverloaded(ActorSystem system) {
    return system.problems().now().stream()
        .anyMatch(each -> each.kind().name().equals("overload") && !each.subject().isEmpty());
  }
}
