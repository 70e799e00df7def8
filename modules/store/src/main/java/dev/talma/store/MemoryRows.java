package dev.talma.store;

import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The data of one actor in a [MemoryStore], whose lock guards them.
final class MemoryRows {

  long epoch;
  long revision;
  @Nullable String state;
  @Nullable Instant wake;
  @Nullable Instant expires;
  final SortedMap<String, StoredTimer> timers = new TreeMap<>();
  final SortedMap<Long, StoredMessage> outbox = new TreeMap<>();
  final Map<String, StoredReply> replies = new HashMap<>();
  final Map<String, RequestNote> notes = new HashMap<>();

  Loaded loaded() {
    return new Loaded(
        epoch,
        revision,
        Optional.ofNullable(state),
        timers.values().stream().sorted(Comparator.comparing(StoredTimer::due)).toList(),
        List.copyOf(outbox.values()));
  }

  void expire(Instant now) {
    if (expires != null && !expires.isAfter(now)) {
      state = null;
      expires = null;
    }
  }

  void apply(Change change, Remarks remarks) {
    revision = change.revision();
    wake = change.wake().map(Texts::kept).orElse(null);
    expires = change.expires().map(Texts::kept).orElse(null);
    switch (change.state()) {
      case StateChange.Kept() -> {}
      case StateChange.Replaced(String text) -> state = text;
      case StateChange.Deleted() -> state = null;
    }
    timers.keySet().removeAll(change.endedTimers());
    for (StoredTimer timer : change.timers()) {
      timers.put(
          timer.key(),
          new StoredTimer(timer.key(), Texts.kept(timer.due()), timer.period(), timer.message()));
    }
    outbox.keySet().removeAll(change.confirmed());
    for (StoredMessage message : change.sent()) {
      outbox.put(
          message.number(),
          new StoredMessage(
              message.number(), message.target(), Texts.kept(message.sent()), message.message()));
    }
    for (StoredReply reply : change.replies()) {
      replies.put(reply.request(), kept(reply));
    }
    for (StoredReply reply : change.lateReplies()) {
      replies.replace(reply.request(), kept(reply));
    }
    notes.putAll(remarks.notes());
  }

  private static StoredReply kept(StoredReply reply) {
    return new StoredReply(reply.request(), reply.reply(), Texts.kept(reply.at()), reply.message());
  }
}
