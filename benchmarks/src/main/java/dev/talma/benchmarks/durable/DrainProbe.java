package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;

/// Starts a system on a backlog of a million items from all sources, and asks actors of another type
/// until the backlog is gone. The backlog consists of copies of rows that a system has written.
public final class DrainProbe {
  private static final int REMINDERS = 200_000;
  private static final int SENDERS = 4_000;
  private static final int MESSAGES_OF_SENDER = 100;
  private static final int CALLS = 300_000;
  private static final int WORKFLOWS = 50_000;
  private static final int ALL = REMINDERS + SENDERS * MESSAGES_OF_SENDER + CALLS + 2 * WORKFLOWS;

  sealed interface Job {}

  record Run() implements Job {}

  record Plan(boolean sends) implements Job, Request<Job, Done> {}

  record Visit() implements Request<Visit, Integer> {}

  private final LongAdder done = new LongAdder();
  private volatile boolean prepares = true;

  private final ActorType<Job> plans = jobs("plan");
  private final ActorType<Job> sinks = jobs("sink").withSqlMessages(Run.class);

  private final ActorType<Visit> carts =
      ActorType.of(
              "cart",
              Visit.class,
              () ->
                  Actor.<Visit, Integer>stateful(
                      () -> 0,
                      (n, visit, ctx) -> {
                        ctx.reply(visit, n);
                        return n + 1;
                      }))
          .withState(Integer.class)
          .durable();

  private final WorkflowType<Boolean, Done> flows =
      WorkflowType.resilient(
              "flow",
              Boolean.class,
              Done.class,
              (sleeps, flow) -> {
                if (sleeps) {
                  flow.sleep("wait", Duration.ofSeconds(10));
                }
                flow.run("work", _ -> done.increment());
                return Done.DONE;
              })
          .withSqlStart();

  private DrainProbe() {}

  private ActorType<Job> jobs(String name) {
    return ActorType.of(name, Job.class, () -> Actor.stateful(() -> 0, this::handle))
        .withState(Integer.class)
        .durable();
  }

  private int handle(int count, Job job, Context<Job> ctx) throws InterruptedException {
    if (job instanceof Plan plan) {
      for (int i = 0; plan.sends && i < MESSAGES_OF_SENDER; i++) {
        ctx.system().actor(sinks, "s" + i % 2).send(new Run());
      }
      if (!plan.sends) {
        ctx.remind("run", Duration.ofSeconds(10), new Run());
      }
      ctx.reply(plan);
    } else if (prepares) {
      new CountDownLatch(1).await(); // the close interrupts it, and the work stays stored
    } else {
      done.increment();
    }
    return count + 1;
  }

  /// Prints the samples.
  public static void main(String... arguments) throws Exception {
    try (var database = new PostgresDatabase()) {
      var probe = new DrainProbe();
      probe.prepare(database);
      probe.drain(database);
    }
  }

  private ActorSystem start(PostgresDatabase database) {
    return ActorSystem.create(
        "drain", s -> s.withStore(database.store()).withTypes(plans, sinks, carts, flows.actors()));
  }

  private void prepare(PostgresDatabase database) throws SQLException, InterruptedException {
    try (var system = start(database)) {
      Done _ = system.actor(plans, "sender").ask(new Plan(true), Duration.ofMinutes(1));
      var sleeper = flows.on(system, "sleeper").start(true);
      while (sleeper.status().phase() != WorkflowStatus.Phase.WAITING) {
        Thread.sleep(10);
      }
      Done _ = system.actor(plans, "alarm").ask(new Plan(false));
    }
    prepares = false;
    copy(database, "alarm", REMINDERS);
    copy(database, "sender", SENDERS);
    copy(database, "sleeper", WORKFLOWS);
    database.execute(
        "select count(talma_send('sink', 'q' || i %% 10000, 'Run')) from generate_series(1, %d) as i"
            .formatted(CALLS));
    database.execute(
        "select count(talma_start('flow', 'f' || i, 'false')) from generate_series(1, %d) as i"
            .formatted(WORKFLOWS));
    database.analyze();
  }

  private static void copy(PostgresDatabase database, String name, int count) throws SQLException {
    for (String table : List.of("talma_state", "talma_timer", "talma_message", "talma_entry")) {
      database.execute(
          """
          create temp table copies as select t.*, i from %1$s as t, generate_series(2, %2$d) as i where name = '%3$s';
          update copies set name = name || i%4$s;
          alter table copies drop i;
          insert into %1$s select * from copies\
          """
              .formatted(
                  table,
                  count,
                  name,
                  table.equals("talma_message") ? ", target_name = target_name || i % 500" : ""));
    }
  }

  private void drain(PostgresDatabase database) throws InterruptedException {
    long begin = System.nanoTime();
    List<Double> millis = new ArrayList<>();
    int failed = 0;
    try (var system = start(database)) {
      while (done.sum() < ALL) {
        Thread.sleep(100);
        long asked = System.nanoTime();
        try {
          int _ = system.actor(carts, "c" + millis.size()).ask(new Visit());
        } catch (AskException _) {
          failed++;
        }
        millis.add((System.nanoTime() - asked) / 1e6);
        if (millis.size() % 50 == 0) {
          System.err.println(done + " items are done");
        }
      }
      System.out.println("sample time " + (System.nanoTime() - begin) / 1e9);
    }
    Collections.sort(millis);
    System.out.println("sample median " + millis.get(millis.size() / 2));
    System.out.println("sample slowest " + millis.getLast());
    System.out.println("sample answered " + (100 - 100.0 * failed / millis.size()));
  }
}
