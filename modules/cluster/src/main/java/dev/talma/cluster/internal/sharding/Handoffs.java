package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.Links;
import dev.talma.cluster.internal.link.Note;
import dev.talma.cluster.internal.link.Target;
import dev.talma.cluster.internal.placement.Place;
import dev.talma.cluster.internal.placement.PlacementMessage;
import dev.talma.cluster.internal.placement.Step;
import dev.talma.remote.Parcel;
import dev.talma.remote.Route;
import dev.talma.remote.Stay;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Moves the actors of this node to other nodes, and starts the actors that have arrived.
///
/// *Threading*: the [Mover] calls the methods of `Mover.Actors` on one thread. The other methods
/// may be called from every thread.
final class Handoffs implements Mover.Actors {
  /// How long the first part of a step waits for actors that still handle a message.
  private static final Duration PROMPT = Duration.ofMillis(100);

  private static final Duration SOON = Duration.ofMillis(20);

  /// The longest pause between two fetches. After a fetch with messages, the pause is shorter.
  private static final int FETCH_MILLIS = 50;

  final Detours detours;
  private final NamedActors actors;
  private final Activations activations;
  private final Desk desk;
  private final Links links;
  private final Mover mover;

  /// For each step: the actors that still handle a message.
  private final Map<Step, Set<Activation>> busy = new HashMap<>();

  /// The steps whose first part does not wait for busy actors any more.
  private final Set<Step> late = new HashSet<>();

  /// The last fetch of each step that has sent its first part. Only the thread of the [Mover] uses it.
  private final Map<Step, CompletableFuture<Boolean>> fetches = new HashMap<>();

  /// How long a closing node lets an actor stay for its open work. The node needs the rest of its leave
  /// timeout to hand the actor over.
  private final Duration askWait;

  Handoffs(
      NamedActors actors,
      Activations activations,
      Desk desk,
      Links links,
      Mover mover,
      Duration leaveTimeout) {
    this.askWait = leaveTimeout.minus(leaveTimeout.dividedBy(5));
    this.actors = actors;
    this.activations = activations;
    this.desk = desk;
    this.links = links;
    this.mover = mover;
    this.detours = new Detours(actors, desk, mover);
  }

  private Place place(Activation activation) {
    return activation.to().place(mover.routing());
  }

  // --- actors that leave

  @Override
  public void depart(Step step) {
    synchronized (busy) {
      busy.putIfAbsent(step, new HashSet<>());
    }
    for (Activation each : activations.all()) {
      if (place(each) instanceof Place.There(_, Step of) && step.equals(of)) {
        join(each, step);
      }
    }
    var _ = TimeSource.system().schedule(PROMPT, () -> beLate(step));
    readyIfComplete(step);
  }

  private void beLate(Step step) {
    boolean isLate;
    synchronized (busy) {
      isLate = !busy.getOrDefault(step, Set.of()).isEmpty() && late.add(step);
    }
    if (isLate) {
      mover.ready(step);
    }
  }

  private void join(Activation activation, Step step) {
    if (!step.equals(activation.step())) {
      activation.join(step);
      detours.stayOf(activation).ifPresent(Stay::restart);
      if (activation.isActive()) {
        synchronized (busy) {
          busy.computeIfAbsent(step, _ -> new HashSet<>()).add(activation);
        }
      }
    }
    move(activation);
  }

  /// Tells an actor to end as soon as it has no open work.
  void move(Activation activation) {
    leave(activation, "moved to another node", true, askWait);
  }

  /// Fetches the messages of the busy actors of a step, again and again until the step is over.
  private void fetch(Step step, int lastPause) {
    List<Activation> staying;
    synchronized (busy) {
      if (!busy.containsKey(step)) {
        return;
      }
      staying = List.copyOf(busy.get(step));
    }
    CompletableFuture<Boolean> fetched =
        links
            .find(step.peer())
            .map(link -> detours.fetch(link, staying))
            .orElseGet(() -> CompletableFuture.completedFuture(false));
    fetches.put(step, fetched);
    if (mover.closed().isEmpty()) {
      var _ =
          fetched.thenApply(
              hasBrought -> {
                int pause =
                    Math.min(FETCH_MILLIS, hasBrought ? 1 + staying.size() / 10 : 2 * lastPause);
                return TimeSource.system()
                    .schedule(
                        Duration.ofMillis(pause), () -> mover.later(() -> fetch(step, pause)));
              });
    }
  }

