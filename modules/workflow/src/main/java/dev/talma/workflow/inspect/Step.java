package dev.talma.workflow.inspect;

import dev.talma.codec.KnownAs;
import dev.talma.plumbing.SafeToString;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Remains;
import dev.talma.workflow.internal.model.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// An entry of a workflow's journal, or a call without a result.
///
/// @param number its place, from 1; 0 for an open call whose place is not known
/// @param outcome `ok`, `failed`, `timeout`, `cancelled` or `skipped`; without a result, `open`,
///   `failing`, `stuck`, `abandoned` or `unknown`
/// @param value the result as JSON, or the exception; may be an empty text
/// @param begin empty if it is unknown, as in data of format 2
/// @param millis the time until the result; empty if there is none
/// @param key the idempotency key that the code of a step, an ask or an undo gets
@KnownAs("dev.talma.observer.stored.Step")
public record Step(
    long number,
    String kind,
    String name,
    String outcome,
    String value,
    Optional<Instant> begin,
    Optional<Long> millis,
    int attempts,
    Optional<String> trace,
    Optional<String> key) {
  private static final Set<Call.Kind> WITH_KEY =
      Set.of(Call.Kind.STEP, Call.Kind.ASK, Call.Kind.ASYNC, Call.Kind.UNDO);

  /// Whether code may have got the key of an entry. A stored time is a step without attempts.
  static boolean hasKey(Entry entry) {
    boolean isTime =
        entry.call().kind() == Call.Kind.STEP
            && !entry.value().isMark()
            && entry.timing().filter(it -> it.attempts() == 0).isPresent();
    return WITH_KEY.contains(entry.call().kind()) && !isTime;
  }

  static Step of(long number, Entry entry) {
    return of(number, entry, Optional.empty());
  }

  static Step of(long number, Entry entry, Optional<String> key) {
    Encoded value = entry.value();
    if (value.isKeptOutcome()) {
      return ofKeptOutcome(number, entry);
    }
    boolean isNote = entry.isNote() || Remains.isMark(value) || value.is(Encoded.SORTED);
    boolean isOk =
        !value.isMark()
            || isNote
            || (entry.call().kind() == Call.Kind.SLEEP && value.is(Encoded.TIMED_OUT));
    Optional<Failure> failure =
        Optional.of(value).filter(Encoded::isFailure).map(StoredJson.VALUES::failure);
    String mark = (value.isFailure() ? Encoded.FAILED : value.type()).replaceFirst("^!", "");
    // Earlier releases have stored only the time of the skip.
    Optional<Timing> timing =
        entry
            .timing()
            .filter(it ->
                !value.type().equals(Encoded.SKIPPED) || it.attempts() > 0 || it.millis() > 0);
    return new Step(
        number,
        isNote ? mark : words(entry.call()),
        entry.call().name(),
        isOk ? "ok" : mark,
        value.isMark() || value.is(Encoded.NOTHING) ? text(failure) : value.json(),
        timing.map(it -> Instant.ofEpochMilli(it.begin())),
        timing.map(Timing::millis),
        timing.filter(_ -> !isNote).map(Timing::attempts).orElse(0),
        failure.flatMap(Failure::trace),
        key);
  }

  private static Step ofKeptOutcome(long number, Entry entry) {
    return new Step(
        number,
        "call",
        entry.call().name(),
        entry.value().type().equals(Encoded.REPLIED) ? "ok" : "failed",
        entry.value().json(),
        entry.timing().map(it -> Instant.ofEpochMilli(it.begin())),
        entry.timing().map(Timing::millis),
        0,
        Optional.empty(),
        Optional.empty());
  }

  /// @param isStuck whether the workflow is stuck
  static Step of(long number, Pending call, boolean isStuck) {
    String failing =
        call.until().isEmpty() || (isStuck && call.toCall().kind() == Call.Kind.UNDO)
            ? "stuck"
            : "failing";
    return new Step(
        number,
        words(call.toCall()),
        call.toCall().name(),
        call.failure().isEmpty() ? "open" : failing,
        text(call.failure()),
        call.since(),
        Optional.empty(),
        call.knownAttempts(),
        call.failure().flatMap(Failure::trace),
        keyOf(call));
  }

  /// @param end when the workflow was abandoned
  static Step abandoned(Pending call, Optional<Instant> end) {
    return new Step(
        0,
        words(call.toCall()),
        call.toCall().name(),
        "abandoned",
        text(call.failure()),
        call.since(),
        millis(call.since(), end),
        call.knownAttempts(),
        call.failure().flatMap(Failure::trace),
        keyOf(call));
  }

  /// {@return this call, which had no result when its workflow was abandoned}
  Step abandonedAt(Optional<Instant> end) {
    return new Step(
        number, kind, name, "abandoned", value, begin, millis(begin, end), attempts, trace, key);
  }

  private static Optional<Long> millis(Optional<Instant> begin, Optional<Instant> end) {
    return begin.flatMap(from -> end.map(to -> Math.max(0, Duration.between(from, to).toMillis())));
  }

  static Optional<String> keyOf(Pending call) {
    return Optional.of(call.key())
        .filter(it -> !it.isEmpty() && WITH_KEY.contains(call.toCall().kind()));
  }

  /// Whether the stored beginning of a step is only a lower bound, which tools must not show.
  ///
  /// After a crash, a step gets the end of the call before it as its beginning. That is true if an
  /// entry names the step. Otherwise, the function may have been stuck for hours in between.
  ///
  /// @param before the entries before the step, or the last ones of them
  static boolean isLowerBound(Instant begin, List<Entry> before) {
    return before.reversed().stream()
        .filter(it -> it.next().isPresent() || it.call().kind().isOfFunction())
        .findFirst()
        .filter(it -> it.next().isEmpty() && it.endTime().equals(Optional.of(begin)))
        .isPresent();
  }

  /// Whether this ended step has the start of its workflow as its beginning. A first step gets that
  /// lower bound after a crash, also if the function was stuck before. The store cannot tell it from a
  /// step that has begun in the millisecond of the start.
  private boolean isFirstWithLowerBound(List<Entry> before) {
    return millis.isPresent()
        && begin.equals(Entry.endOfLastCall(before))
        && Entry.callsIn(before) == 0;
  }

  /// {@return this step, without its times if they come from a [lower bound][#isLowerBound]} The
  /// error is at most the duration, so a step of less than a second keeps them.
  Step after(List<Entry> before) {
    boolean isUnknown =
        Set.of("step", "ask", "undo").contains(kind)
            && millis.filter(it -> it < 1_000).isEmpty()
            && begin
                .filter(it -> isLowerBound(it, before) || isFirstWithLowerBound(before))
                .isPresent();
    return isUnknown
        ? new Step(
            number,
            kind,
            name,
            outcome,
            value,
            Optional.empty(),
            Optional.empty(),
            attempts,
            trace,
            key)
        : this;
  }

  /// Whether the value is JSON, and not the text of an exception.
  public boolean hasResult() {
    return outcome.equals("ok");
  }

  static String words(Call call) {
    return call.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String text(Optional<Failure> failure) {
    return failure.map(it -> it.exception() + ": " + it.message()).orElse("");
  }

  /// {@return this start of a parallel step, with what has become of the step}
  Step with(Step end) {
    return new Step(
        number,
        kind,
        name,
        end.outcome,
        end.value,
        end.begin.or(() -> begin),
        end.millis,
        end.attempts,
        end.trace,
        key);
  }

  Step withoutResult(String word) {
    return new Step(number, kind, name, word, "", begin, Optional.empty(), 0, trace, key);
  }

  Step cut(int longest) {
    return new Step(
        number,
        kind,
        name,
        outcome,
        SafeToString.cut(value, longest),
        begin,
        millis,
        attempts,
        trace,
        key);
  }
}
