package dev.talma.internal.durable.io;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Store;
import dev.talma.durable.Translator;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.jdbc.DirectReads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Reads the store for one actor, which blocks meanwhile. The exceptions are those of
/// [Committer#answerTo].
///
/// *Threading*: only the actor.
public final class BlockingStoreReader {

  private final ActorId id;
  private final ActorHost actor;
  private final Committer committer;
  private final StoreWriter writer;

  public BlockingStoreReader(ActorId id, ActorHost actor, Committer committer, StoreWriter writer) {
    this.id = id;
    this.actor = actor;
    this.committer = committer;
    this.writer = writer;
  }

  /// Calls the store when all ended units of work of the actor are stored.
  public <T> T afterCommits(Function<Store, T> call) {
    actor.await(DurableActorWaitCondition.SETTLED);
    return read(call);
  }

  /// As [#afterCommits], but throws an exception if the store has rejected one of these units of
  /// work.
  public <T> T ownWrites(Function<Store, T> call) {
    awaitOwnWrites();
    return read(call);
  }

  /// As [#ownWrites] with [Store#entries]. Actors that read together share a call.
  public List<JournalEntry> ownEntries(long after, int limit) {
    awaitOwnWrites();
    return committer
        .answerTo(writer.sharedPage(new DirectReads.Page(id, after, limit)))
        .orElseGet(() -> read(store -> store.entries(id, after, limit)));
  }

  private void awaitOwnWrites() {
    actor.await(DurableActorWaitCondition.SETTLED);
    committer.requireStored();
  }

  public <T> T read(Function<Store, T> call) {
    return committer.answerTo(writer.insist(id, call));
  }

  /// As [#read], but does not block, so any thread may call this.
  public <T> CompletableFuture<T> readInAnyThread(Function<Store, T> call) {
    return writer.insist(id, call);
  }

  /// {@return for each id of a message or request what the store has on it}
  public Map<String, Optional<StoreWriter.Found>> find(List<String> ids) {
    return committer.answerTo(writer.find(id, ids));
  }

  /// Only the first call for a type waits.
  public Translator translator(ActorType<?> type) {
    return committer.answerTo(writer.translator(type));
  }
}
