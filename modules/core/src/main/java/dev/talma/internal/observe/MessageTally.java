package dev.talma.internal.observe;

import dev.talma.internal.ActorCell;
import dev.talma.internal.ActorInspector;
import dev.talma.plumbing.LiveActor;
import dev.talma.plumbing.MessageCounts;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/// Implements [MessageCounts].
///
/// *Threading*: any thread.
final class MessageTally implements MessageCounts {
  private final Map<String, LongAdder> types = new ConcurrentHashMap<>();
  private final Consumer<MessageTally> onClose;
  private volatile Map<LiveActor, AtomicLong> actors = new ConcurrentHashMap<>();

  MessageTally(Consumer<MessageTally> onClose) {
    this.onClose = onClose;
  }

  void add(ActorCell<?> actor, String type, int messages) {
    LongAdder ofType = types.get(type);
    if (ofType == null && types.size() < MAX_TYPES) {
      ofType = types.computeIfAbsent(type, _ -> new LongAdder());
    }
    if (ofType != null) {
      ofType.add(messages);
    }
    Map<LiveActor, AtomicLong> period = actors;
    AtomicLong ofActor = period.get(ActorInspector.live(actor));
    if (ofActor == null && period.size() < MAX_ACTORS) {
      ofActor = period.computeIfAbsent(ActorInspector.live(actor), _ -> new AtomicLong());
    }
    if (ofActor != null) {
      ofActor.addAndGet(messages);
    }
  }

  @Override
  public Map<String, Long> byType() {
    Map<String, Long> sums = new HashMap<>();
    types.forEach((type, count) -> sums.put(type, count.sum()));
    return sums;
  }

  @Override
  public Map<LiveActor, Long> byActor() {
    Map<LiveActor, Long> counts = new HashMap<>();
    actors.forEach((actor, count) -> counts.put(actor, count.get()));
    return counts;
  }

  @Override
  public void beginPeriod(Collection<LiveActor> watched) {
    Map<LiveActor, AtomicLong> next = new ConcurrentHashMap<>();
    watched.forEach(actor -> next.put(actor, new AtomicLong()));
    actors = next;
  }

  @Override
  public void close() {
    onClose.accept(this);
  }
}
