package dev.talma.examples.distributed;

import static java.util.Objects.requireNonNull;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.examples.cluster.ExampleTypes;
import dev.talma.examples.cluster.Nodes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Each service regularly sends a heartbeat to a registry. When the heartbeats of a service stop,
/// the registry informs its subscribers. Services, registry and subscribers may be on any node.
///
/// In a cluster: yes. After a move, heartbeats refill the registry, and watchers subscribe again.
public final class ServiceRegistry {
  private static final Duration BEAT = Duration.ofMillis(100);
  static final Duration MISSING = Duration.ofSeconds(1);

  /// The protocol of the registry.
  public sealed interface Registry {
    /// A service regularly sends this message. The first heartbeat registers the service, so a new
    /// registry soon knows all services.
    record Heartbeat(String service, String node) implements Registry {
      /// Rejects null at the sender, because a crash would empty the registry.
      public Heartbeat {
        requireNonNull(service, "service");
        requireNonNull(node, "node");
      }
    }

    /// A timer of the registry sends this message when the registry has got no heartbeat of a
    /// service for 1 s.
    record Missing(String service, String node) implements Registry {}

    /// Asks for all services with their nodes.
    record GetServices() implements Registry, Request<Registry, Map<String, String>> {}

    /// Subscribes to the registry: from now on, the subscriber gets a notice about each change.
    /// The reply has the current services. A subscriber whose mailbox is full misses notices, and
    /// can repeat this request to catch up.
    record Subscribe(ActorRef<Notice> subscriber)
        implements Registry, Request<Registry, Map<String, String>> {
      /// Rejects null at the sender.
      public Subscribe {
        requireNonNull(subscriber, "subscriber");
      }
    }

    /// A subscriber has ended, or its node is lost.
    record Gone(ActorRef<Notice> subscriber) implements Registry {}
  }

  /// Tells a subscriber that a service is up or down.
  public record Notice(String service, String node, boolean up) {}

  /// The protocol of a service.
  public sealed interface Service {
    /// Starts the service, as any first message to a named actor does. The reply is the node of the
    /// service.
    record Start() implements Service, Request<Service, String> {}

    /// A timer of the service sends this message when the next heartbeat is due.
    record Beat() implements Service {}
  }

  /// The type of the registry. The example has only one registry, named `services`.
  public static final ActorType<Registry> REGISTRY =
      ActorType.of("registry", Registry.class, ServiceRegistry::registry)
          .withRole(ExampleTypes.ROLE)
          .withConstantInitialState(); // the heartbeats fill a new registry

  /// The type of the services. Each name stands for one service.
  public static final ActorType<Service> SERVICE =
      ActorType.of("service", Service.class, ServiceRegistry::service)
          .withRole(ExampleTypes.ROLE)
          .withConstantInitialState();

  static Actor<Service> service() {
    return (mailbox, ctx) -> {
      ActorRef<Registry> registry = ctx.system().actor(REGISTRY, "services");
      String service = ctx.self().name();
      var heartbeat = new Registry.Heartbeat(service, ctx.system().name());
      registry.send(heartbeat);
      ctx.scheduleEvery(new Service.Beat(), BEAT);
      for (var msg : mailbox) {
        switch (msg) {
          case Service.Start start -> ctx.reply(start, heartbeat.node());
          case Service.Beat() -> registry.send(heartbeat);
        }
      }
    };
  }

