package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The parts of a [Change] that concern stored maps and the end of an actor. This is no record, so
/// that a later version can add a part.
public final class Attachments {
  private static final Attachments NONE = new Attachments(List.of(), Optional.empty());

  private final List<RowStore.Update> rows;
  private final Optional<Instant> ended;

  private Attachments(List<RowStore.Update> rows, Optional<Instant> ended) {
    this.rows = rows;
    this.ended = ended;
  }

  /// {@return the attachments of a change that has none}
  public static Attachments none() {
    return NONE;
  }

  /// {@return a copy with the changes of stored maps that belong to the commit} By default, no map
  /// changes. A second call replaces the first.
  ///
  /// @param value see [#rows()]
  public Attachments withRows(List<RowStore.Update> value) {
    return new Attachments(List.copyOf(value), ended);
  }

  /// {@return a copy that marks the end of the actor} By default, the mark stays as it is. A second
  /// call replaces the first.
  ///
  /// @param time see [#ended()]
  public Attachments withEnded(Instant time) {
    return new Attachments(rows, Optional.of(time));
  }

  /// {@return the changed maps}
  public List<RowStore.Update> rows() {
    return rows;
  }

  /// {@return the time of [Journal#markEnded]; empty to leave that mark as it is} Such a change has
  /// a [JournalChange].
  public Optional<Instant> ended() {
    return ended;
  }

  /// {@return whether the change neither changes a map nor marks the end of its actor}
  public boolean isEmpty() {
    return rows.isEmpty() && ended.isEmpty();
  }
}
