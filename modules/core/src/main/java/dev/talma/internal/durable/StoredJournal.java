package dev.talma.internal.durable;

import dev.talma.durable.Journal;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.JournalHead;
import dev.talma.internal.durable.commit.Step;
import dev.talma.internal.work.Need;
import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The journal of a durable actor. Only the entries of the present step are in memory.
///
/// *Threading*: only the actor.
final class StoredJournal implements Journal {
  private static final int LONGEST_TAG = 2_000;
  private static final int LONGEST_LABEL = 255;

  private final Commits commits;

  /// The head after the last step.
  private JournalHead head;

  // The present step.
  private final List<JournalEntry> appended = new ArrayList<>(2);
  private boolean clears;
  private Optional<String> label;
  private boolean hasWork;

  StoredJournal(Commits commits, JournalHead loaded) {
    this.commits = commits;
    this.head = loaded;
    this.label = loaded.label();
    this.hasWork = loaded.hasWork();
  }

  @Override
  public JournalEntry append(String tag, String json) {
    checkLength("tag", tag, LONGEST_TAG);
    var entry = new JournalEntry(size() + 1, tag, Objects.requireNonNull(json, "json"));
    appended.add(entry);
    return entry;
  }

  private void checkLength(String what, String text, int longest) {
    if (Objects.requireNonNull(text, what).isEmpty() || text.length() > longest) {
      throw new IllegalArgumentException(
          "A %s in the journal of %s has 1 to %d characters, and this one has %d"
              .formatted(what, PlainText.of(commits.id.toString()), longest, text.length()));
    }
  }

  private long sizeBeforeStep() {
    return clears ? 0 : head.size();
  }

  @Override
  public long size() {
    return sizeBeforeStep() + appended.size();
  }

  @Override
  public List<JournalEntry> read(long after, int limit) {
    if (after < 0 || limit < 1) {
      throw new IllegalArgumentException(
          "A page of the journal of %s begins after 0 or later, and has at least 1 entry; not after %d with %d"
              .formatted(PlainText.of(commits.id.toString()), after, limit));
    }
    List<JournalEntry> stored = List.of();
    if (after < sizeBeforeStep()) {
      commits.actor.await(Need.SETTLED);
      commits.requireStored();
      stored =
          commits.answerTo(
              commits.system.writer.insist(
                  commits.id, store -> store.entries(commits.id, after, limit)));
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

  /// Whether the last step has left the mark.
  boolean hasWork() {
    return head.hasWork();
  }

  /// Puts the changes into a step that ends. {@return whether there are any}
  boolean endStep(Step step) {
    boolean changes =
        clears || !appended.isEmpty() || hasWork != head.hasWork() || !label.equals(head.label());
    if (changes) {
      step.journal = new JournalChange(clears, List.copyOf(appended), label, hasWork);
      head = new JournalHead(size(), label, hasWork);
      discardStep();
    }
    return changes;
  }

  void discardStep() {
    appended.clear();
    clears = false;
    label = head.label();
    hasWork = head.hasWork();
  }
}
