package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.SystemActivity;
import dev.talma.internal.observe.ActorTreeSnapshots;
import dev.talma.observation.ActorSnapshot;
import java.util.List;

/// Lets the testkit find the actors that are not idle. The first look reads all actors. While any watch
/// of the system is open, each further look reads only the actors that have had work since.
public final class ActivityWatch implements AutoCloseable {
  private final SystemActivity actors;

  /// Begins to watch.
  ///
  /// @param system the system, or the node of a cluster
  public ActivityWatch(ActorSystem system) {
    this.actors = LocalSystem.of(system).activity;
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

  /// Ends this watch. Call it once.
  @Override
  public void close() {
    actors.unwatch();
  }
}
