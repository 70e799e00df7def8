package dev.talma.internal.durable.jobs;

import dev.talma.durable.StoreAdmin;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the cause of one stuck workflow of a type, for the log. The core has no JSON library, and
/// the store may cut the state, so a pattern reads the text of `status.detail`.
final class StuckCause {
  /// Each quote inside a JSON text has a backslash, so this matches only the field.
  private static final Pattern DETAIL =
      Pattern.compile("\"phase\": ?\"STUCK\", ?\"detail\": ?\"((?:[^\"\\\\]|\\\\.)*+)");

  private StuckCause() {}

  /// {@return a sentence that continues the count; the empty text if no cause is stored}
  static String of(StoreAdmin admin, String type) {
    return admin.actors(type, Optional.of(StoreAdmin.STUCK), "", 1).stream()
        .flatMap(
            row ->
                row.state().flatMap(StuckCause::detail).stream()
                    .map(
                        cause -> ". The cause for \"%s\": %s".formatted(row.actor().name(), cause)))
        .findFirst()
        .orElse("");
  }

  private static Optional<String> detail(String state) {
    Matcher found = DETAIL.matcher(state);
    return found.find()
        ? Optional.of(found.group(1).replaceAll("\\\\([\"\\\\/])", "$1"))
        : Optional.empty();
  }
}
