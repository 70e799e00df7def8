package dev.talma.workflow;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Compares the calls of one run of the function with the journal. It has no effects.
final class Replay {
  private final String id;
  private final List<Entry> stored;
  private final Map<Call, Integer> occurrences = new HashMap<>();
  private Optional<Pending> pending;
  private int next;

  /// The code makes another call than the journal has.
  static final class MismatchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MismatchException(String journal, String code) {
      super(
          "the journal has %s where the code has %s. Put the change behind flow.changed, and keep clocks and random numbers inside steps"
              .formatted(journal, code));
    }
  }

  /// @param id see [Workflow#id()]
  /// @param pending the call after the last one of the journal
  Replay(String id, List<Entry> journal, Optional<Pending> pending) {
    this.id = id;
    this.stored = journal.stream().filter(entry -> entry.call().kind().isOfFunction()).toList();
    this.pending = pending;
  }

  /// {@return the stored result of the function's next call; empty if the journal has none}
  ///
  /// @throws MismatchException if an earlier run has made another call at this place
  Optional<Encoded> next(Call call) {
    Optional<Call> expected = expected();
    if (expected.isPresent() && !expected.get().equals(call)) {
      throw new MismatchException("the " + expected.get(), "the " + call);
    }
    occurrences.merge(call, 1, Integer::sum);
    return next < stored.size() ? Optional.of(stored.get(next++).value()) : Optional.empty();
  }

  private Optional<Call> expected() {
    return next < stored.size() ? Optional.of(stored.get(next).call()) : pending.map(Pending::call);
  }

  /// Whether an earlier run has come past this place without making the call.
  boolean hasPassedWithout(Call call) {
    return expected().filter(other -> !other.equals(call)).isPresent();
  }

  /// {@return the deadline and attempts of a call without a stored result, if it has waited before}
  Optional<Pending> takePending() {
    Optional<Pending> taken = pending;
    pending = Optional.empty();
    return taken;
  }

  /// {@return the key of the last call} It does not depend on calls with other names, so it stays
  /// the same if new code adds a step before an unfinished one.
  String keyOf(Call call) {
    String text = id + " " + call.kind().name() + " " + occurrences.get(call) + " " + call.name();
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /// @throws MismatchException if an earlier run has made a further call
  void requireEnd() {
    Optional<Call> expected = expected();
    if (expected.isPresent()) {
      throw new MismatchException("the " + expected.get(), "its end");
    }
  }
}
