package dev.talma.codec.format.types;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Returns only a text from which all fields of a value come back. A bean without computed getters
/// costs one write, one read and one comparison.
///
/// Programs read computed properties with SQL, and hashes cover them. So they stay in the text, unless
/// their getters throw, or change a copy, as `getAndClearMails()` does.
///
/// @param name the name of the class in messages
/// @param whole writes all properties
/// @param lean calls no computed getter
record CheckedBeanWriter(
    String name,
    UnaryOperator<Object> whole,
    UnaryOperator<Object> lean,
    UnaryOperator<Object> read,
    Function<Class<?>, BeanFields> fields) {

  /// @param tolerated as for [JacksonRoundTripCheck]
  /// @throws IllegalArgumentException if the value would not come back
  Object write(Object value, @Nullable Consumer<String> tolerated) {
    Object text;
    try {
      text = lean.apply(value);
    } catch (RuntimeException _) {
      return writeWhole(value, tolerated); // reports the failure, unless a missing getter caused it
    }
    Object copy = null;
    try {
      copy = read.apply(text);
      if (!check(null).compareAll(value, copy, name)) {
        return text;
      }
    } catch (RuntimeException e) {
      return afterFailure(value, copy, text, e, tolerated);
    }
    return withComputed(value, copy, text);
  }

  /// The value has not come back from its lean text. It may need a computed getter, as for a type id, or
  /// the difference may be tolerated.
  private Object afterFailure(
      Object value,
      @Nullable Object copy,
      Object text,
      RuntimeException failure,
      @Nullable Consumer<String> tolerated) {
    if (hasChanged(value, text)) {
      throw failure;
    }
    if (copy == null || !isChangedByGetters(copy, text)) {
      Object all;
      try {
        all = writeWhole(value, tolerated);
      } catch (LossyBeanException e) {
        throw e;
      } catch (RuntimeException e) {
        throw failure instanceof LossyBeanException ? failure : e; // only the former has advice
      }
      if (!hasChanged(value, text)) {
        return all;
      }
    }
    if (tolerated == null) {
      throw failure;
    }
    // No release has accepted a result whose getter changes it, so it may lose only ignored fields.
    Consumer<String> rejecting =
        _ -> {
          throw failure;
        };
    boolean _ = check(rejecting).compareAll(value, read.apply(text), name);
    return text;
  }

  private boolean isChangedByGetters(Object copy, Object text) {
    try {
      Object _ = whole.apply(copy);
      boolean _ = check(_ -> {}).compareAll(read.apply(text), copy, name);
      return false;
    } catch (RuntimeException e) {
      return e instanceof LossyBeanException;
    }
  }

  private Object withComputed(Object value, Object copy, Object text) {
    try {
      if (whole.apply(copy).equals(text)) {
        return text;
      }
    } catch (RuntimeException _) {
      // the copy may lack a transient field
    }
    try {
      boolean _ = check(null).compareAll(value, copy, name);
      return writeWhole(value, null);
    } catch (RuntimeException _) {
      return text;
    }
  }

  private Object writeWhole(Object value, @Nullable Consumer<String> tolerated) {
    Object text = whole.apply(value);
    boolean _ = check(tolerated).compareAll(value, read.apply(text), name);
    return text;
  }

  /// Whether a getter has changed a value since it had this text. Two texts of an unchanged value can
  /// differ, as with an encryption that has a random IV.
  private boolean hasChanged(Object value, Object text) {
    Object current = lean.apply(value);
    try {
      if (!current.equals(text)) {
        boolean _ = check(_ -> {}).compareAll(read.apply(text), read.apply(current), name);
      }
      return false;
    } catch (RuntimeException e) {
      return e instanceof LossyBeanException;
    }
  }

  private JacksonRoundTripCheck check(@Nullable Consumer<String> tolerated) {
    return new JacksonRoundTripCheck(fields, (_, _, _) -> {}, tolerated);
  }
}
