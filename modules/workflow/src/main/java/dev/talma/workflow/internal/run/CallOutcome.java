package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.run.UndoPlan.Outcome;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/// How a call has ended. For a [ParallelPromise], the answers change while the function runs.
interface CallOutcome {
  /// {@return the result or the mark; empty while the call is open}
  Optional<Encoded> value();

  Optional<Instant> time();

  /// Whether the function has cancelled the call's promise, and has not used its result.
  default boolean isCancelled() {
    return false;
  }

  default boolean hasLeftWork() {
    return false;
  }

  default Outcome outcome() {
    Encoded value = value().orElse(null);
    if (value == null) {
      return Outcome.OPEN;
    } else if (!value.isMark()) {
      return isCancelled() ? Outcome.CANCELLED : Outcome.SUCCEEDED;
    } else if (hasLeftWork()) {
      return Outcome.LEFT_WORK;
    }
    return value.mayHaveHadEffect() ? Outcome.FAILED : Outcome.NO_EFFECT;
  }

  /// The end of a call that has no promise.
  record Known(Encoded stored, Supplier<Optional<Entry>> entry) implements CallOutcome {
    static final Known SUCCESS = new Known(Encoded.NOTHING, Optional::empty);
    static final Known NO_EFFECT = new Known(Encoded.CANCELLED_BEFORE, Optional::empty);

    @Override
    public Optional<Encoded> value() {
      return Optional.of(stored);
    }

    @Override
    public Optional<Instant> time() {
      return entry.get().flatMap(Entry::endTime);
    }
  }
}
