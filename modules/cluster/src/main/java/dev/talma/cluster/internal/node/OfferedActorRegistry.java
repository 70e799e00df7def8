package dev.talma.cluster.internal.node;

import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.NameTakenException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.remote.EndListener;
import dev.talma.remote.Gateway;
import dev.talma.spi.PlainText;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The actors that this node offers, and the search for the offers of other members.
///
/// An offer is a published value of its member: the key `talma.offer.cache` has a value such as
/// `17 com.example.Cache /cache`, with the number, the protocol and the path of the actor.
///
/// *Threading*: any thread. Changes hold the lock of this object, and searches take no lock.
final class OfferedActorRegistry {
  private static final String KEY = "talma.offer.";
  private static final Pattern VALUE = Pattern.compile("(\\d{1,18}) (.+?) (/.*)", Pattern.DOTALL);
  private static final int MAX_NAME_LENGTH = 255;

  private final NodeWiring wiring;
  private final Gateway gateway;
  private final Map<String, Offer> own = new ConcurrentHashMap<>();

  private final class Offer implements Cancellable, EndListener {
    final String name;
    final ActorRef<?> actor;
    final String value;
    Runnable unwatch = () -> {};

    Offer(String name, ActorRef<?> actor, String value) {
      this.name = name;
      this.actor = actor;
      this.value = value;
    }

    @Override
    public void cancel() {
      synchronized (OfferedActorRegistry.this) {
        if (own.remove(name, this)) {
          wiring.membership.unpublish(KEY + name);
          unwatch.run();
        }
      }
    }

    @Override
    public void onEnded(ExitReason reason) {
      cancel();
    }

    @Override
    public void onMoved() {
      cancel();
    }
  }

  OfferedActorRegistry(NodeWiring wiring, Gateway gateway) {
    this.wiring = wiring;
    this.gateway = gateway;
  }

  /// See [dev.talma.cluster.Cluster#offer].
  Cancellable add(String name, Class<?> protocol, ActorRef<?> given) {
    checkName(name);
    String type = nameOf(protocol);
    ActorRef<?> actor = gateway.resolve(Objects.requireNonNull(given, "actor"));
    requireOwnActor(actor);
    String value = gateway.number(actor) + " " + type + " " + actor.path();
    return add(new Offer(name, actor, value), protocol);
  }

  private synchronized Cancellable add(Offer offer, Class<?> protocol) {
    Offer there = own.get(offer.name);
    if (there != null && there.value.equals(offer.value)) {
      return there; // the initialization code runs again after a restart
    }
    if (there != null && !there.actor.isEnding()) {
      throw new NameTakenException(
          "This node already offers %s as \"%s\", so %s was not offered. Cancel the first offer, or choose another name"
              .formatted(there.actor, PlainText.of(offer.name), offer.actor));
    }
    String key = KEY + offer.name;
    try {
      // The actor has to be reachable before a member hears of it, but not if the offer is
      // rejected.
      wiring.membership.requireRoom(key, offer.value);
    } catch (IllegalArgumentException full) {
      throw new IllegalArgumentException(
          "%s was not offered as \"%s\", because offers and published values share the 4 KiB of a member's state. Offer one actor that finds the others, or use named actors"
              .formatted(offer.actor, PlainText.of(offer.name)),
          full);
    }
    var _ = wiring.resolver.exportedActors().export(offer.actor, protocol);
    wiring.membership.publish(key, offer.value);
    own.put(offer.name, offer);
    if (there != null) {
      there.unwatch.run();
    }
    offer.unwatch = gateway.watch(offer.actor, offer);
    return offer;
  }

  private void requireOwnActor(ActorRef<?> actor) {
    if (wiring.isClient()) {
      throw new IllegalStateException(
          "This node is a client, and only a member can offer an actor. Send the reference of "
              + actor
              + " in a message");
    }
    if (wiring.resolver.isNamed(actor)) {
      throw new IllegalArgumentException(
          actor
              + " is a named actor, which can move to another node, so it cannot be offered. Each"
              + " node finds it with actor(type, name)");
    }
    if (!gateway.isLocal(actor)) {
      throw new IllegalArgumentException(
          actor + " does not run on this node. Offer it on the node that has spawned it");
    }
  }

  /// See [dev.talma.cluster.Cluster#at].
  Optional<ActorRef<?>> find(NodeId member, String name, Class<?> protocol) {
    checkName(name);
    String type = nameOf(protocol);
    return valueOf(member, name)
        .map(VALUE::matcher)
        .filter(Matcher::matches)
        .filter(value -> value.group(2).equals(type))
        .map(value -> new RemoteTarget.Single(Long.parseLong(value.group(1)), value.group(3)))
        .map(target -> wiring.resolver.unnamed(member, target));
  }

  /// The `Member` that the program has may be old, so only its id counts.
  private Optional<String> valueOf(NodeId member, String name) {
    if (wiring.driver.closeReason().isPresent()) {
      return Optional.empty();
    }
    if (member.equals(wiring.resolver.self())) {
      return Optional.ofNullable(own.get(name)).map(offer -> offer.value);
    }
    return wiring.members.all().stream()
        .filter(each -> each.id().equals(member))
        .findAny()
        .map(each -> each.state().get(KEY + name));
  }

  private static void checkName(String name) {
    int length = Objects.requireNonNull(name, "name").length();
    if (length == 0 || length > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "The name of an offer must have 1 to 255 characters, but has " + length);
    }
  }

  private String nameOf(Class<?> protocol) {
    if (!wiring.schema.knowsPartOf(Objects.requireNonNull(protocol, "protocol"))) {
      throw new IllegalArgumentException(
          protocol.getName()
              + " cannot be the protocol of an offer, because this node cannot send it. Register"
              + " it with ClusterSettings.withMessages");
    }
    return SerializableTypeRegistry.nameOf(protocol);
  }
}
