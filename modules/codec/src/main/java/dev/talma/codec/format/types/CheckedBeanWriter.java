package dev.talma.codec.format.types;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Returns only a text from which all fields of a value come back. A bean without computed getters
/// costs one write, one read and one comparison.
///
/// Programs read computed properties with SQL, and hashes cover them. So they stay in the text, unless
/// their getters throw, or change a copy, as `getAndClearMails()` does. For the same reason, the field of
/// a [lazy getter][LazyGetters] is null in the text while it is empty in the value.
///
/// @param name the name of the class in messages
/// @param whole writes all properties
/// @param lean calls no computed or lazy getter
/// @param isRestored whether the value is a collection in a record whose constructor may sort it again
record CheckedBeanWriter(
    String name,
    UnaryOperator<Object> whole,
    UnaryOperator<Object> lean,
    UnaryOperator<Object> read,
    Function<Class<?>, BeanFields> fields,
    boolean isRestored) {

  /// A text, and what its check has read and found.
  ///
  /// @param copy null if a getter may have changed what was read
  private record Written(
      Object text, @Nullable Object copy, @Nullable JacksonRoundTripCheck found) {
    Written(Object text) {
      this(text, null, null);
    }
  }

  /// {@return the text of a value, with the copy that the check of that text has read}
  ///
  /// @throws IllegalArgumentException if the value would not come back
  BeanRoundTrip roundTrip(Class<?> type, Object value) {
    Written written = checked(value, null, false);
    Object copy = written.copy != null ? written.copy : read.apply(written.text);
    JacksonRoundTripCheck found =
        written.found != null ? written.found : check(null).compareAll(value, copy);
    return new BeanRoundTrip(
        type,
        (String) written.text,
        Objects.requireNonNull(copy, "it reads null"),
        found.sorted,
        haveOneText(found));
  }

  /// A computed getter may read a `transient` field.
  private static boolean haveOneText(JacksonRoundTripCheck found) {
    return found.isExact
        && !(found.differsInTransient && (found.mayCompute || found.hasLazyGetter));
  }

  /// {@return whether a value would be stored as its earlier copy} A field that differs proves a change
  /// without a write. Otherwise the texts decide, because some contents are not compared, as in a tree.
  boolean isUnchanged(Object value, Object copy) {
    JacksonRoundTripCheck found = check(null).withSnapshot();
    if (!found.passes(value, copy)) {
      return false;
    }
    return (found.mayCompute || found.hasLazyGetter)
        ? write(value, null, false).equals(write(copy, null, false))
        : whole.apply(value).equals(whole.apply(copy));
  }

  /// @param tolerated as for [JacksonRoundTripCheck]
  /// @param isCompared whether the text is only compared, as for a hash. It then does not show whether a
  ///   lazy getter has been called
  /// @throws IllegalArgumentException if the value would not come back
  Object write(Object value, @Nullable Consumer<String> tolerated, boolean isCompared) {
    return checked(value, tolerated, isCompared).text;
  }

  private Written checked(Object value, @Nullable Consumer<String> tolerated, boolean isCompared) {
    Object text;
    try {
      text = lean.apply(value);
    } catch (RuntimeException _) {
      return writeWhole(value, tolerated); // reports the failure, unless a missing getter caused it
    }
    Object copy = null;
    JacksonRoundTripCheck found;
    try {
      copy = read.apply(text);
      found = check(null).compareAll(value, copy);
    } catch (RuntimeException e) {
      found = check(_ -> {}).withHiddenFields();
      if (tolerated == null || copy == null || !found.passes(value, copy) || !found.hasLazyGetter) {
        return afterFailure(value, copy, text, e, tolerated);
      }
      var _ = check(tolerated).compareAll(value, copy);
    }
    if (found.hasLazyGetter) {
      return withLazy(value, copy, text, found, tolerated, isCompared);
    }
    return found.mayCompute
        ? withComputed(value, copy, text, found)
        : new Written(text, copy, found);
  }

  /// Leaves each empty field of a lazy getter empty, in the value and in what is read. A getter that
  /// adds random data, as to an id, is the exception: the value and each reader need the same id.
  ///
  /// @param found has compared the value with the copy
  private Written withLazy(
      Object value,
      Object copy,
      Object text,
      JacksonRoundTripCheck found,
      @Nullable Consumer<String> tolerated,
      boolean isCompared) {
    Consumer<String> quiet = tolerated == null ? null : _ -> {};
    try {
      Object all;
      try {
        all = whole.apply(copy);
      } catch (RuntimeException _) {
        return passes(value, copy, quiet) && found.lacksTransientValue
            ? writeWhole(value, tolerated)
            : new Written(text);
      }
      JacksonRoundTripCheck back = check(quiet);
      Object again = read.apply(all);
      if (back.passes(value, again) && back.filled <= found.filled) {
        return new Written(all, again, back);
      }
      if (!passes(value, copy, quiet)) {
        return new Written(text); // a getter has done more than to fill its field
      }
      if (createsData(text, copy)) {
        return writeWhole(value, tolerated);
      }
      return new Written(isCompared ? all : text);
    } catch (RuntimeException _) {
      return new Written(text);
    }
  }

  /// Whether the lazy getters of a second copy get other results than those of the first one.
  private boolean createsData(Object text, Object filled) {
    Object second = read.apply(text);
    if (!passes(second, filled, null)) {
      return false; // the reads differ already
    }
    Object _ = whole.apply(second);
    return !check(null).passes(filled, second);
  }

  /// Whether two values differ at most in the fields that lazy getters have filled in the second one.
  private boolean passes(Object value, Object later, @Nullable Consumer<String> tolerated) {
    return check(tolerated).allowingFilling().passes(value, later);
  }

  /// The value has not come back from its lean text. It may need a computed getter, as for a type id, or
  /// the difference may be tolerated.
  private Written afterFailure(
      Object value,
      @Nullable Object copy,
      Object text,
      RuntimeException failure,
      @Nullable Consumer<String> tolerated) {
    if (hasChanged(value, text)) {
      throw failure;
    }
    if (copy == null || !isChangedByGetters(copy, text)) {
      Written all;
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
    var _ = check(rejecting).compareAll(value, read.apply(text));
    return new Written(text);
  }

  private boolean isChangedByGetters(Object copy, Object text) {
    try {
      Object _ = whole.apply(copy);
      return !passes(read.apply(text), copy, _ -> {});
    } catch (RuntimeException _) {
      return false;
    }
  }

  private Written withComputed(
      Object value, Object copy, Object text, JacksonRoundTripCheck found) {
    Object all = null;
    try {
      all = whole.apply(copy);
    } catch (RuntimeException _) {
      // the copy may lack a transient field
    }
    try {
      if (!check(null).passes(value, copy)) {
        return new Written(text);
      } else if (text.equals(all)) {
        return new Written(text, copy, found);
      }
      return all != null && haveOneText(found)
          ? readBack(value, all, null)
          : writeWhole(value, null);
    } catch (RuntimeException _) {
      return new Written(text);
    }
  }

  private Written writeWhole(Object value, @Nullable Consumer<String> tolerated) {
    return readBack(value, whole.apply(value), tolerated);
  }

  private Written readBack(Object value, Object text, @Nullable Consumer<String> tolerated) {
    Object copy = read.apply(text);
    return new Written(text, copy, check(tolerated).compareAll(value, copy));
  }

  /// Whether a getter has changed a value since it had this text. Two texts of an unchanged value can
  /// differ, as with an encryption that has a random IV.
  private boolean hasChanged(Object value, Object text) {
    Object current = lean.apply(value);
    try {
      return !current.equals(text) && !passes(read.apply(text), read.apply(current), _ -> {});
    } catch (RuntimeException _) {
      return false;
    }
  }

  private JacksonRoundTripCheck check(@Nullable Consumer<String> tolerated) {
    return new JacksonRoundTripCheck(this, tolerated);
  }
}
