package dev.talma.workflow.internal.actor;

import dev.talma.codec.JsonTranslator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.Optional;

/// Compares two signals with one id, by the hash that `askOnce` uses for requests. That hash ignores
/// points in time, and the order of sets and maps.
record SignalComparison(WorkflowRef<?, ?> self) {
  /// A signal that cannot be compared counts as a repetition.
  ///
  /// @param ignoresValues whether only the classes count
  boolean isSame(Entry stored, Command.Deliver later, boolean ignoresValues) {
    if (!stored.messageClass().equals(later.messageClass())) {
      return false;
    }
    Optional<Class<?>> declared = self.type().messageClass(later.messageClass());
    try {
      return declared.isEmpty()
          || textOf(stored.value()).equals(textOf(later.message()))
          || isSame(ValueType.of(declared.get()), stored.value(), later.message(), ignoresValues);
    } catch (UnreadableStateException | IllegalArgumentException _) {
      return true;
    }
  }

  private <T> boolean isSame(
      ValueType<T> type, Encoded stored, Encoded repeat, boolean ignoresValues) {
    T first = self.codecs().read(type, stored);
    T later = self.codecs().read(type, repeat);
    if ((first instanceof Record || later instanceof Record)
        && first.getClass() != later.getClass()) {
      return false;
    }
    if (ignoresValues
        || hasOtherFields(type, first, stored)
        || hasOtherFields(type, later, repeat)) {
      return true;
    }
    var hashes =
        JsonTranslator.ofValues(self.type().actors(), type, self.codecs().storage().references());
    return hashes.hashValue(first).equals(hashes.hashValue(later));
  }

  /// Whether another version of the classes has written a value. A deploy may add a currency to a
  /// payment between a webhook and its repetition. Another order of a set keeps the length.
  private <T> boolean hasOtherFields(ValueType<T> type, T value, Encoded written) {
    return self.codecs().write(type, value).json().length() != textOf(written).length();
  }

  private static String textOf(Encoded value) {
    return value.json().stripLeading();
  }
}
