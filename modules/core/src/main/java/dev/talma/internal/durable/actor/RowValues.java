package dev.talma.internal.durable.actor;

import dev.talma.durable.Rows;
import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.StoredMap;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.spi.PlainText;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// One stored map of an actor. This class converts between values and their JSON.
///
/// A value belongs to its row until the row is replaced or removed. For so long, a read gives the
/// same object, and a step stores its changes in place: see [HeldValues].
///
/// *Threading*: only the actor.
final class RowValues<V> implements StoredMap<V> {
  private static final int LONGEST_JSON = 1024 * 1024;

  private final StoredRows texts;
  private final Rows<V> rows;
  private Translator translator;
  private final HeldValues held = new HeldValues();

  RowValues(StoredRows texts, Rows<V> rows, Translator translator) {
    this.texts = texts;
    this.rows = rows;
    this.translator = translator;
  }

  @Override
  public Optional<V> get(String key) {
    RowKeys.check(key, 1, this);
    HeldValue known = held.get(key);
    return known != null && isCurrent(known)
        ? Optional.of(cast(known.value))
        : texts.get(rows.name(), key).map(json -> read(key, json));
  }

  @Override
  public void put(String key, V value) {
    RowKeys.check(key, 1, this);
    Objects.requireNonNull(value, () -> "A value of " + this + " is null. Call remove instead");
    texts.requireState();
    HeldValue known = held.get(key);
    if (known == null) {
      write(held.create(key), value, null);
    } else {
      boolean isSame = known.value == value;
      known.isKept = isSame && (known.isKept || !isCurrent(known));
      write(known, value, isSame || isCurrent(known) ? known.writer : null);
    }
  }

  /// Whether the present message has read or written a value.
  private boolean isCurrent(HeldValue known) {
    return known.message == texts.message() && !known.isSpoiled;
  }

  @Override
  public void remove(String key) {
    RowKeys.check(key, 1, this);
    held.forget(key);
    texts.remove(rows.name(), key);
  }

  @Override
  public void clear() {
    texts.clear(rows.name());
    release();
  }

  @Override
  public SequencedMap<String, V> after(String key, int limit) {
    return startingWith("", key, limit);
  }

  @Override
  public SequencedMap<String, V> startingWith(String prefix, String after, int limit) {
    RowKeys.check(prefix, 0, this);
    RowKeys.check(after, 0, this);
    if (limit < 1) {
      throw new IllegalArgumentException(
          "A page of %s has at least 1 entry, not %d".formatted(this, limit));
    }
    SequencedMap<String, V> page = new LinkedHashMap<>();
    texts
        .page(rows.name(), RowKeys.first(prefix, after), RowKeys.end(prefix), limit)
        .forEach((key, json) -> page.put(key, read(key, json)));
    return Collections.unmodifiableSequencedMap(page);
  }

  private V read(String key, String json) {
    if (held.isFull()) {
      throw new IllegalStateException(
          "One message has read more changeable values of %s than Talma can watch in this heap. Read fewer in one message, or make %s immutable, as with List.copyOf"
              .formatted(this, rows.values()));
    }
    HeldValue known = held.get(key);
    if (known == null || known.isSpoiled || known.hash != json.hashCode()) {
      return read(held.create(key), json);
    }
    known.message = texts.message();
    held.hold(known, json);
    return cast(known.value);
  }

  private V read(HeldValue into, String json) {
    Translator.LoadedState loaded = load(into.key, json);
    Object stored = loaded.state();
    Translator.Snapshot snapshot = translator.snapshot(stored, true, into).orElse(null);
    Object value = snapshot == null ? stored : snapshot.state();
    String plain = translator.writeState(stored);
    boolean hasUnknown = !plain.equals(json) && !plain.equals(loaded.writer().write(stored).text());
    Translator.StateWriter writer = hasUnknown ? loaded.writer() : null;
    if (loaded.writer().hasUnstoredDefaults()) { // another read may give other defaults
      write(into, value, writer);
    } else {
      hold(into, value, snapshot, writer, json);
    }
    return cast(value);
  }

