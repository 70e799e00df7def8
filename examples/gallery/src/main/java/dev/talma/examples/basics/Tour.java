package dev.talma.examples.basics;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.examples.basics.Quickstart.Counter;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The steps of the README after the [Quickstart]: supervision, a cluster, a durable actor and a workflow.
final class Tour {
  private static final List<String> STEPS =
      List.of("supervision", "cluster", "durable", "workflow");

  static final ActorType<Counter> COUNTER =
      ActorType.stateful(
          "counter",
          Counter.class,
          Integer.class,
          () -> 0, // the initial state
          (count, msg, ctx) ->
              switch (msg) {
                case Counter.Increment(int amount) ->
                    Math.addExact(count, amount); // the next state
                case Counter.Get get -> {
                  ctx.reply(get, count);
                  yield count;
                }
              });

  private Tour() {}

  /// @param args the steps to run; without an argument, all of them run
  static void main(String... args) {
    Path file = Path.of(System.getProperty("java.io.tmpdir"), "talma-tour.db");
    for (String step : args.length == 0 ? STEPS : List.of(args)) {
      switch (step) {
        case "supervision" -> supervision();
        case "cluster" -> cluster();
        case "durable" -> durable(file);
        case "workflow" -> workflow(file);
        default -> {
          System.err.println("There is no step named '" + step + "'. There are: " + STEPS);
          System.exit(2);
        }
      }
    }
  }

  private static void supervision() {
    try (var system = ActorSystem.create("demo")) {
      record Parse(String text) implements Request<Parse, Integer> {}
      Actor<Parse> parser =
          (mailbox, ctx) -> mailbox.forEach(it -> ctx.reply(it, Integer.parseInt(it.text())));
      var ref = system.spawn(parser.supervised(Restart.always()));
      ref.send(new Parse("five")); // crashes the parser
      IO.println(ref.ask(new Parse("5"))); // 5, from the restarted parser
    }
  }

  private static void cluster() {
    try (var cluster = DevelopmentCluster.start(3, COUNTER)) { // three nodes in one JVM
      for (var node : cluster.nodes()) {
        var visits = node.actor(COUNTER, "visits");
        visits.send(new Counter.Increment(1));
        IO.println(visits.ask(new Counter.Get())); // 1, 2, 3
      }
    }
  }

  private static void durable(Path file) {
    try (var system = ActorSystem.create("demo", s -> s.withStore(Stores.sqlite(file)))) {
      var visits = system.actor(COUNTER.durable(), "visits");
      visits.send(new Counter.Increment(1));
      IO.println("Visits: " + visits.ask(new Counter.Get())); // one more in each run
    }
  }

  static String welcome(String address, Workflow flow) {
    flow.run("greeting", key -> mail(key, address, "Welcome"));
    flow.sleep("pause", Duration.ofSeconds(1)); // or days: it holds no thread
    flow.run("tips", key -> mail(key, address, "Three tips"));
    return "welcomed";
  }

  static final WorkflowType<String, String> WELCOME =
      WorkflowType.resilient("welcome", String.class, String.class, Tour::welcome);

  private static void mail(String key, String address, String subject) {
    IO.println("Mail to " + address + ": " + subject + " (key " + key + ")");
  }

  /// A workflow runs once for each name, so a second run of the program only reads its result.
  private static void workflow(Path file) {
    try (var system =
        ActorSystem.create(
            "demo", s -> s.withStore(Stores.sqlite(file)).withTypes(WELCOME.actors()))) {
      IO.println(WELCOME.on(system, "ada").start("ada@example.com").result(Duration.ofMinutes(1)));
    }
    IO.println("To send the mails again, delete " + file);
  }
}
