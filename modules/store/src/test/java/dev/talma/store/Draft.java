package dev.talma.store;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds a [Change] for a test.
final class Draft {
  private final ActorId actor;
  private final long epoch;
  private final long revision;
  private StateChange state = new StateChange.Kept();
  private Optional<Instant> wake = Optional.empty();
  private Optional<Instant> expires = Optional.empty();
  private final List<StoredTimer> timers = new ArrayList<>();
  private final List<String> endedTimers = new ArrayList<>();
  private final List<StoredMessage> sent = new ArrayList<>();
  private final List<Long> confirmed = new ArrayList<>();
  private final List<StoredReply> replies = new ArrayList<>();
  private final List<StoredReply> lateReplies = new ArrayList<>();

  private Draft(ActorId actor, long epoch, long revision) {
    this.actor = actor;
    this.epoch = epoch;
    this.revision = revision;
  }

  /// {@return a draft of a change} `changeNumber` is 1 for the first change after the actor was
  /// loaded, 2 for the second change, and so on.
  static Draft after(ActorId actor, Loaded loaded, int changeNumber) {
    return new Draft(actor, loaded.epoch(), loaded.revision() + changeNumber);
  }

  Draft state(String text) {
    state = new StateChange.Replaced(text);
    return this;
  }

  Draft deleted() {
    state = new StateChange.Deleted();
    return this;
  }

  Draft wake(Instant at) {
    wake = Optional.of(at);
    return this;
  }

  Draft expires(Instant at) {
    expires = Optional.of(at);
    return this;
  }

  Draft timer(StoredTimer timer) {
    timers.add(timer);
    return this;
  }

  Draft endedTimer(String key) {
    endedTimers.add(key);
    return this;
  }

  Draft sent(StoredMessage message) {
    sent.add(message);
    return this;
  }

  Draft confirmed(long number) {
    confirmed.add(number);
    return this;
  }

  Draft reply(StoredReply reply) {
    replies.add(reply);
    return this;
  }

  Draft lateReply(StoredReply reply) {
    lateReplies.add(reply);
    return this;
  }

  Change change() {
    return new Change(
        actor,
        epoch,
        revision,
        state,
        wake,
        expires,
        timers,
        endedTimers,
        sent,
        confirmed,
        replies,
        lateReplies);
  }
}