  /// Called when an actor has started. Meanwhile, this node may have to hand it over.
  void started(Activation activation) {
    if (activation.step() != null || place(activation) != Place.HERE) {
      mover.later(() -> review(activation));
    }
  }

  /// Tells an actor to end after its current message. After that, the state of the actor and its
  /// waiting messages are kept on this node.
  void leave(Activation activation, String why, boolean keepsState) {
    detours.stayOf(activation).ifPresent(Stay::end);
    leave(activation, why, keepsState, Duration.ZERO);
  }

  private void leave(Activation activation, String why, boolean keepsState, Duration forAsks) {
    Optional<ActorRef<?>> actor = activation.leave(keepsState);
    if (actor.isEmpty()) {
      return;
    }
    NamedRoute to = activation.to();
    desk.gateway()
        .depart(
            actor.get(),
            desk.gateway().ref(to.target().path(), new Remains(activation, actor.get())).ref(),
            to.ref(),
            why,
            keepsState,
            forAsks,
            state -> {
              if (keepsState && state.isEmpty()) {
                desk.gateway().warnIfUnsaved(actor.get());
              }
              activation.leaves(state.filter(saved -> isDeclared(to, saved)));
            });
  }

  private boolean isDeclared(NamedRoute to, Object state) {
    Optional<Class<?>> declared = to.type().state();
    if (declared.isPresent() && declared.get().isInstance(state)) {
      return true;
    }
    desk.outgoing()
        .stateLost(
            to.target().path(),
            "the actor has saved a "
                + state.getClass().getName()
                + ", but its type declares "
                + declared.map(each -> each.getName() + " as the class of its state").orElse("none")
                + "; write withState("
                + state.getClass().getSimpleName()
                + ".class) at the ActorType");
    return false;
  }

  /// Gets the messages that a leaving actor has not handled.
  private final class Remains implements Route {
    private final Activation activation;
    private final ActorRef<?> leaver;

    Remains(Activation activation, ActorRef<?> leaver) {
      this.activation = activation;
      this.leaver = leaver;
    }

    @Override
    public void carry(Parcel parcel) {
      Item item = new Item.OfParcel(activation.to(), parcel, desk.outgoing().self());
      Activation.Taken taken = activation.takeFrom(leaver, item);
      if (taken instanceof Activation.Taken.Kept
          || (taken instanceof Activation.Taken.By(ActorRef<?> next)
              && (item.deliver(desk, next) || activation.keepForNext(item)))) {
        return;
      }
      if (activation.isAbandoned()) { // the new owner may have got later messages of the sender
        item.refuse(desk, activation.to().ref(), "the other nodes have removed this node");
      } else {
        actors.carry(activation.to(), parcel);
      }
    }

    @Override
    public void watch(boolean starts) {}

    @Override
    public void unwatch() {}
  }

  /// Called when a leaving actor has finished its last message, or has ended.
  void left(Activation activation) {
    Step step = activation.step();
    if (step == null) { // the next activation of the name may have messages already
      Target.Named target = activation.to().target();
      mover.later(() -> Optional.ofNullable(activations.find(target)).ifPresent(this::review));
      return;
    }
    synchronized (busy) {
      Set<Activation> others = busy.get(step);
      if (others != null) {
        others.remove(activation);
      }
    }
    readyIfComplete(step);
  }

  private void readyIfComplete(Step step) {
    boolean ready;
    synchronized (busy) {
      Set<Activation> others = busy.get(step);
      ready = others != null && (others.isEmpty() || late.contains(step));
    }
    if (ready) {
      mover.ready(step);
    }
  }

  /// {@return the paths of the actors that have to leave this node, but still handle a message}
  List<String> busy() {
    synchronized (busy) {
      return busy.values().stream()
          .flatMap(Set::stream)
          .map(each -> each.to().target().path())
          .toList();
    }
  }

  /// {@return the stays of the [busy][#busy()] actors, by their paths}
  Map<String, Stay> stays() {
    List<Activation> all;
    synchronized (busy) {
      all = busy.values().stream().flatMap(Set::stream).toList();
    }
    Map<String, Stay> stays = new HashMap<>();
    for (Activation each : all) {
      detours.stayOf(each).ifPresent(stay -> stays.put(each.to().target().path(), stay));
    }
    return stays;
  }

