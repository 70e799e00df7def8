package dev.talma.examples;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

/// Runs an example by its name. Without a name, lists all examples.
final class Main {

  /// All examples, in the order in which to read them. The package of an example's class is the
  /// folder with the example.
  static final List<Example> EXAMPLES =
      List.of(
          new Example("quickstart", "basics.Quickstart", "an actor that counts"),
          new Example("tour", "basics.Tour", "[STEP...]: the further steps of the README"),
          new Example("ping-pong", "basics.PingPong", "two actors that play to each other"),
          new Example("ask-pattern", "basics.AskPattern", "all ways to ask, all ways to fail"),
          new Example("parent-child", "basics.ParentChild", "children, restarts, ordered stop"),
          new Example("state-machine", "basics.StateMachine", "a door that closes by itself"),
          new Example("device-twin", "basics.DeviceTwin", "timers, children, slow work, failures"),
          new Example("router", "patterns.Routers", "a pool of workers behind one reference"),
          new Example("aggregator", "patterns.Aggregator", "ask many, reply at the deadline"),
          new Example("circuit-breaker", "patterns.CircuitBreaker", "spares a server that hangs"),
          new Example(
              "saga",
              "patterns.Saga",
              "[FILE]: books a trip or cancels all parts of it, also after kill -9"),
          new Example("pipeline", "patterns.Pipeline", "a slow stage slows down the source"),
          new Example(
              "checkout",
              "practical.Checkout",
              "[FILE]: a workflow that is killed halfway; run it twice"),
          new Example(
              "agent-loop",
              "practical.AgentLoop",
              "[FILE]: an agent with tools and an approval; run it twice"),
          new Example("chat-room", "practical.ChatRoom", "[--serve]: a chat for the browser"),
          new Example(
              "job-queue",
              "practical.JobQueue",
              "[FILE]: retries and dead jobs, also after kill -9"),
          new Example(
              "durable-counter",
              "practical.DurableCounter",
              "[FILE]: goes on counting at its next run, also after kill -9"),
          new Example("crawler", "practical.Crawler", "a rate limit and retries with Failsafe"),
          new Example("cache-ttl", "practical.CacheTtl", "entries expire, loads are shared"),
          new Example(
              "session-manager",
              "practical.SessionManager",
              "[FILE]: idle sessions end, the others survive kill -9"),
          new Example("cqrs", "practical.Cqrs", "commands, events, a read model"),
          new Example(
              "slow-shop", "practical.SlowShop", "[SECONDS]: three faults to find in the browser"),
          new Example("http-gateway", "practical.HttpGateway", "HTTP requests become asks"),
          new Example(
              "live-page", "practical.LivePage", "[--serve]: the events of an actor in a browser"),
          new Example(
              "devices",
              "practical.devices.Devices",
              "[postgres [PORT]]: devices connect over TCP to any of three nodes"),
          new Example(
              "word-count",
              "practical.wordcount.WordCount",
              "PATH...: wc -lw by a team of workers"),
          new Example(
              "distributed-counter",
              "distributed.DistributedCounter",
              "[--processes]: counters that move among nodes"),
          new Example(
              "service-registry",
              "distributed.ServiceRegistry",
              "[--processes]: notices services that are gone"),
          new Example(
              "sharded-cache",
              "distributed.ShardedCache",
              "[--processes]: a cache spread over the nodes"),
          new Example(
              "leader-election",
              "distributed.LeaderElection",
              "[--processes]: one node leads, and another one after it"),
          new Example("gen-server", "otp.GenServerCounter", "the counter as a GenServer"),
          new Example("kv-store", "otp.KeyValueStore", "a store for many clients"),
          new Example("task-queue", "otp.TaskQueue", "tasks, tried again, results in order"),
          new Example("pub-sub", "otp.PubSub", "topics and their readers"),
          new Example("supervision-tree", "otp.SupervisionTree", "a tree that heals, drawn"));

  private static final String AGENT = "[--once]: an AI agent with a chat page, on LangChain4j";
  private static final String AUCTION = "[--once]: live auctions that browsers watch";

  private static final List<String> HELP = List.of("help", "-h", "--help");

  private Main() {}

  static void main(String[] args) throws Throwable {
    if (args.length == 0 || HELP.contains(args[0])) {
      System.out.printf("usage: ./talma run NAME [ARGS...]%n%s", list());
      return;
    }
    for (Example example : EXAMPLES) {
      if (example.name().equals(args[0])) {
        example.run(List.of(args).subList(1, args.length).toArray(String[]::new));
        return;
      }
    }
    System.err.printf("There is no example named '%s'. There are:%n%s", args[0], list());
    System.exit(2);
  }

  private static String list() {
    var list = new StringBuilder();
    String folder = "";
    for (Example example : EXAMPLES) {
      if (!example.folder().equals(folder)) {
        folder = example.folder();
        list.append("%n%s%n".formatted(folder));
      }
      list.append("  %-20s %s%n".formatted(example.name(), example.summary()));
    }
    // The script starts these examples, because they are projects of their own.
    return list.append("%nSpring Boot%n  %-20s %s%n".formatted("agent", AGENT))
        .append("  %-20s %s%n".formatted("auction", AUCTION))
        .toString();
  }

  /// An example.
  ///
  /// @param name the name of the example on the command line
  /// @param type the class of the example, relative to the package of `Main`
  /// @param summary what the example shows, in one line
  record Example(String name, String type, String summary) {

    String folder() {
      return type.substring(0, type.indexOf('.'));
    }

    /// {@return the main method} As in Java itself, `main` need not be public and need not have a
    /// parameter.
    Method main() throws ClassNotFoundException {
      Class<?> example = Class.forName(Main.class.getPackageName() + "." + type);
      return Stream.of(example.getDeclaredMethods())
          .filter(method -> method.getName().equals("main"))
          .findFirst()
          .orElseThrow(() -> new IllegalStateException(example + " has no main method"));
    }

    void run(String... args) throws Throwable {
      Method main = main();
      main.setAccessible(true);
      try {
        main.invoke(null, main.getParameterCount() == 0 ? new Object[0] : new Object[] {args});
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }
}
