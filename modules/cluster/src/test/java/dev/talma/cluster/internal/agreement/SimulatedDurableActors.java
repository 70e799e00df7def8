package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.SimulatedActors.Frame;
import dev.talma.cluster.internal.agreement.SimulatedActors.Host;
import dev.talma.cluster.internal.placement.ActorLocation;
import dev.talma.cluster.internal.placement.NamedActorKey;
import dev.talma.cluster.internal.placement.Placement;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The durable actors of one simulated node, and a client that repeats each request until it has a
/// reply.
///
/// These actors do not look at the lease of their node, and do not end when their name belongs to
/// another node. So a name often has several actors at once. Only the [SimulatedStore] decides
/// which of these actors may change the state.
final class SimulatedDurableActors {
  private static final int KEYS = 3;

  /// A request to a durable actor.
  ///
  /// @param repeated whether the actor may have handled the request before
  record Request(String key, NodeId client, long number, boolean repeated) {
    String id() {
      return client + "/" + number;
    }

    ActorId actor() {
      return new ActorId("d", key);
    }
  }

  private static final class Actor {
    final Queue<Request> waiting = new ArrayDeque<>();
    @Nullable Loaded loaded;
    long revision;
    long count;
    boolean busy;
  }

  private final NodeId self;
  private final Host host;
  private final Placement placement;
  private final Map<String, Actor> actors = new HashMap<>();
  private final Map<Long, Request> open = new LinkedHashMap<>();
  private long numbers;

  SimulatedDurableActors(NodeId self, Host host, Placement placement) {
    this.self = self;
    this.host = host;
    this.placement = placement;
  }

  // --- the client

  void tick() {
    if (!host.ledger().quiet && host.random().nextInt(4) == 0) {
      String key = "d" + host.random().nextInt(KEYS);
      send(new Request(key, self, ++numbers, false));
    }
    for (Request each : List.copyOf(open.values())) {
      if (host.random().nextInt(10) == 0) {
        send(new Request(each.key, self, each.number, true));
      }
    }
  }

  private void send(Request request) {
    open.put(request.number, request);
    ActorLocation location =
        placement.routing().locate(NamedActorKey.of("d", request.key, Optional.empty()));
    if (location instanceof ActorLocation.There(NodeId owner, _)) {
      host.send(owner, new Frame.Ask(request));
    } else if (location == ActorLocation.HERE) {
      received(request);
    }
  }

  void answered(Request request) {
    host.store().acknowledged(request.actor(), request.id());
    open.remove(request.number);
  }

  /// {@return how many requests have no reply yet}
  int open() {
    return open.size();
  }

  // --- the actors

  void received(Request request) {
    Actor actor = actors.get(request.key);
    if (actor == null) {
      actor = new Actor();
      actors.put(request.key, actor);
      load(request.actor(), actor);
    }
    actor.waiting.add(request);
    run(actor);
  }

  private void load(ActorId id, Actor actor) {
    host.store()
        .load(
            id,
            loaded ->
                host.later(
                    0,
                    () -> {
                      actor.loaded = loaded;
                      actor.revision = loaded.revision();
                      actor.count = loaded.state().map(Long::parseLong).orElse(0L);
                      run(actor);
                    }),
            () -> host.later(0, () -> load(id, actor)));
  }

  private void run(Actor actor) {
    Loaded loaded = actor.loaded;
    if (loaded == null || actor.busy) {
      return;
    }
    Request next = actor.waiting.peek();
    while (next != null && next.repeated && host.store().isHandled(next.actor(), next.id())) {
      actor.waiting.remove();
      reply(next);
      next = actor.waiting.peek();
    }
    if (next != null) {
      actor.busy = true;
      save(
          actor,
          next,
          SimulatedStore.change(
              next.actor(), loaded.epoch(), actor.revision + 1, actor.count + 1, next.id()));
    }
  }

  private void save(Actor actor, Request request, Change change) {
    host.store()
        .commit(
            change,
            outcome -> host.later(0, () -> saved(actor, request, outcome)),
            () -> host.later(20, () -> save(actor, request, change)));
  }

  private void saved(Actor actor, Request request, Store.Outcome outcome) {
    if (!(outcome instanceof Store.Outcome.Stored)) {
      actors.remove(request.key, actor); // the clients repeat the requests
      return;
    }
    actor.waiting.remove();
    actor.revision++;
    actor.count++;
    actor.busy = false;
    reply(request);
    run(actor);
  }

  private void reply(Request request) {
    if (request.client.equals(self)) {
      answered(request);
    } else {
      host.send(request.client, new Frame.Answer(request));
    }
  }
}
