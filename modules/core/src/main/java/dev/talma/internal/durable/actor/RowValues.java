package dev.talma.internal.durable.actor;

import dev.talma.durable.Rows;
import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.StoredMap;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.spi.PlainText;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// One stored map of an actor. This class converts between values and their JSON.
///
/// Until the next message, it holds each value that can change in place, and each value whose row
/// has fields of newer classes. Other values are not held, so one message can read any number.
///
/// *Threading*: only the actor.
final class RowValues<V> implements StoredMap<V> {
  private static final int LONGEST_JSON = 1024 * 1024;

  /// A value that the program has.
  ///
  /// @param snapshot null if the value cannot change
  /// @param writer keeps the unknown fields of the row; null if it has none
  private record Held(
      Object value,
      Translator.@Nullable Snapshot snapshot,
      Translator.@Nullable StateWriter writer) {}

  private final StoredRows texts;
  private final Rows<V> rows;
  private Translator translator;
  private Map<String, Held> held = new HashMap<>();

  RowValues(StoredRows texts, Rows<V> rows, Translator translator) {
    this.texts = texts;
    this.rows = rows;
    this.translator = translator;
  }

  @Override
  public Optional<V> get(String key) {
    RowKeys.check(key, 1, this);
    Held known = held.get(key);
    return known != null
        ? Optional.of(cast(known.value))
        : texts.get(rows.name(), key).map(json -> read(key, json));
  }

  @Override
  public void put(String key, V value) {
    RowKeys.check(key, 1, this);
    Objects.requireNonNull(value, () -> "A value of " + this + " is null. Call remove instead");
    texts.requireState();
    Held known = held.get(key);
    write(key, value, known == null ? null : known.writer);
  }

  @Override
  public void remove(String key) {
    RowKeys.check(key, 1, this);
    held.remove(key);
    texts.remove(rows.name(), key);
  }

  @Override
  public void clear() {
    release();
    texts.clear(rows.name());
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
        .forEach(
            (key, json) -> {
              Held known = held.get(key);
              page.put(key, known == null ? read(key, json) : cast(known.value));
            });
    return Collections.unmodifiableSequencedMap(page);
  }

  private V read(String key, String json) {
    Translator.LoadedState loaded = load(key, json);
    Object stored = loaded.state();
    Translator.Snapshot snapshot = translator.snapshot(stored, true).orElse(null);
    Object value = snapshot == null ? stored : snapshot.state();
    String plain = translator.writeState(stored);
    boolean hasUnknown = !plain.equals(json) && !plain.equals(loaded.writer().write(stored).text());
    Translator.StateWriter writer = hasUnknown ? loaded.writer() : null;
    if (loaded.writer().hasUnstoredDefaults()) { // another read may give other defaults
      write(key, value, writer);
    } else {
      hold(key, value, snapshot, writer);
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

  private void write(String key, Object value, Translator.@Nullable StateWriter writer) {
    Translator.WrittenState written;
    Translator.Snapshot snapshot;
    try {
      written = (writer == null ? translator.stateWriter() : writer).write(value);
      snapshot = translator.snapshot(value, false).orElse(null);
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
    hold(key, value, snapshot, writer == null ? null : written.next());
  }

  private String refusal(String key) {
    return "The key \"%s\" of %s cannot be stored. ".formatted(PlainText.of(key), this);
  }

  private void hold(
      String key,
      Object value,
      Translator.@Nullable Snapshot snapshot,
      Translator.@Nullable StateWriter writer) {
    boolean canChange = snapshot != null && snapshot.copy() != value;
    if (canChange || writer != null) {
      held.put(key, new Held(value, canChange ? snapshot : null, writer));
    } else {
      held.remove(key);
    }
  }

  /// Puts the values that the program has changed in place.
  void putChangesInPlace() {
    if (held.isEmpty()) {
      return;
    }
    for (Map.Entry<String, Held> each : List.copyOf(held.entrySet())) {
      Held known = each.getValue();
      if (known.snapshot != null && known.snapshot.hasChanged()) {
        try {
          write(each.getKey(), known.value, known.writer);
        } catch (IllegalArgumentException refused) {
          throw new StateNotStoredException(String.valueOf(refused.getMessage()), refused);
        }
      }
    }
  }

  void release() {
    if (!held.isEmpty()) {
      held = new HashMap<>(); // a cleared table would keep its size
    }
  }

  @SuppressWarnings("unchecked") // the translator is that of the declared type
  private V cast(Object value) {
    return (V) value;
  }

  @Override
  public String toString() {
    return "the " + rows + " of " + PlainText.of(texts.id.toString());
  }
}
