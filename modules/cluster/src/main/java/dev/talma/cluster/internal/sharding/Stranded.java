package dev.talma.cluster.internal.sharding;

import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.Links;
import dev.talma.cluster.internal.placement.Place;
import dev.talma.cluster.internal.placement.Routing;
import dev.talma.cluster.internal.placement.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/// Saves the actors that a leaving node cannot hand over, because they share their shard with an actor
/// that is still busy on the former owner of that shard.
///
/// For example, a long job runs on node A, and its shard moves to node B. A session of the same shard
/// arrives on B, and then B leaves. The shard cannot move again while the job runs. So at the end of its
/// leave timeout, B sends the session back to A. When B has left, A keeps the session or hands it to the
/// next owner, as it does with all actors whose new owner is lost.
///
/// *Threading*: the thread that closes the node.
final class Stranded {
  /// How long the actors may take to finish their current message.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final long PAUSE_NANOS = 1_000_000;

  private final Activations activations;
  private final Handoffs handoffs;
  private final Desk desk;
  private final Links links;
  private final Routing routing;

  Stranded(Activations activations, Handoffs handoffs, Desk desk, Links links, Routing routing) {
    this.activations = activations;
    this.handoffs = handoffs;
    this.desk = desk;
    this.links = links;
    this.routing = routing;
  }

  void returnAll() {
    Map<Activation, Link> stranded = new HashMap<>();
    for (Activation each : activations.all()) {
      routing
          .formerOwner(each.to().key())
          .flatMap(links::find)
          .ifPresent(it -> stranded.put(each, it));
    }
    stranded.forEach(
        (activation, link) -> {
          activation.join(
              new Step(link.peer(), 0)); // no view has this step, so the actor stays stopped
          handoffs.leave(activation, "moved to another node", true);
        });
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (stranded.keySet().stream().anyMatch(Activation::isActive)
        && end - System.nanoTime() > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    stranded.forEach(this::send);
  }

  private void send(Activation activation, Link link) {
    if (activation.to().place(routing) == Place.HERE) {
      activation
          .send(1)
          .ifPresent(
              content -> {
                var _ = activation.refuse(); // so that the close does not report them as lost
                handoffs.send(link, activation, content);
              });
    } else if (activation
        .state()
        .isEmpty()) { // the busy actor gets these behind its waiting messages
      activation.refuse().forEach(item -> item.prepare(desk, link, false).run());
    }
  }
}
