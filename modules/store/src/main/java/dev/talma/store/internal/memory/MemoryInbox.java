package dev.talma.store.internal.memory;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.InboxStore;
import dev.talma.durable.References;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.Translator;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.plumbing.SafeToString;
import dev.talma.store.MemoryStore;
import dev.talma.store.internal.sql.tables.SizeLimits;
import java.sql.Connection;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The inbox of a [MemoryStore]. Only a [MemoryStore.Transaction] can fill it.
public final class MemoryInbox implements InboxStore {
  private final MemoryCallRunner calls;

  // The lock of the store guards these fields.
  public final NavigableMap<Long, StoredMessage> messages = new TreeMap<>();
  private long lastId;

  public MemoryInbox(MemoryCallRunner calls) {
    this.calls = calls;
  }

  @Override
  public void add(Connection connection, ActorId to, String message) {
    SizeLimits.checkText(() -> "A message to " + to, message);
    if (!(connection instanceof MemoryStore.Transaction transaction)) {
      throw new IllegalArgumentException(
          "Nothing was sent to %s in the transaction: a MemoryStore cannot take part in a JDBC transaction. Test with Stores.sqlite, or with Spring's transactions"
              .formatted(SafeToString.of(to)));
    }
    transaction.afterCommit(() ->
        calls.call(() -> {
          lastId++;
          return messages.put(lastId, new StoredMessage(lastId, to, Instant.now(), message))
              == null;
        }));
  }

  @Override
  public List<Waiting> waiting(int limit) {
    Set<ActorId> seen = new HashSet<>();
    return calls.call(() ->
        messages.values().stream()
            .filter(each -> seen.add(each.target()))
            .map(each -> new Waiting(each.target(), each.number()))
            .limit(limit)
            .toList());
  }

  @Override
  public List<StoredMessage> oldest(int limit) {
    return calls.call(() ->
        messages.values().stream()
            .limit(limit)
            .map(each -> new StoredMessage(each.number(), each.target(), each.sent(), ""))
            .toList());
  }

  @Override
  public List<StoredMessage> messages(ActorId actor, int limit) {
    return calls.call(() ->
        messages.values().stream()
            .filter(each -> each.target().equals(actor))
            .limit(limit)
            .toList());
  }

  @Override
  public Translator uncheckedTranslator(ActorType<?> type, References references) {
    return JsonTranslator.of(type, references);
  }

  @Override
  public <T> ValueCodec<T> uncheckedCodec(
      ActorType<?> owner, ValueType<T> type, References references) {
    return JsonTranslator.ofValues(owner, type, references).values();
  }
}
