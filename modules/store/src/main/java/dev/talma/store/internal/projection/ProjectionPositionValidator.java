package dev.talma.store.internal.projection;

import dev.talma.ActorSystem;
import dev.talma.durable.EventStore.History;
import dev.talma.durable.Storage;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Compares the position of a [Projection] with the history of its store. The findings are
/// notes in that store, so they survive a restart.
///
/// *Threading*: any thread.
public record ProjectionPositionValidator(EventFeed<?> feed, ActorSystem system) {
  /// The position at which [Projection#fromNow] has begun.
  private static final String START = "start";

  /// The position that has contradicted the store, and the store's highest position at that time.
  private static final String STOPPED = "stopped";

  private static final String HEAD_AT_STOP = "head at stop";

  /// The store lacks events that the projection has applied, or still has to apply.
  ///
  /// @param common the last position that the store knows to be applied
  public record Conflict(long common, String text) {}

  /// {@return why the projection must not go on from a position; empty if it may}
  public Optional<Conflict> conflict(ProjectionPosition at) {
    long head = feed.head(system);
    History history = read(at.position(), at.position());
    Map<String, Long> notes = notes();
    boolean wasStopped = notes.getOrDefault(STOPPED, -1L) == at.position();
    if (!at.contradicts(history) && (!wasStopped || at.belongsTo(history))) {
      if (notes.containsKey(STOPPED)) {
        endConflict();
      }
      return Optional.empty();
    }
    long latest = wasStopped ? notes.getOrDefault(HEAD_AT_STOP, head) : head;
    long common = Math.min(registered().orElse(0L), Math.min(latest, at.position()));
    if (!wasStopped) {
      feed.register(system, common); // so that the retention waits for the operator
      note(HEAD_AT_STOP, OptionalLong.of(head));
      note(STOPPED, OptionalLong.of(at.position()));
    }
    String text =
        """
        The projection %s has stopped, because the store lacks events that it has applied, up to position %d. \
        The store was restored from a backup, or is another one. It has seen the projection at position %d, \
        and had events up to position %d when this was noticed. \
        Build the projection again under a new name, restore its tables, too, or call Projection.resumeAfter\
        """
            .formatted(feed.name(), at.position(), common, latest);
    return Optional.of(new Conflict(common, text));
  }

  public void endConflict() {
    note(STOPPED, OptionalLong.empty());
    note(HEAD_AT_STOP, OptionalLong.empty());
  }

  /// {@return the first position of a projection that begins at the present} A projection that has
  /// run before keeps its beginning.
  long start() {
    Long known = notes().get(START);
    if (known != null || registered().isPresent()) {
      return known == null ? 0 : known;
    }
    long start = feed.positionBefore(system, Storage.of(system).openedAt());
    note(START, OptionalLong.of(start));
    return start;
  }

  /// Makes sure that the retention keeps the events after a position.
  void register(long position) {
    if (!registered().equals(Optional.of(position))) {
      feed.register(system, position);
    }
  }

  /// {@return why the projection must not continue, if the retention has deleted its next events}
  Optional<Conflict> gap(long position, History history) {
    if (history.deleted() <= position) {
      return Optional.empty();
    }
    String text =
        """
        The projection %s has stopped at position %d, because the retention has deleted the events of the type %s up to position %d. \
        Its data would lack them. Complete its data from the states if necessary, and call Projection.acceptGap. \
        A new projection that needs no past events can use fromNow()\
        """
            .formatted(feed.name(), position, feed.type().name(), history.deleted());
    return Optional.of(new Conflict(position, text));
  }

  /// {@return the last position that the retention has deleted; empty if the projection is not
  /// stopped before it}
  ///
  /// @param beginsNow see [Projection#fromNow]
  public OptionalLong endOfGap(ProjectionPosition at, boolean beginsNow) {
    long position = beginsNow && at.position() == 0 ? start() : at.position();
    long deleted = read(position, position).deleted();
    return deleted > position && conflict(at).isEmpty()
        ? OptionalLong.of(deleted)
        : OptionalLong.empty();
  }

  History read(long from, long to) {
    return EventFeed.store(system).history(feed.type().name(), from, to);
  }

  public ProjectionPosition positionAt(long position) {
    return ProjectionPosition.in(read(position, position), position);
  }

  private Optional<Long> registered() {
    return Optional.ofNullable(
        EventFeed.store(system).readers(feed.type().name()).get(feed.name()));
  }

  private Map<String, Long> notes() {
    return EventFeed.store(system).notes(feed.type().name(), feed.name());
  }

  private void note(String key, OptionalLong value) {
    EventFeed.store(system).note(feed.type().name(), feed.name(), key, value);
  }
}
