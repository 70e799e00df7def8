package dev.talma.examples.otp;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.otp.CallResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;

/// A store of values by keys, for many clients at the same time. The server handles one message at
/// a time. So the server can read, change and write a value in one step, without a lock.
///
/// In a cluster: no, a node rejects the generic protocol `Store<R>`. See `sharded-cache` instead.
final class KeyValueStore {
  private static final int CLIENTS = 8;
  private static final int ROUNDS = 1_000;

  /// The requests to the store. The interface is sealed, so the compiler checks that the server has
  /// a case for each request.
  sealed interface Store<R> extends Request<Store<?>, R> {
    record Get(String key) implements Store<Optional<String>> {}

    /// Stores a value. The reply is the former value.
    record Put(String key, String value) implements Store<Optional<String>> {}

    /// Adds a count to the stored number. The reply is the sum.
    record Add(String key, int count) implements Store<Integer> {}
  }

  /// The server of the store. Only this server uses the map, so the server may change the map
  /// instead of making a new map.
  static final class Server extends GenServer<Store<?>, Map<String, String>> {
    @Override
    protected InitResult<Map<String, String>> init() {
      return ok(new HashMap<>());
    }

    @Override
    protected CallResult<Map<String, String>> handleCall(
        Request<Store<?>, ?> request, Map<String, String> values) {
      return switch ((Store<?>) request) {
        case Store.Get get -> reply(get, Optional.ofNullable(values.get(get.key())), values);
        case Store.Put put ->
            reply(put, Optional.ofNullable(values.put(put.key(), put.value())), values);
        case Store.Add add -> {
          int sum =
              Math.addExact(Integer.parseInt(values.getOrDefault(add.key(), "0")), add.count());
          values.put(add.key(), Integer.toString(sum));
          yield reply(add, sum, values);
        }
      };
    }
  }

  /// The server resumes after an exception. So an `Add` to a value that is not a number fails alone,
  /// and all values stay.
  static Actor<Store<?>> store() {
    return GenServer.actor(Server::new).supervised(Supervision.resume());
  }

  static void main() {
    try (var system = ActorSystem.create("store")) {
      ActorRef<Store<?>> store = system.spawn("store", store());
      try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < CLIENTS; i++) {
          clients.execute(() -> {
            for (int round = 0; round < ROUNDS; round++) {
              GenServer.call(store, new Store.Add("visits", 1));
            }
          });
        }
      } // waits for the clients
      IO.println(CLIENTS + " clients have counted " + ROUNDS + " visits each");
      IO.println("visits: " + GenServer.call(store, new Store.Get("visits")).orElseThrow());
      IO.println("before: " + GenServer.call(store, new Store.Put("visits", "0")).orElseThrow());
      IO.println("after: " + GenServer.call(store, new Store.Get("visits")).orElseThrow());
    }
  }

  private KeyValueStore() {}
}