  static Actor<Registry> registry() {
    return (mailbox, ctx) -> {
      Map<String, String> nodes = new TreeMap<>();
      Set<ActorRef<Notice>> subscribers = new HashSet<>();
      for (var msg : mailbox) {
        switch (msg) {
          case Registry.Heartbeat(String service, String node) -> {
            ctx.timers()
                // the new timer replaces the former timer for this service
                .start(service, new Registry.Missing(service, node), MISSING);
            if (!node.equals(nodes.put(service, node))) {
              publish(subscribers, new Notice(service, node, true));
            }
          }
          case Registry.Missing(String service, String node) -> {
            nodes.remove(service);
            publish(subscribers, new Notice(service, node, false));
          }
          case Registry.GetServices get -> ctx.reply(get, Map.copyOf(nodes));
          case Registry.Subscribe subscribe -> {
            ActorRef<Notice> subscriber = subscribe.subscriber();
            if (subscribers.add(subscriber)) {
              ctx.monitor(subscriber, _ -> new Registry.Gone(subscriber));
            }
            ctx.reply(subscribe, Map.copyOf(nodes));
          }
          case Registry.Gone(ActorRef<Notice> subscriber) -> subscribers.remove(subscriber);
        }
      }
    };
  }

  private static void publish(Set<ActorRef<Notice>> subscribers, Notice notice) {
    for (var subscriber : subscribers) {
      boolean _ = subscriber.trySend(notice); // a slow subscriber must not block the registry
    }
  }

  static void main(String[] args) throws Exception {
    try (var nodes =
        Nodes.start(3, args, settings -> settings.withMessages(Notice.class), REGISTRY, SERVICE)) {
      Cluster here = nodes.here();
      Watcher watcher = new Watcher(here);

      IO.println("services start:");
      Map<String, String> up =
          watcher.start(Set.of("billing", "mail", "prices", "reviews", "search", "shipping"));
      up.forEach((name, node) -> IO.println("  " + name + " is up on " + node));

      // choose any node except the node of the registry and the node in this JVM
      String registry = here.owner(REGISTRY, "services").orElseThrow().name();
      String victim =
          up.values().stream()
              .filter(node -> !node.equals(registry) && !node.equals(here.name()))
              .findFirst()
              .orElseThrow();
      IO.println(victim + " is killed, with all its services:");
      nodes.kill(victim);
      up.values().removeIf(node -> !node.equals(victim));
      watcher.awaitLossOf(victim);
      up.forEach((name, node) -> IO.println("  " + name + " was on " + node));

      IO.println("the missing services are started again:");
      watcher
          .start(up.keySet())
          .forEach((name, node) -> IO.println("  " + name + " is up on " + node));
    }
  }

  /// Follows the notices of the registry. A registry in memory forgets its subscribers when it
  /// moves, or when its node loses its lease. So after a silence, the watcher subscribes again.
  static final class Watcher {
    private final Cluster cluster;
    private final BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();
    private final ActorRef<Notice> reader;

    /// The node of each service that is up.
    private final Map<String, String> nodes = new TreeMap<>();

    Watcher(Cluster cluster) {
      this.cluster = cluster;
      this.reader = cluster.spawn("reader", (mailbox, _) -> mailbox.forEach(notices::add));
      subscribe();
    }

    /// Starts services until all of them are up. {@return the node of each of them}
    Map<String, String> start(Set<String> services) throws InterruptedException {
      while (!nodes.keySet().containsAll(services)) {
        services.stream()
            .filter(service -> !nodes.containsKey(service))
            .forEach(service -> cluster.actor(SERVICE, service).send(new Service.Beat()));
        follow();
      }
      Map<String, String> started = new TreeMap<>(nodes);
      started.keySet().retainAll(services);
      return started;
    }

    void awaitLossOf(String node) throws InterruptedException {
      while (nodes.containsValue(node)) {
        follow();
      }
    }

    private void follow() throws InterruptedException {
      Notice notice = notices.poll(MISSING.toMillis(), TimeUnit.MILLISECONDS);
      if (notice == null) {
        subscribe();
      } else if (notice.up()) {
        nodes.put(notice.service(), notice.node());
      } else {
        nodes.remove(notice.service());
      }
    }

    private void subscribe() {
      try {
        var present = cluster.actor(REGISTRY, "services").ask(new Registry.Subscribe(reader));
        nodes.clear();
        nodes.putAll(present);
      } catch (AskException unavailable) {
        IO.println("  the registry does not answer yet: " + unavailable.getMessage());
      }
    }
  }

  private ServiceRegistry() {}
}
