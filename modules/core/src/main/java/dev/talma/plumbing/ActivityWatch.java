package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.SystemActivity;
import dev.talma.internal.observe.ActorTreeSnapshots;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.observation.ActorSnapshot;
import dev.talma.remote.Extension;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/// Lets the testkit find the actors that are not idle. The first look reads all actors. While any watch
/// of the system is open, each further look reads only the actors that have had work since.
public final class ActivityWatch implements AutoCloseable {
  private final LocalSystem system;
  private final SystemActivity actors;

  /// Begins to watch.
  ///
  /// @param system the system, or the node of a cluster
  public ActivityWatch(ActorSystem system) {
    this.system = LocalSystem.of(system);
    this.actors = this.system.activity;
    actors.watch();
  }

  /// {@return the actors and scopes that are not idle, each without its children} The list shows each
  /// actor at a slightly different moment.
  public List<ActorSnapshot> look() {
    return actors.look().stream().map(ActorTreeSnapshots::withoutChildren).toList();
  }

  /// {@return whether a thread of the runtime is about to give actors work}
  public boolean isWorkOnItsWay() {
    return actors.hasRunningCourier();
  }

  /// {@return values that change with the work outside of actors: that of the store, of its searches,
  /// and of a cluster node} A value is empty while such work is in progress.
  public List<OptionalLong> idleStamps() {
    SystemStorage storage = system.storageIfAny();
    return List.of(
        actors.searches.idleStamp(),
        storage == null ? OptionalLong.of(0) : storage.idleStamp(),
        system.extension().map(Extension::idleStamp).orElse(OptionalLong.of(0)));
  }

  /// {@return whether no actor is moving between these systems, and their cluster has no other
  /// members} A node that has crashed stays a member until the others have removed it.
  ///
  /// @param all a watch of each system
  public static boolean havePlacedAllActors(List<ActivityWatch> all) {
    List<Extension> nodes = all.stream().flatMap(it -> it.system.extension().stream()).toList();
    Set<String> running = nodes.stream().map(Extension::incarnation).collect(Collectors.toSet());
    List<Optional<Object>> placements =
        nodes.stream().map(Extension::settledPlacement).distinct().toList();
    return placements.size() <= 1
        && placements.stream().allMatch(Optional::isPresent)
        && nodes.stream().allMatch(node -> running.containsAll(node.memberIncarnations()));
  }

  /// Ends this watch. Call it once.
  @Override
  public void close() {
    actors.unwatch();
  }
}
