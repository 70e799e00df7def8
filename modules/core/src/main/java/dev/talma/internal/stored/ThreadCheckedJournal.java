package dev.talma.internal.stored;

import dev.talma.durable.Journal;
import dev.talma.durable.JournalEntry;
import dev.talma.internal.ActorRuntime;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// The journal that an actor gets. It checks the thread of each call, and stays valid when the
/// actor loads its data again.
public record ThreadCheckedJournal(ActorRuntime<?> cell, Supplier<Journal> loaded)
    implements Journal {

  private Journal stored() {
    cell.requireSelf("Context.journal");
    return loaded.get();
  }

  @Override
  public JournalEntry append(String tag, String json) {
    return stored().append(tag, json);
  }

  @Override
  public long size() {
    return stored().size();
  }

  @Override
  public List<JournalEntry> read(long after, int limit) {
    return stored().read(after, limit);
  }

  @Override
  public void clear() {
    stored().clear();
  }

  @Override
  public void label(Optional<String> label) {
    stored().label(label);
  }

  @Override
  public void markWork(boolean hasWork) {
    stored().markWork(hasWork);
  }

  @Override
  public void markEnded(Instant time) {
    stored().markEnded(Objects.requireNonNull(time, "time"));
  }
}
