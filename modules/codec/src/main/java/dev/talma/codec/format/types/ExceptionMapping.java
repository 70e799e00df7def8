package dev.talma.codec.format.types;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Takes the fields out of an exception, and makes an equal exception from its parts. No method
/// throws, because a failure has to reach its asker in any case.
public interface ExceptionMapping {
  /// Sends no fields, and knows no class.
  ExceptionMapping NONE =
      new ExceptionMapping() {
        @Override
        public Map<String, String> fieldsOf(Throwable thrown) {
          return Map.of();
        }

        @Override
        public Optional<Throwable> make(Parts parts) {
          return Optional.empty();
        }
      };

  /// What has arrived of an exception.
  ///
  /// @param type the name of its class
  /// @param fields the result of [#fieldsOf]
  record Parts(
      String type,
      @Nullable String message,
      Map<String, String> fields,
      @Nullable Throwable cause) {}

  /// {@return the values of the fields as JSON, by their names; empty if they do not travel}
  Map<String, String> fieldsOf(Throwable thrown);

  /// {@return an exception of the named class; empty if a stand-in has to take its place}
  Optional<Throwable> make(Parts parts);
}
