package dev.talma.store.internal.memory;

import dev.talma.admin.UndeliveredMessageException;
import dev.talma.durable.ActorId;
import dev.talma.durable.EventChange;
import dev.talma.durable.RequestNote;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.plumbing.Life;
import dev.talma.store.internal.sql.tables.SqlActorEraser;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Erases an actor from a [MemoryStore], as [SqlActorEraser] does from a database. The caller has
/// the lock of the store.
public record MemoryErasure(
    Map<ActorId, MemoryActorData> entries,
    Map<String, StoredFailure> failures,
    MemoryEvents events,
    MemoryInbox inbox,
    MemoryActionLog actions,
    Map<String, Long> erased) {
  private static final RequestNote ERASED =
      new RequestNote(SqlActorEraser.KIND, Optional.empty(), Optional.empty());

  boolean hasData(ActorId actor) {
    MemoryActorData rows = rowsOf(actor);
    return rows.state != null
        || rows.label.isPresent()
        || actions.hasTexts(actor)
        || !rows.maps.isEmpty()
        || !(rows.timers.isEmpty() && rows.outbox.isEmpty() && rows.journal.isEmpty())
        || rows.replies.values().stream()
            .anyMatch(
                each -> each.message().isEmpty() && !ERASED.equals(rows.notes.get(each.request())))
        || !events.of(actor, 0, 1).isEmpty()
        || !inbox.messages(actor, 1).isEmpty()
        || !messagesTo(actor).isEmpty()
        || failuresOf(actor).findAny().isPresent();
  }

  public boolean erase(ActorId actor, long epoch, Instant now, LongPredicate mayDrop) {
    requireDelivered(actor, mayDrop);
    boolean hadData = hasData(actor);
    var empty = new MemoryActorData();
    empty.epoch = epoch;
    empty.keep(now);
    rowsOf(actor)
        .replies
        .values()
        .forEach(each -> keepId(empty, each.request(), each.at(), each.message()));
    Instant latest =
        failuresOf(actor)
            .map(StoredFailure::time)
            .filter(now::isBefore)
            .max(Comparator.naturalOrder())
            .orElse(now)
            .plus(SqlActorEraser.REMEMBERED);
    for (MessageId each : messagesTo(actor)) {
      rowsOf(each.sender()).outbox.remove(each.number());
      keepId(empty, each.toString(), latest, Optional.of(each));
    }
    failuresOf(actor).toList().forEach(each -> failures.remove(each.id()));
    inbox.messages.values().removeIf(each -> each.target().equals(actor));
    events.apply(actor, new EventChange(events.lastNumbers(List.of(actor)).getFirst(), List.of()));
    actions.erase(actor);
    erased.merge(Life.hashOf(actor), 1L, Long::sum);
    entries.put(actor, empty);
    return hadData;
  }

  private void requireDelivered(ActorId actor, LongPredicate mayDrop) {
    for (StoredFailure each : failuresOf(actor).toList()) {
      if (each.status().isParked()
          && !each.receiver().equals(actor)
          && !mayDrop.test(each.number())) {
        throw new UndeliveredMessageException(actor, each.receiver(), Optional.of(each.id()));
      }
    }
    for (StoredMessage each : rowsOf(actor).outbox.values()) {
      if (!each.target().equals(actor) && !mayDrop.test(each.number())) {
        throw new UndeliveredMessageException(actor, each.target(), Optional.empty());
      }
    }
  }

  /// See `EndedActors.deleteUntil`. {@return false: nothing more is left}
  public boolean deleteEnded(String type, Instant latest) {
    Set<ActorId> failing =
        failures.values().stream()
            .filter(it -> !isOwnParkedMessage(it))
            .map(StoredFailure::owner)
            .collect(Collectors.toSet());
    entries.forEach((actor, rows) -> {
      if (actor.type().equals(type) && !failing.contains(actor)) {
        rows.deleteIfEnded(latest);
      }
    });
    return false;
  }

  private static boolean isOwnParkedMessage(StoredFailure failure) {
    return failure.status() == StoredFailure.Status.PARKED
        && failure.reminder().isEmpty()
        && failure.receiver().equals(failure.owner());
  }

  /// {@return whether a failure is that of an erased message}
  public boolean covers(StoredFailure failure) {
    String id = new MessageId(failure.owner(), failure.number()).toString();
    return failure.reminder().isEmpty() && ERASED.equals(rowsOf(failure.receiver()).notes.get(id));
  }

  private static void keepId(
      MemoryActorData rows, String id, Instant at, Optional<MessageId> message) {
    rows.replies.put(id, new StoredReply(id, "", at, message));
    rows.notes.put(id, ERASED);
  }

  private MemoryActorData rowsOf(ActorId actor) {
    return entries.getOrDefault(actor, new MemoryActorData());
  }

  private List<MessageId> messagesTo(ActorId actor) {
    return entries.entrySet().stream()
        .flatMap(sender ->
            sender.getValue().outbox.values().stream()
                .filter(each -> each.target().equals(actor))
                .map(each -> new MessageId(sender.getKey(), each.number())))
        .toList();
  }

  private Stream<StoredFailure> failuresOf(ActorId actor) {
    return failures.values().stream()
        .filter(each -> each.owner().equals(actor) || each.receiver().equals(actor));
  }
}
