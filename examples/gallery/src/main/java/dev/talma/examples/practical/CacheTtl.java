package dev.talma.examples.practical;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.TaskResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A cache that loads missing values, and forgets each value after a short time. If several callers
/// ask for the same missing value, the cache loads the value only once, and replies to all callers.
///
/// In a cluster: not as a named actor, because `Loaded` is not serializable. Spawn a cache on each
/// node.
final class CacheTtl {
  static final Duration TIME_TO_LIVE = Duration.ofMillis(300);

  /// Later callers join a running load, so a load that hangs would block its key forever.
  static final Duration LOAD_TIMEOUT = Duration.ofSeconds(10);

  sealed interface Cache {
    record Get(String key) implements Cache, Request<Cache, String> {
      public Get {
        Objects.requireNonNull(key, "key");
      }
    }

    record Loaded(String key, List<ReplyTo<String>> askers, TaskResult<String> result)
        implements Cache {}

    record Expired(String key) implements Cache {}
  }

  /// The source of the values, such as a database.
  interface Loader {
    String load(String key) throws Exception;
  }

  static Actor<Cache> cache(Loader loader, Consumer<String> onExpired) {
    return (mailbox, ctx) -> {
      Map<String, String> values = new HashMap<>();
      Map<String, List<ReplyTo<String>>> loading = new HashMap<>();
      for (var msg : mailbox) {
        try {
          switch (msg) {
            case Cache.Get get when values.containsKey(get.key()) ->
                ctx.reply(get, values.get(get.key()));
            case Cache.Get get -> {
              var askers = loading.computeIfAbsent(get.key(), key -> load(key, loader, ctx));
              askers.add(ctx.deferReply(get));
            }
            case Cache.Loaded(String key, var askers, TaskResult.Success<String>(String value)) -> {
              loading.remove(key);
              values.put(key, value);
              ctx.timers().start(key, new Cache.Expired(key), TIME_TO_LIVE); // one for each key
              askers.forEach(asker -> asker.reply(value));
            }
            case Cache.Loaded(String key, var askers, TaskResult.Failure<String> failure) -> {
              loading.remove(key);
              askers.forEach(asker -> asker.fail(failure.cause()));
            }
            case Cache.Expired(String key) -> {
              values.remove(key);
              onExpired.accept(key);
            }
          }
        } catch (RuntimeException e) {
          ctx.resume(e); // keeps the values and the running loads
        }
      }
    };
  }

  /// Starts to load a value on another thread, so that the cache can handle other messages. Returns
  /// an empty list, to which the cache adds the callers that ask for the value in the meantime.
  private static List<ReplyTo<String>> load(String key, Loader loader, Context<Cache> ctx) {
    List<ReplyTo<String>> askers = new ArrayList<>();
    ctx.async(
        () -> loader.load(key), LOAD_TIMEOUT, result -> new Cache.Loaded(key, askers, result));
    return askers;
  }

  static void main() throws InterruptedException {
    BlockingQueue<String> expired = new LinkedBlockingQueue<>();
    Loader database =
        key -> {
          IO.println("  the database is asked for " + key);
          return key.toUpperCase(Locale.ROOT);
        };
    try (var system = ActorSystem.create("cache")) {
      ActorRef<Cache> cache = system.spawn("cache", cache(database, expired::add));

      IO.println("three callers want ada at the same time");
      var replies = Stream.generate(() -> cache.askAsync(new Cache.Get("ada"))).limit(3).toList();
      replies.forEach(reply -> IO.println(reply.join()));

      IO.println(expired.take() + " has expired; the next caller gets it from the database again");
      IO.println(cache.ask(new Cache.Get("ada")));
    }
  }

  private CacheTtl() {}
}
