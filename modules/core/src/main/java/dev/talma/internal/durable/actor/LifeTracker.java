package dev.talma.internal.durable.actor;

import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.io.BlockingStoreReader;
import dev.talma.internal.durable.io.StoredExceptionFormat;
import dev.talma.internal.work.StoredMessageTransport;
import dev.talma.jdbc.ActorLookups;
import dev.talma.plumbing.Life;
import dev.talma.remote.AskFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Knows the [Life] of a durable actor. A life gets its id only when the actor first asks for it, so
/// most actors store none. The id is deleted with the state. After an expiry, which runs no actor, it
/// is deleted with the next state.
///
/// *Threading*: only the actor.
public final class LifeTracker {
  private static final long NOT_READ = -1;

  /// What the store has.
  private enum StoredId {
    NONE,
    /// It may have the id of this life.
    UNREAD,
    /// It may have the id of an earlier life.
    STALE,
    CURRENT
  }

  private final ActorId actor;
  private final BlockingStoreReader reader;
  private final Optional<ActorLookups> lookups;
  private StoredId stored;
  private boolean hasState;
  private @Nullable String id;
  private long erasures = NOT_READ;
  private List<Runnable> ifStateless = Collections.emptyList();

  /// @param isTracked false for the actors of a library, which never ask for their lives
  public LifeTracker(
      ActorId actor,
      BlockingStoreReader reader,
      Optional<ActorLookups> lookups,
      Loaded loaded,
      boolean isTracked) {
    this.actor = actor;
    this.reader = reader;
    this.lookups = lookups;
    this.hasState = loaded.state().isPresent();
    if (!isTracked || lookups.isEmpty() || (!hasState && loaded.revision() == 0)) {
      this.stored = StoredId.NONE;
    } else {
      this.stored = hasState ? StoredId.UNREAD : StoredId.STALE;
    }
  }

  /// {@return the life of the actor} The first call waits for the store.
  public Life current() {
    String hash = Life.hashOf(actor);
    if (lookups.isEmpty()) {
      return new Life(hash, "", 0);
    }
    if (erasures == NOT_READ) {
      erasures = reader.read(_ -> lookups.get().erasures(hash));
    }
    if (stored == StoredId.UNREAD) {
      id = reader.read(_ -> lookups.get().lifeId(actor)).orElse(null);
      stored = id == null ? StoredId.NONE : StoredId.CURRENT;
    }
    if (id == null) {
      id = UUID.randomUUID().toString();
    }
    return new Life(hash, id, erasures);
  }

  /// Whether the actor of any life was erased since then. Waits for the store.
  public boolean isErased(Life life) {
    return lookups.isPresent()
        && reader.read(_ -> lookups.get().erasures(life.actor())) > life.erasures();
  }

  /// {@return a transport that drops a message if the actor of a life was erased} An erasure deletes
  /// the stored messages to its actor, but not one whose commit is still on its way.
  public StoredMessageTransport unlessErased(Life life, StoredMessageTransport transport) {
    if (lookups.isEmpty()) {
      return transport;
    }
    return new StoredMessageTransport() {
      @Override
      public void send(Header header, Object message, boolean isCast, Consumer<Object> onAnswer) {
        long count;
        try {
          count = reader.readInAnyThread(_ -> lookups.get().erasures(life.actor())).join();
        } catch (CompletionException noAnswer) {
          onAnswer.accept(new AskFailure.NotSent(actor, StoredExceptionFormat.text(noAnswer)));
          return;
        }
        if (count > life.erasures()) {
          onAnswer.accept(Done.DONE);
        } else {
          transport.send(header, message, isCast, onAnswer);
        }
      }

      @Override
      public void probe(MessageId id, Consumer<Object> onAnswer) {
        transport.probe(id, onAnswer);
      }
    };
  }

  /// Whether an earlier unit of work has left a state in the store.
  public boolean hasState() {
    return hasState;
  }

  /// Runs a task at the end of the current unit of work, if the actor has no stored state then.
  /// Nothing would keep its id, so each load would look like another life.
  public void ifStateless(Runnable task) {
    ifStateless = ifStateless.isEmpty() ? new ArrayList<>() : ifStateless;
    ifStateless.add(task);
  }

  /// Called when a unit of work has got its state.
  void endUnitOfWork(UnitOfWork unit) {
    storeId(unit);
    if (!hasState && unit.state == null) {
      ifStateless.forEach(Runnable::run);
    }
    discardUnitOfWork();
  }

  /// Adds a change of the id to a unit of work that has got its state.
  public void storeId(UnitOfWork unit) {
    hasState = unit.state == null ? hasState : unit.state != UnitOfWork.DELETED;
    if (hasState && id != null && stored != StoredId.CURRENT) {
      unit.life = Set.of(id);
      stored = StoredId.CURRENT;
    } else if (unit.state == UnitOfWork.DELETED
        ? stored != StoredId.NONE
        : hasState && stored == StoredId.STALE) {
      unit.life = Set.of();
      stored = StoredId.NONE;
    }
  }

  void discardUnitOfWork() {
    ifStateless = Collections.emptyList();
    id = stored == StoredId.CURRENT ? id : null;
  }
}