  private Translator.LoadedState load(String key, String json) {
    try {
      return translator.loadState(json);
    } catch (UnreadableStateException _) {
      try {
        translator = texts.newTranslator(rows);
        return translator.loadState(json);
      } catch (UnreadableStateException unreadable) {
        throw new UnreadableStateException(
            "The key \"%s\" of %s cannot be read. Correct the classes, or replace or remove this key. %s"
                .formatted(PlainText.of(key), this, unreadable.getMessage()),
            unreadable);
      }
    }
  }

  private void write(HeldValue into, Object value, Translator.@Nullable StateWriter writer) {
    String key = into.key;
    Translator.WrittenState written;
    Translator.Snapshot snapshot;
    try {
      written = (writer == null ? translator.stateWriter() : writer).write(value);
      snapshot = translator.snapshot(value, false, into).orElse(null);
    } catch (IllegalArgumentException unwritable) {
      throw new IllegalArgumentException(refusal(key) + unwritable.getMessage(), unwritable);
    }
    if (written.text().length() > LONGEST_JSON) {
      throw new IllegalArgumentException(
          refusal(key)
              + "Its value has %d characters of JSON, and a row takes up to %d. Split it among more keys"
                  .formatted(written.text().length(), LONGEST_JSON));
    }
    texts.put(rows.name(), key, written.text());
    into.step = texts.step();
    hold(into, value, snapshot, writer == null ? null : written.next(), written.text());
  }

  private String refusal(String key) {
    return "The key \"%s\" of %s cannot be stored. ".formatted(PlainText.of(key), this);
  }

  private void hold(
      HeldValue into,
      Object value,
      Translator.@Nullable Snapshot snapshot,
      Translator.@Nullable StateWriter writer,
      String json) {
    into.value = value;
    into.snapshot = snapshot != null && snapshot.copy() != value ? snapshot : null;
    into.writer = writer;
    into.message = texts.message();
    into.isSpoiled = false;
    held.hold(into, json);
  }

  /// Puts the values that the program has changed in place.
  void putChangesInPlace() {
    for (HeldValue each : held.changed()) {
      if (each.isSpoiled) {
        var cause =
            new IllegalStateException(
                "The actor has changed a %s that still has the changes of a failed message. Read the key again after a failure"
                    .formatted(rows.values()));
        throw new StateNotStoredException(refusal(each.key) + cause.getMessage(), cause);
      }
      each.isKept |= !isCurrent(each);
      try {
        write(each, Objects.requireNonNull(each.value), each.writer);
      } catch (IllegalArgumentException refused) {
        throw new StateNotStoredException(String.valueOf(refused.getMessage()), refused);
      }
    }
  }

  /// Called before the first message. What an actor reads at its start, it reads to keep.
  void started() {
    held.all().forEach(each -> each.isKept = true);
  }

  /// Called between two messages.
  void endMessage() {
    if (!held.shrink()) {
      texts.log.rowNotWatched(texts.id, rows);
    }
  }

  /// The changes of a discarded step stay in its values, so a further change of these is refused.
  void discardStep() {
    for (HeldValue each : held.all()) {
      if (each.step == texts.step() || each.hasChanged()) {
        each.isSpoiled = true;
        try {
          each.snapshot =
              each.snapshot == null
                  ? null
                  : translator.snapshot(each.snapshot.state(), false, each).orElse(null);
        } catch (IllegalArgumentException unstorable) {
          held.forget(each.key);
        }
      }
    }
  }

  /// Makes all values mere copies.
  void release() {
    held.forgetAll();
  }

  @SuppressWarnings("unchecked") // the translator is that of the declared type
  private V cast(@Nullable Object value) {
    return (V) Objects.requireNonNull(value);
  }

  @Override
  public String toString() {
    return "the " + rows + " of " + PlainText.of(texts.id.toString());
  }
}
