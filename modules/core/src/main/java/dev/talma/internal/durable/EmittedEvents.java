package dev.talma.internal.durable;

import dev.talma.durable.Event;
import dev.talma.durable.EventChange;
import dev.talma.durable.ValueCodec;
import dev.talma.internal.durable.commit.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The events of a durable actor. Only the events of the present step are in memory.
///
/// *Threading*: only the actor.
final class EmittedEvents {
  private final Commits commits;
  private final Loaded loaded;

  /// The number of the last event after the last step.
  private long last;

  // The present step.
  private final List<Event<String>> emitted = new ArrayList<>(2);
  private boolean deletes;

  /// What an actor needs from the store to emit events.
  ///
  /// @param last the number of its last event
  record Loaded(long last, ValueCodec<Object> codec) {}

  EmittedEvents(Commits commits, Loaded loaded) {
    this.commits = commits;
    this.loaded = loaded;
    this.last = loaded.last;
  }

  void emit(Object event) {
    Class<?> expected = commits.type.events().orElseThrow();
    if (!expected.isInstance(event)) {
      throw new IllegalArgumentException(
          "%s cannot emit a %s, because its type names %s in withEvents"
              .formatted(commits.id, event.getClass().getName(), expected.getName()));
    }
    String json = loaded.codec.write(event);
    Instant now = commits.system.host.time().now();
    emitted.add(new Event<>(commits.id.name(), last + emitted.size() + 1, now, json));
  }

  void deleteAll() {
    emitted.clear();
    deletes = last > 0;
  }

  /// Puts the changes into a step that ends. {@return whether there are any}
  boolean endStep(Step step) {
    if (!deletes && emitted.isEmpty()) {
      return false;
    }
    step.events = new EventChange(deletes ? last : 0, List.copyOf(emitted));
    last += emitted.size();
    discardStep();
    return true;
  }

  void discardStep() {
    emitted.clear();
    deletes = false;
  }
}
