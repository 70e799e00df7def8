package dev.talma.internal.durable.actor;

import dev.talma.durable.Translator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The value of one row, while the program may have it. The value runs this object to report a
/// change in place.
///
/// *Threading*: only the actor, but any thread may call [#run()].
final class HeldValue implements Runnable {
  final String key;
  private final Queue<HeldValue> reports;
  volatile boolean isReported;

  @Nullable Object value;

  /// Null if the value cannot change.
  Translator.@Nullable Snapshot snapshot;

  /// Keeps the unknown fields of the row; null if it has none.
  Translator.@Nullable StateWriter writer;

  /// The hash code of the row's JSON, which shows an edit in the database.
  int hash;

  /// About how many bytes the value and its copy take; 0 unless each step has to compare the two.
  long weight;

  /// The number of the last message that has read or written the row.
  long message = -1;

  /// The number of the last step that has written the row.
  long step = -1;

  /// Whether the program seems to keep the value in a variable.
  boolean isKept;

  /// Whether the value has changes of a step that has crashed.
  boolean isSpoiled;

  HeldValue(String key, Queue<HeldValue> reports) {
    this.key = key;
    this.reports = reports;
  }

  @Override
  public void run() {
    if (!isReported) {
      isReported = true;
      reports.add(this);
    }
  }

  boolean hasChanged() {
    return snapshot != null && snapshot.hasChanged();
  }

  boolean needsComparing() {
    return snapshot != null && !snapshot.reportsChanges();
  }
}
