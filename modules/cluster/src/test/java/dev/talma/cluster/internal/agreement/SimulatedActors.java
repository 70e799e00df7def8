package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Ledger.Note;
import dev.talma.cluster.internal.placement.ActorLocation;
import dev.talma.cluster.internal.placement.NamedActorKey;
import dev.talma.cluster.internal.placement.Placement;
import dev.talma.cluster.internal.placement.PlacementAction;
import dev.talma.cluster.internal.placement.PlacementMessage;
import dev.talma.cluster.internal.placement.ShardTransfer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The named actors of one simulated node. Each actor counts its messages. This class carries out
/// the actions of a [Placement], as the package `sharding` does it for real actors.
final class SimulatedActors {
  private static final int KEYS = 10;

  /// A frame that one node sends to another node.
  sealed interface Frame {
    record SimulatedEnvelope(Note note, boolean moved) implements Frame {}

    record State(String key, long count) implements Frame {}

    record Control(PlacementMessage message) implements Frame {}

    record Ask(SimulatedDurableActors.Request request) implements Frame {}

    record Answer(SimulatedDurableActors.Request request) implements Frame {}
  }

  /// The simulated node.
  interface Host {
    boolean isValid();

    ClusterIdentity identity();

    void send(NodeId to, Frame frame);

    void report(Set<HandoffReceipt> receipt);

    void later(int millis, Runnable action);

    Random random();

    Ledger ledger();

    SimulatedStore store();
  }

  /// A name with an actor, or with waiting messages.
  private static final class Activation {
    final NamedActorKey key;
    long count;
    boolean runs;
    boolean handles;

    /// The transfer with which the actor leaves this node. `part` is the number of the part of this
    /// transfer in which the actor was sent; 0 before that.
    @Nullable ShardTransfer transfer;

    int part;
    final Queue<Note> moved = new ArrayDeque<>();
    final Queue<Note> waiting = new ArrayDeque<>();

    Activation(NamedActorKey key) {
      this.key = key;
    }
  }

  private final NodeId self;
  private final Host host;
  private final Placement placement;
  private final Map<String, Activation> activations = new HashMap<>();
  private final SimulatedDurableActors durable;

  private long numbers;
  private boolean member;

  SimulatedActors(NodeId self, Host host) {
    this.self = self;
    this.host = host;
    this.placement = new Placement(self, 1);
    this.durable = new SimulatedDurableActors(self, host, placement);
  }

  private static NamedActorKey key(String name) {
    return NamedActorKey.of("t", name, Optional.empty());
  }

  private Activation activation(String name) {
    return activations.computeIfAbsent(name, each -> new Activation(key(each)));
  }

  // --- events

  void follow(View view) {
    member = view.contains(self);
    if (!member) {
      dropAll();
      return;
    }
    Optional<View> before = placement.routing().owners().map(ShardOwners::view);
    if (before.isPresent() && !view.keeps(before.get(), self)) {
      dropAll();
    }
    perform(placement.follow(view));
  }

  /// Drops all actors of this node, because this node is no member any more.
  private void dropAll() {
    crash();
    activations.clear();
    placement.routing().owners().ifPresent(_ -> placement.onRemoved());
  }

  /// Called when this node has crashed, or when another node follows a view without this node.
  void crash() {
    for (Activation each : activations.values()) {
      host.ledger().lost(view().identity(), each.key.name());
      each.moved.forEach(host.ledger()::lost);
      each.waiting.forEach(host.ledger()::lost);
    }
  }

  void lost(Frame frame) {
    if (frame instanceof Frame.SimulatedEnvelope(Note note, boolean moved) && !moved) {
      host.ledger().lost(note);
    }
  }

  /// @param sends whether this node may send new messages
  void tick(boolean sends) {
    if (!member) {
      return;
    }
    perform(placement.onLeaseChanged(host.isValid()));
    durable.tick();
    if (sends && !host.ledger().quiet) {
      for (int i = host.random().nextInt(3); i > 0; i--) {
        send(key("k" + host.random().nextInt(KEYS)));
      }
    }
  }

  private void send(NamedActorKey key) {
    ActorLocation location = placement.routing().locate(key);
    if (location == ActorLocation.UNKNOWN || location instanceof ActorLocation.Nowhere) {
      return;
    }
    Note note = new Note(key.name(), self, ++numbers);
    host.ledger().sent(note);
    if (location instanceof ActorLocation.There(NodeId owner, _)) {
      host.send(owner, new Frame.SimulatedEnvelope(note, false));
    } else {
      take(note);
    }
  }

  private void take(Note note) {
    Activation activation = activation(note.key());
    activation.waiting.add(note);
    review(activation);
  }

  /// Starts an actor if it may run here, and lets it handle its next message.
  private void run(Activation activation) {
    if (activation.handles || activation.transfer != null) {
      return;
    }
    if (placement.routing().locate(activation.key) != ActorLocation.HERE || !host.isValid()) {
      return;
    }
    activation.runs = true;
    Queue<Note> next = activation.moved.isEmpty() ? activation.waiting : activation.moved;
    Note note = next.peek();
    if (note == null) {
      return;
    }
    activation.handles = true;
    int time = host.random().nextInt(100) == 0 ? 3000 : host.random().nextInt(5);
    host.later(time, () -> handled(activation, next, note));
  }

  private void handled(Activation activation, Queue<Note> from, Note note) {
    if (activations.get(note.key()) != activation) {
      return; // this node has dropped the actor
    }
    if (!host.isValid()) {
      host.later(50, () -> handled(activation, from, note)); // no output without a lease
      return;
    }
    activation.handles = false;
    from.remove();
    host.ledger().handled(note, activation.count, self, host.identity());
    activation.count++;
    if (activation.transfer == null) {
      run(activation);
    } else {
      perform(placement.onActorsReady(activation.transfer));
    }
  }

