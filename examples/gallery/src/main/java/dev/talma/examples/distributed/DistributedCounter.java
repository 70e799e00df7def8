package dev.talma.examples.distributed;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.examples.cluster.ExampleTypes;
import dev.talma.examples.cluster.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/// Counters with names, spread over the nodes. A caller finds a counter by its name, no matter on
/// which node the counter is. When a node joins or leaves, counters move to other nodes with their
/// counts. Clients increment the counters during these moves, and each increment is counted exactly
/// once.
///
/// In a cluster: yes, each counter is a named actor, and moves with its count.
public final class DistributedCounter {

  /// The protocol.
  public sealed interface Counter {
    /// Increments the counter. The reply has the new count.
    record Increment(int amount) implements Counter, Request<Counter, Reading> {}

    /// Asks for the count.
    record Get() implements Counter, Request<Counter, Reading> {}
  }

  /// A count, and the node that the counter is on.
  public record Reading(int count, String node) {}

  /// A counter that keeps its count when the counter moves to another node. With `durable()` and a
  /// store, the count also survives the crash of a node.
  public static final ActorType<Counter> COUNTER =
      ActorType.statefulFrom(
              "counter",
              Counter.class,
              Integer.class,
              0,
              (count, message, ctx) ->
                  switch (message) {
                    case Counter.Increment increment -> {
                      int next = Math.addExact(count, increment.amount());
                      ctx.reply(increment, new Reading(next, ctx.system().name()));
                      yield next;
                    }
                    case Counter.Get get -> {
                      ctx.reply(get, new Reading(count, ctx.system().name()));
                      yield count;
                    }
                  })
          .withRole(ExampleTypes.ROLE);

  private static final int COUNTERS = 60;
  private static final int CLIENTS = 4;

  static void main(String[] args) throws Exception {
    try (var nodes = Nodes.start(3, args, COUNTER);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Cluster here = nodes.here();
      ActorRef<Counter> visits = here.actor(COUNTER, "visits");
      visits.send(new Counter.Increment(5));
      visits.send(new Counter.Increment(3));
      Reading reading = visits.ask(new Counter.Get());
      IO.println("visits: " + reading.count() + ", counted on " + reading.node());

      List<ActorRef<Counter>> counters = new ArrayList<>();
      for (int i = 0; i < COUNTERS; i++) {
        counters.add(here.actor(COUNTER, "page-" + i));
      }
      IO.println(COUNTERS + " counters: " + spread(counters));

      var enough = new AtomicBoolean();
      List<Future<Integer>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(threads.submit(client(counters, i, enough)));
      }
      IO.println(nodes.add() + " joins: " + spread(counters));
      nodes.leave("node-2");
      IO.println("node-2 leaves: " + spread(counters));
      enough.set(true);

      int answered = 0;
      for (Future<Integer> client : clients) {
        answered += client.get();
      }
      int counted = 0;
      for (ActorRef<Counter> counter : counters) {
        counted += counter.ask(new Counter.Get()).count();
      }
      IO.println("increments that got a reply meanwhile: " + answered);
      IO.println("increments that the counters have:     " + counted);
      IO.println(counted == answered ? "nothing was lost" : "THAT IS NOT THE SAME");
    }
  }

  /// A client that increments counters. The client sends the next request as soon as it gets a
  /// reply.
  private static Callable<Integer> client(
      List<ActorRef<Counter>> counters, int first, AtomicBoolean enough) {
    return () -> {
      int answered = 0;
      while (!enough.get()) {
        Reading _ = counters.get((first + answered) % COUNTERS).ask(new Counter.Increment(1));
        answered++;
      }
      return answered;
    };
  }

  /// {@return how many counters each node has}
  private static String spread(List<ActorRef<Counter>> counters) {
    return counters.stream()
        .map(counter -> counter.ask(new Counter.Get()).node())
        .collect(groupingBy(node -> node, TreeMap::new, counting()))
        .entrySet()
        .stream()
        .map(each -> each.getValue() + " on " + each.getKey())
        .collect(joining(", "));
  }

  private DistributedCounter() {}
}
