package dev.talma.internal.durable.io;

import dev.talma.ActorStoppingException;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.internal.durable.commit.RowChanges;
import dev.talma.internal.support.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/// Reads the rows of one actor as its ended units of work have left them, without waiting for their
/// commits.
///
/// A read looks at the unstored changes first, and at the store afterwards. A change is forgotten
/// only when it is stored, so one of the two has it. If another actor owns the rows by now, a read
/// can see its changes. No output shows them, because the store rejects each further unit.
///
/// *Threading*: only the actor, but any thread calls [#stored].
public final class RowReader {
  private final Committer committer;
  private final StoreWriter writer;

  @GuardedBy("this")
  private final RowChanges unstored = new RowChanges();

  RowReader(Committer committer, StoreWriter writer) {
    this.committer = committer;
    this.writer = writer;
  }

  synchronized void ended(RowChanges changes) {
    unstored.append(changes);
  }

  synchronized void stored(RowChanges batch) {
    unstored.forget(batch);
  }

  /// {@return the JSON of a row}
  public Optional<String> get(RowStore.Key key) {
    synchronized (this) {
      if (unstored.decides(key.map(), key.key())) {
        return unstored.get(key.map(), key.key());
      }
    }
    return answerTo(writer.row(key));
  }

  /// {@return as [RowStore#page], as JSON by key}
  public Map<String, String> page(RowStore.Key first, Optional<String> end, int limit) {
    RowChanges.Slice slice;
    synchronized (this) {
      slice = unstored.slice(first, end, limit);
    }
    return slice.over(count -> {
      Map<String, String> rows = new HashMap<>();
      call(store -> store.page(first, end, count)).forEach(it -> rows.put(it.key(), it.json()));
      return rows;
    });
  }

  /// Calls the store, and waits through an outage.
  public <T> T call(Function<RowStore, T> call) {
    return answerTo(writer.insist(null, (Store store) -> call.apply(store.rows())));
  }

  private <T> T answerTo(CompletableFuture<T> question) {
    try {
      return committer.answerTo(question);
    } catch (ActorStoppingException ending) {
      committer.requireStored(); // names the cause, if the store has rejected an earlier unit
      throw ending;
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException known ? known : failed;
    }
  }
}
