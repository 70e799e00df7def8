package dev.talma.examples.distributed;

import static java.util.Objects.requireNonNull;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.examples.cluster.ExampleTypes;
import dev.talma.examples.cluster.Nodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// A cache that is spread over the nodes. Each key belongs to a shard, and each shard is an actor.
/// When a node joins, some shards move to this node with their values. When a node is killed, the
/// cache loses the values on this node, and loads them again when they are needed.
///
/// In a cluster: yes, each shard is a named actor, and moves with its values.
public final class ShardedCache {
  private static final int SHARDS = 32;
  private static final int KEYS = 1_000;

  /// The protocol of a shard.
  public sealed interface Shard {
    /// Asks for a value.
    record Get(String key) implements Shard, Request<Shard, Optional<String>> {}

    /// Keeps a value.
    record Put(String key, String value) implements Shard, Request<Shard, Stats> {
      /// Rejects a bad entry at the caller. A map that contains null cannot move to another node.
      public Put {
        requireNonNull(key, "key");
        requireNonNull(value, "value");
      }
    }

    /// Asks for the statistics.
    record GetStats() implements Shard, Request<Shard, Stats> {}
  }

  /// The statistics of a shard, and its node.
  public record Stats(String node, int entries, long hits, long misses) {}

  /// The state of a shard, which moves to another node together with the shard.
  public record Contents(Map<String, String> values, long hits, long misses) {
    Contents afterRead(boolean hit) {
      return new Contents(values, hits + (hit ? 1 : 0), misses + (hit ? 0 : 1));
    }

    Stats stats(String node) {
      return new Stats(node, values.size(), hits, misses);
    }
  }

  /// The type of the shards, which have the names `shard-0`, `shard-1` and so on.
  public static final ActorType<Shard> SHARD =
      ActorType.stateful(
              "cache",
              Shard.class,
              Contents.class,
              () -> new Contents(new HashMap<>(), 0, 0),
              (contents, message, ctx) ->
                  switch (message) {
                    case Shard.Get get -> {
                      var value = Optional.ofNullable(contents.values().get(get.key()));
                      ctx.reply(get, value);
                      yield contents.afterRead(value.isPresent());
                    }
                    case Shard.Put put -> {
                      contents.values().put(put.key(), put.value());
                      ctx.reply(put, contents.stats(ctx.system().name()));
                      yield contents;
                    }
                    case Shard.GetStats get -> {
                      ctx.reply(get, contents.stats(ctx.system().name()));
                      yield contents;
                    }
                  })
          .withRole(ExampleTypes.ROLE);

  static void main(String[] args) throws Exception {
    try (var nodes = Nodes.start(3, args, SHARD)) {
      Cluster here = nodes.here();
      List<ActorRef<Shard>> shards =
          IntStream.range(0, SHARDS).mapToObj(i -> here.actor(SHARD, "shard-" + i)).toList();
      IO.println("an empty cache of " + SHARDS + " shards on 3 nodes");
      readAll(shards);
      readAll(shards);

      String joined = nodes.add();
      IO.println(joined + " joins, and gets " + held(shards, joined) + " values with their shards");
      readAll(shards);

      int lost = held(shards, "node-2");
      nodes.kill("node-2");
      IO.println("node-2 is killed, and " + lost + " values are lost");
      readAll(shards);
      readAll(shards);
    }
  }

  /// Reads every key, and loads the values that are missing.
  private static void readAll(List<ActorRef<Shard>> shards) {
    int hits = 0;
    for (int i = 0; i < KEYS; i++) {
      String key = "user-" + i;
      var shard = shards.get(Math.floorMod(key.hashCode(), shards.size()));
      if (shard.ask(new Shard.Get(key)).isPresent()) {
        hits++;
      } else {
        shard.ask(new Shard.Put(key, "the profile of " + key));
      }
    }
    IO.println("  " + KEYS + " reads: " + hits + " hits, " + (KEYS - hits) + " misses");
  }

  /// {@return how many values are on a node}
  private static int held(List<ActorRef<Shard>> shards, String node) {
    return shards.stream()
        .map(shard -> shard.ask(new Shard.GetStats()))
        .filter(stats -> stats.node().equals(node))
        .mapToInt(Stats::entries)
        .sum();
  }

  private ShardedCache() {}
}
