package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.cluster.internal.link.Detour;
import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.Note;
import dev.talma.cluster.internal.link.Target;
import dev.talma.cluster.internal.placement.Place;
import dev.talma.cluster.internal.placement.Routing;
import dev.talma.remote.Parcel;
import dev.talma.remote.Stay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/// Brings messages to the actors that [stay][Stay] on their former owner. All nodes send to the new
/// owner, which keeps the messages in their order, and the former owner fetches them from there.
///
/// *Threading*: the thread of the [Mover]; any thread may call [#hold] and [#isSpared].
final class Detours {
  private final NamedActors actors;
  private final Desk desk;
  private final Mover mover;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, CompletableFuture<Boolean>> unanswered = new ConcurrentHashMap<>();
  private final Set<String> reportedTypes = new HashSet<>();

  Detours(NamedActors actors, Desk desk, Mover mover) {
    this.actors = actors;
    this.desk = desk;
    this.mover = mover;
  }

  /// {@return completes when all messages that the actors want have arrived, and says whether
  /// there were any}
  CompletableFuture<Boolean> fetch(Link link, List<Activation> busy) {
    List<Detour.Wanted> wanted = new ArrayList<>();
    for (Activation each : busy) {
      Optional<Stay> stay = stayOf(each);
      if (link.knowsDetours()) {
        stay.flatMap(it -> wanted(each.to().target(), it)).ifPresent(wanted::add);
      } else {
        stay.ifPresent(Stay::limit);
      }
    }
    return wanted.isEmpty()
        ? CompletableFuture.completedFuture(false)
        : ask(link, id -> new Detour.Fetch(id, wanted));
  }

  Optional<Stay> stayOf(Activation activation) {
    return Optional.<ActorRef<?>>ofNullable(activation.actor()).flatMap(desk.gateway()::stay);
  }

  /// Whether a message needs no detour, because an actor that is still here sends it to itself.
  boolean isSpared(NamedRoute to, Parcel parcel) {
    if (!parcel.kind().isMessage() || parcel.from().isEmpty()) {
      return false;
    }
    Activation activation = actors.activations().find(to.target());
    return activation != null
        && activation.last() == parcel.from().get()
        && stayOf(activation).map(Stay::takesOwnMessage).orElse(true);
  }

  private Optional<Detour.Wanted> wanted(Target.Named actor, Stay stay) {
    Optional<Stay.Demand> demand = stay.takeDemand();
    if (demand.isPresent()
        && stay.isOverdue()
        && mover.leaving().isEmpty()
        && reportedTypes.add(actor.type())) {
      NodeLog.staysOnOldNode(actor);
    }
    return demand.map(it -> new Detour.Wanted(actor.type(), actor.name(), it.senders()));
  }

  /// {@return completes when a node has handled all that this one has sent, and sends no further
  /// message for a named actor}
  CompletableFuture<Boolean> hold(Link link) {
    return ask(link, Detour.Hold::new);
  }

  private CompletableFuture<Boolean> ask(Link link, LongFunction<Detour> question) {
    long id = ids.incrementAndGet();
    var answer = new CompletableFuture<Boolean>();
    unanswered.put(id, answer);
    var _ = answer.whenComplete((_, _) -> unanswered.remove(id));
    tell(link, question.apply(id));
    return answer;
  }

  private void tell(Link link, Detour detour) {
    boolean _ = desk.outgoing().tell(link.peer(), new Note.OfDetour(detour));
  }

  void received(Link link, Detour detour) {
    switch (detour) {
      case Detour.Fetch(long id, List<Detour.Wanted> wanted) -> {
        List<Item> items = wanted.stream().flatMap(each -> take(link, each).stream()).toList();
        items.forEach(item -> item.prepare(desk, link, false).run());
        tell(link, new Detour.Done(id, !items.isEmpty()));
      }
      case Detour.Hold(long id) -> {
        actors.backlog().retire(link);
        tell(link, new Detour.Done(id, false));
      }
      case Detour.Done(long id, boolean hasSent) ->
          Optional.ofNullable(unanswered.get(id)).ifPresent(it -> it.complete(hasSent));
    }
  }

  private List<Item> take(Link link, Detour.Wanted wanted) {
    var target = new Target.Named(wanted.type(), wanted.name());
    Activation waiting = actors.activations().find(target);
    Routing routing = mover.routing();
    if (waiting != null
        && !link.isBusy(target)
        && waiting.to().place(routing) instanceof Place.Later
        && routing.formerOwner(waiting.to().key()).equals(Optional.of(link.peer()))) {
      return waiting.remove(
          item -> wanted.senders().map(paths -> isFrom(item, paths)).orElse(true));
    }
    return List.of();
  }

  private static boolean isFrom(Item item, Set<String> paths) {
    return item instanceof Item.OfParcel it
        && it.parcel().from().filter(sender -> paths.contains(sender.path())).isPresent();
  }
}
