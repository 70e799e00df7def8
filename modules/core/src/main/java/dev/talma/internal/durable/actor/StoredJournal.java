package dev.talma.internal.durable.actor;

import dev.talma.durable.ActorId;
import dev.talma.durable.Journal;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.JournalHead;
import dev.talma.internal.durable.io.BlockingStoreReader;
import dev.talma.spi.PlainText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The journal of a durable actor. Only the entries of the current unit of work are in memory.
///
/// *Threading*: only the actor.
public final class StoredJournal implements Journal, UnitOfWorkChangeSource {
  private static final int LONGEST_TAG = 2_000;
  private static final int LONGEST_LABEL = 255;

  private final ActorId id;
  private final BlockingStoreReader reader;
  private final WorkflowInputSearchKeys inputKeys;

  /// The head after the last unit of work.
  private JournalHead head;

  // The current unit of work.
  private final List<JournalEntry> appended = new ArrayList<>(2);
  private boolean clears;
  private Map<String, Set<String>> keys = Map.of();
  private Optional<String> label;
  private boolean hasWork;
  private Optional<Instant> ended = Optional.empty();

  public StoredJournal(
      ActorId id,
      BlockingStoreReader reader,
      JournalHead loaded,
      WorkflowInputSearchKeys inputKeys) {
    this.inputKeys = inputKeys;
    this.id = id;
    this.reader = reader;
    this.head = loaded;
    this.label = loaded.label();
    this.hasWork = loaded.hasWork();
  }

  @Override
  public JournalEntry append(String tag, String json) {
    checkLength("tag", tag, LONGEST_TAG);
    var entry = new JournalEntry(size() + 1, tag, Objects.requireNonNull(json, "json"));
    if (entry.number() == 1) {
      keys = inputKeys.of(id, Optional.of(entry));
    }
    appended.add(entry);
    return entry;
  }

  private void checkLength(String what, String text, int longest) {
    if (Objects.requireNonNull(text, what).isEmpty() || text.length() > longest) {
      throw new IllegalArgumentException(
          "A %s in the journal of %s has 1 to %d characters, and this one has %d"
              .formatted(what, PlainText.of(id.toString()), longest, text.length()));
    }
  }

  private long sizeBeforeUnit() {
    return clears ? 0 : head.size();
  }

  @Override
  public long size() {
    return sizeBeforeUnit() + appended.size();
  }

  @Override
  public List<JournalEntry> read(long after, int limit) {
    if (after < 0 || limit < 1) {
      throw new IllegalArgumentException(
          "A page of the journal of %s begins after 0 or later, and has at least 1 entry; not after %d with %d"
              .formatted(PlainText.of(id.toString()), after, limit));
    }
    List<JournalEntry> stored = List.of();
    if (after < sizeBeforeUnit()) {
      stored = reader.ownEntries(after, (int) Math.min(limit, sizeBeforeUnit() - after));
    }
    return Stream.concat(
            stored.stream().filter(entry -> entry.number() <= head.size()), // not a later owner's
            appended.stream().filter(entry -> entry.number() > after))
        .limit(limit)
        .toList();
  }

  @Override
  public void clear() {
    appended.clear();
    clears = head.size() > 0;
    keys = clears ? inputKeys.of(id, Optional.empty()) : Map.of();
  }

  @Override
  public void label(Optional<String> value) {
    value.ifPresent(text -> checkLength("label", text, LONGEST_LABEL));
    label = value;
  }

  @Override
  public void markWork(boolean value) {
    hasWork = value;
  }

  @Override
  public void markEnded(Instant time) {
    ended = Optional.of(time);
  }

  /// The flag `has_work`, as the last unit of work has left it. That unit may not be stored yet.
  boolean hasWork() {
    return head.hasWork();
  }

  boolean hasChanged() {
    return clears
        || ended.isPresent()
        || !appended.isEmpty()
        || hasWork != head.hasWork()
        || !label.equals(head.label());
  }

  @Override
  public void endUnitOfWork(End end) {
    if (hasChanged()) {
      end.unit().journal = new JournalChange(clears, List.copyOf(appended), label, hasWork);
      end.unit().inputKeys = keys;
      end.unit().ended = ended.orElse(null);
      head = new JournalHead(size(), label, hasWork);
      discardUnitOfWork();
    }
  }

  @Override
  public void discardUnitOfWork() {
    appended.clear();
    clears = false;
    keys = Map.of();
    label = head.label();
    hasWork = head.hasWork();
    ended = Optional.empty();
  }
}