  // --- parts

  @Override
  public void send(Step step, int part) {
    synchronized (busy) {
      if (!busy.containsKey(step)) {
        return; // the step is over
      }
    }
    Optional<Link> link = links.find(step.peer());
    if (link.isEmpty()) { // the two nodes are still connecting
      var _ = TimeSource.system().schedule(SOON, () -> mover.later(() -> send(step, part)));
      return;
    }
    if (link.get().isRetired()) {
      return; // the next view names another owner
    }
    CompletableFuture<Boolean> fetched = fetches.get(step);
    if (fetched != null && !fetched.isDone()) { // its messages have to move with their actors
      var _ = fetched.thenRun(() -> send(step, part));
      return;
    }
    Set<Long> missing = new HashSet<>();
    for (Activation each : activations.all()) {
      if (place(each) instanceof Place.There(_, Step of) && step.equals(of)) {
        join(each, step); // it may have got its first message after depart()
      }
      if (!step.equals(each.step())) {
        continue;
      }
      Optional<Activation.Content> content = each.send(part);
      if (content.isPresent()) {
        send(link.get(), each, content.get());
      } else if (each.isMissing()) {
        missing.add(each.to().key().mark());
      }
    }
    boolean _ =
        desk.outgoing()
            .tell(
                step.peer(),
                new Note.Placement(new PlacementMessage.Sent(step.since(), part, missing)));
    mover.sent(step, part);
    if (fetched == null && !missing.isEmpty()) { // no node sends by an older view any more
      fetch(step, FETCH_MILLIS);
    }
  }

  void send(Link link, Activation activation, Activation.Content content) {
    content
        .state()
        .ifPresent(
            state -> new Item.OfState(activation.to(), state).prepare(desk, link, true).run());
    for (Item item : content.items()) {
      item.prepare(desk, link, true).run();
    }
    desk.traffic().movedOut();
  }

  @Override
  public void drop(Step step, int part) {
    for (Activation each : activations.all()) {
      if (step.equals(each.step()) && each.isSentWith(part)) {
        List<Item> rest = each.drop();
        activations.remove(each);
        actors.watches().departed(each.to().target());
        rest.forEach(actors::redirect);
      }
    }
  }

  @Override
  public void cancel(Step step) {
    synchronized (busy) {
      busy.remove(step);
      late.remove(step);
    }
    Optional.ofNullable(fetches.remove(step)).ifPresent(it -> it.cancel(false));
    for (Activation each : activations.all()) {
      if (step.equals(each.step())) {
        each.join(null);
      }
    }
  }

  // --- reviews

  @Override
  public void recall() {
    actors.backlog().recall();
  }

  @Override
  public void review() {
    activations.all().forEach(this::review);
    actors.watches().renew();
    actors.reviewed();
  }

  /// Decides again what happens to an actor and its messages.
  private void review(Activation activation) {
    switch (place(activation)) {
      case Place.Here() -> {
        if (!activation.endIfIdle()) {
          activations.startLater(activation, false);
        } else {
          activations.remove(activation);
          actors.watches().departed(activation.to().target());
        }
      }
      case Place.Later() -> leave(activation, "the lease of this node has ended", true, askWait);
      case Place.There(NodeId owner, Step step) -> {
        if (step != null) {
          join(activation, step);
          readyIfComplete(step);
        } else if (activation.isActive()) {
          leave(activation, "it belongs to " + owner.name(), true);
        } else if (activation.step() == null && links.find(owner).isPresent()) {
          activation
              .state()
              .ifPresent(state -> actors.redirect(new Item.OfState(activation.to(), state)));
          List<Item> rest = activation.end();
          activations.remove(activation);
          rest.forEach(actors::redirect);
        }
      }
      case Place.Unknown() -> {}
      case Place.Nowhere(String why) -> {
        if (activation.isActive()) {
          leave(activation, why, true);
        } else {
          activation.refuse().forEach(item -> item.refuse(desk, activation.to().ref(), why));
        }
      }
    }
  }

  /// Ends all named actors of this node, because the other nodes may have started these actors
  /// again.
  ///
  /// @param why the reason in words
  void dropAll(String why) {
    for (Activation each : activations.all()) {
      activations.abandon(each).forEach(item -> item.refuse(desk, each.to().ref(), why));
    }
  }
}
