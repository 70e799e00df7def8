package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.DynamicSupervisor;
import dev.talma.otp.Registry;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.TaskSupervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/// Measures calls about one actor, while each owner and registry has 500 or 50,000 others. Prints the
/// samples `CALL-SIZE`, in microseconds.
public final class CallsProbe {
  /// The numbers of the other actors.
  public static final List<Integer> SIZES = List.of(500, 50_000);

  /// The names of the calls.
  public static final List<String> CALLS =
      List.of(
          "find",
          "find-unnamed",
          "actor",
          "status",
          "spawn",
          "kill",
          "monitor",
          "child",
          "restart",
          "task",
          "unique",
          "group");

  record Ping() implements Request<Ping, Done> {}

  private static final int WARMUPS = 3;
  private static final long ROUND = Duration.ofMillis(100).toNanos();
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Actor<Ping> ECHO = Actor.handler(() -> (ping, ctx) -> ctx.reply(ping));
  private static final ActorType<Ping> TYPE = ActorType.of("echo", Ping.class, () -> ECHO);
  private static final ChildSpec<Ping> CHILD = ChildSpec.actor("child", ECHO);

  private CallsProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    for (int size : SIZES) {
      try (var system = ActorSystem.create("calls", s -> s.withAskTimeout(PATIENCE))) {
        Map<String, Callable<?>> calls = calls(system, size);
        for (int round = -WARMUPS; round < Integer.parseInt(args[0]); round++) {
          for (String name : CALLS) {
            double micros = measure(Objects.requireNonNull(calls.get(name)));
            if (round >= 0) {
              System.out.println("sample " + name + "-" + size + " " + micros);
            }
          }
        }
      }
    }
  }

  private static double measure(Callable<?> call) throws Exception {
    long begin = System.nanoTime();
    int count = 0;
    do {
      Object _ = call.call();
      count++;
    } while (System.nanoTime() - begin < ROUND);
    return (System.nanoTime() - begin) / 1e3 / count;
  }

  private static Map<String, Callable<?>> calls(ActorSystem system, int size) {
    var dynamic = DynamicSupervisor.start(system, "dynamic", DynamicSupervisor.spec());
    var fixed = Supervisor.start(system, "fixed", Supervisor.spec(Strategy.ONE_FOR_ONE));
    var tasks = TaskSupervisor.start(system, "tasks", 2 * size);
    var unique = Registry.<String, Ping>unique(system, "unique");
    var group = Registry.<String, Ping>duplicate(system, "group");
    List<ActorRef<Ping>> all = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      all.add(system.spawn(ECHO));
      unique.register("k" + i, all.getLast());
      boolean _ = group.register("all", all.getLast());
      var _ = system.actor(TYPE, "n" + i);
      var _ = DynamicSupervisor.startChild(dynamic, CHILD);
      var _ = Supervisor.startChild(fixed, CHILD.withId("c" + i));
      var _ = tasks.start(new CountDownLatch(1)::await);
    }
    ActorRef<Ping> last = system.spawn(ECHO);
    ActorRef<Ping> named = system.spawn("named", ECHO);
    ActorRef<Ping> watcher =
        system.spawn((mailbox, ctx) -> {
          all.forEach(each -> ctx.monitor(each, _ -> new Ping()));
          all.forEach(ctx::link);
          for (Ping ping : mailbox) {
            ctx.monitor(last, _ -> new Ping()).cancel();
            ctx.link(last);
            ctx.unlink(last);
            ctx.reply(ping);
          }
        });
    Map<String, Callable<?>> calls = new HashMap<>();
    calls.put("find", () -> system.find(named.path()));
    calls.put("find-unnamed", () -> system.find(last.path()));
    calls.put("actor", () -> system.actor(TYPE, "n0").ask(new Ping()));
    calls.put("status", () -> List.of(last.waiting(), last.isAlive(), system.counters()));
    calls.put(
        "spawn",
        () -> {
          var ref = system.spawn(ECHO);
          ref.stop();
          return ref.awaitTermination(PATIENCE);
        });
    calls.put(
        "kill",
        () -> {
          try (var scope = system.scope()) {
            scope.spawn(ECHO).kill();
            return true;
          }
        });
    calls.put("monitor", () -> watcher.ask(new Ping()));
    calls.put(
        "child",
        () -> {
          DynamicSupervisor.terminateChild(dynamic, DynamicSupervisor.startChild(dynamic, CHILD));
          return true;
        });
    calls.put(
        "restart",
        () -> {
          Supervisor.terminateChild(fixed, "c0");
          return Supervisor.restartChild(fixed, "c0");
        });
    calls.put("task", () -> tasks.asyncNolink(() -> 1).join());
    calls.put(
        "unique",
        () -> {
          unique.register("own", named);
          return List.of(unique.lookup("own"), unique.keys(named), unique.unregister("own", named));
        });
    calls.put("group", () -> List.of(group.register("all", named), group.unregister("all", named)));
    return calls;
  }
}