  // --- links

  void greet(NodeId peer) {
    if (placement.routing().owners().isPresent() && view().contains(peer)) {
      host.send(
          peer,
          new Frame.Control(new PlacementMessage.Follows(view().identity(), view().number())));
    }
  }

  boolean canTake(Frame frame) {
    return !(frame
            instanceof
            Frame.Control(PlacementMessage.Follows(ClusterIdentity identity, long number)))
        || placement.routing().follows(identity, number);
  }

  void received(NodeId from, Frame frame) {
    boolean isEnvelope = frame instanceof Frame.SimulatedEnvelope || frame instanceof Frame.State;
    if (!member || (isEnvelope && placement.isOutdated(from))) {
      lost(frame);
      return;
    }
    switch (frame) {
      case Frame.Control(PlacementMessage message) -> perform(placement.onMessage(from, message));
      case Frame.Ask(SimulatedDurableActors.Request request) -> durable.received(request);
      case Frame.Answer(SimulatedDurableActors.Request request) -> durable.answered(request);
      case Frame.State(String key, long count) -> {
        Activation activation = activation(key);
        activation.moved.clear(); // a former owner may have been lost in the middle of its transfer
        activation.count = count;
      }
      case Frame.SimulatedEnvelope(Note note, boolean moved) -> {
        if (moved) {
          activation(note.key()).moved.add(note);
        } else if (placement.routing().locate(key(note.key()))
                instanceof ActorLocation.There(NodeId owner, ShardTransfer transfer)
            && transfer == null) {
          throw new IllegalStateException(note + " belongs to " + owner + ", not to " + self);
        } else {
          take(note);
        }
      }
    }
  }

  private View view() {
    return placement.routing().owners().orElseThrow().view();
  }

  boolean hasLeft() {
    return !member || placement.hasLeft();
  }

  /// {@return how many requests to durable actors have no reply yet}
  int open() {
    return durable.open();
  }

  // --- actions

  private void perform(List<PlacementAction> actions) {
    for (PlacementAction action : actions) {
      switch (action) {
        case PlacementAction.Tell(NodeId peer, PlacementMessage message) ->
            host.send(peer, new Frame.Control(message));
        case PlacementAction.Depart(ShardTransfer transfer) -> {
          join(transfer);
          perform(placement.onActorsReady(transfer));
        }
        case PlacementAction.Send(ShardTransfer transfer, int part) -> send(transfer, part);
        case PlacementAction.Drop(ShardTransfer transfer, int part) -> drop(transfer, part);
        case PlacementAction.Cancel(ShardTransfer transfer) -> {
          for (Activation each : activations.values()) {
            if (transfer.equals(each.transfer)) {
              each.transfer = null;
              each.part = 0;
            }
          }
        }
        case PlacementAction.Review() -> List.copyOf(activations.values()).forEach(this::review);
        case PlacementAction.Report(Set<HandoffReceipt> all) -> host.report(all);
      }
    }
  }

  private void join(ShardTransfer transfer) {
    for (Activation each : activations.values()) {
      if (placement.routing().locate(each.key) instanceof ActorLocation.There(_, ShardTransfer of)
          && transfer.equals(of)) {
        each.transfer = transfer;
      }
    }
  }

  private void review(Activation activation) {
    if (activation.transfer != null) {
      return;
    }
    if (placement.routing().locate(activation.key)
        instanceof ActorLocation.There(NodeId owner, ShardTransfer transfer)) {
      if (transfer == null) {
        throw new IllegalStateException(
            activation.key + " is on " + self + ", but belongs to " + owner);
      }
      activation.transfer = transfer;
      perform(placement.onActorsReady(transfer));
    } else {
      run(activation);
    }
  }

  private void send(ShardTransfer transfer, int part) {
    Set<Long> busy = new HashSet<>();
    for (Activation each : List.copyOf(activations.values())) {
      if (!isOf(transfer, each) || each.part > 0) {
        continue;
      }
      if (each.handles) {
        busy.add(each.key.hash());
        continue;
      }
      each.part = part;
      host.send(transfer.peer(), new Frame.State(each.key.name(), each.count));
      each.moved.forEach(
          note -> host.send(transfer.peer(), new Frame.SimulatedEnvelope(note, true)));
      each.waiting.forEach(
          note -> host.send(transfer.peer(), new Frame.SimulatedEnvelope(note, true)));
    }
    host.send(
        transfer.peer(),
        new Frame.Control(new PlacementMessage.Sent(transfer.since(), part, busy)));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("\n" + self + ":");
    for (Activation each : activations.values()) {
      if (!each.waiting.isEmpty() || !each.moved.isEmpty()) {
        text.append(" ")
            .append(each.key)
            .append(" ")
            .append(placement.routing().locate(each.key))
            .append(each.handles ? " handles" : "")
            .append(" step ")
            .append(each.transfer)
            .append(" part ")
            .append(each.part)
            .append(" moved ")
            .append(each.moved.size())
            .append(" waiting ")
            .append(each.waiting.size());
      }
    }
    return text.toString();
  }

  private static boolean isOf(ShardTransfer transfer, Activation each) {
    return transfer.equals(each.transfer);
  }

  private void drop(ShardTransfer transfer, int part) {
    List<Activation> gone = new ArrayList<>();
    for (Activation each : activations.values()) {
      if (isOf(transfer, each) && each.part == part) {
        gone.add(each);
      }
    }
    gone.forEach(each -> activations.remove(each.key.name()));
  }
}
