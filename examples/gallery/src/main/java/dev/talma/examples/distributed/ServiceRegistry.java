package dev.talma.examples.distributed;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.examples.cluster.ExampleTypes;
import dev.talma.examples.cluster.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Each service regularly sends a heartbeat to a registry. When the heartbeats of a service stop,
/// the registry informs its subscribers. Services, registry and subscribers may be on any node.
public final class ServiceRegistry {
  private static final Duration BEAT = Duration.ofMillis(100);
  private static final Duration MISSING = Duration.ofSeconds(1);

  /// The protocol of the registry.
  public sealed interface Registry {
    /// A service regularly sends this message. The first heartbeat registers the service, so a new
    /// registry soon knows all services.
    record Heartbeat(String service, String node) implements Registry {}

    /// A timer of the registry sends this message when the registry has got no heartbeat of a
    /// service for 1 s.
    record Missing(String service, String node) implements Registry {}

    /// Asks for all services with their nodes.
    record GetServices() implements Registry, Request<Registry, Map<String, String>> {}

    /// Subscribes to the registry: from now on, the subscriber gets a notice about each change.
    record Subscribe(ActorRef<Notice> subscriber) implements Registry, Request<Registry, Done> {}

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
          .withRole(ExampleTypes.ROLE);

  /// The type of the services. Each name stands for one service.
  public static final ActorType<Service> SERVICE =
      ActorType.of("service", Service.class, ServiceRegistry::service).withRole(ExampleTypes.ROLE);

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
      List<ActorRef<Notice>> subscribers = new ArrayList<>();
      for (var msg : mailbox) {
        switch (msg) {
          case Registry.Heartbeat(String service, String node) -> {
            ctx.timers()
                // the new timer replaces the former timer for this service
                .start(service, new Registry.Missing(service, node), MISSING);
            if (!node.equals(nodes.put(service, node))) {
              subscribers.forEach(each -> each.send(new Notice(service, node, true)));
            }
          }
          case Registry.Missing(String service, String node) -> {
            nodes.remove(service);
            subscribers.forEach(each -> each.send(new Notice(service, node, false)));
          }
          case Registry.GetServices get -> ctx.reply(get, Map.copyOf(nodes));
          case Registry.Subscribe subscribe -> {
            ActorRef<Notice> subscriber = subscribe.subscriber();
            subscribers.add(subscriber);
            ctx.monitor(subscriber, _ -> new Registry.Gone(subscriber));
            ctx.reply(subscribe);
          }
          case Registry.Gone(ActorRef<Notice> subscriber) -> subscribers.remove(subscriber);
        }
      }
    };
  }

  static void main(String[] args) throws Exception {
    try (var nodes =
        Nodes.start(3, args, settings -> settings.withMessages(Notice.class), REGISTRY, SERVICE)) {
      Cluster here = nodes.here();
      BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();
      ActorRef<Notice> reader = here.spawn("reader", (mailbox, _) -> mailbox.forEach(notices::add));
      here.actor(REGISTRY, "services").ask(new Registry.Subscribe(reader));

      IO.println("services start:");
      Set<String> names = Set.of("billing", "mail", "prices", "reviews", "search", "shipping");
      Map<String, String> up = await(notices, true, start(here, names));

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
      await(notices, false, up.keySet());

      IO.println("the missing services are started again:");
      await(notices, true, start(here, up.keySet()));
    }
  }

  private static Set<String> start(Cluster cluster, Set<String> services) {
    services.forEach(service -> cluster.actor(SERVICE, service).ask(new Service.Start()));
    return services;
  }

  /// Waits until all given services are up or, if `up` is false, until all are down. Prints and
  /// returns the node of each service.
  private static Map<String, String> await(
      BlockingQueue<Notice> notices, boolean up, Set<String> services) throws InterruptedException {
    Map<String, String> nodes = new TreeMap<>();
    while (!nodes.keySet().containsAll(services)) {
      Notice notice = notices.take();
      if (notice.up() == up) {
        nodes.put(notice.service(), notice.node());
      }
    }
    nodes.forEach(
        (name, node) -> IO.println("  " + name + (up ? " is up on " : " was on ") + node));
    return nodes;
  }

  private ServiceRegistry() {}
}
