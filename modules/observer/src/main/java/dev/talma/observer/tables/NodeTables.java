package dev.talma.observer.tables;

import dev.talma.observer.ObserverPage;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What one node has answered to the question for its tables.
///
/// @param tables empty if the node has not answered
/// @param reason why there are no tables; otherwise the empty string
public record NodeTables(Optional<ActorTables> tables, String reason) {
  private static volatile @Nullable Function<ObserverPage, Map<String, NodeTables>> reader;

  /// Called when the class [ObserverPage] is initialized, which shows its typed replies to no program.
  public static void install(Function<ObserverPage, Map<String, NodeTables>> value) {
    reader = value;
  }

  /// Asks all nodes, as the page does. {@return the answers, by the names of the nodes}
  public static Map<String, NodeTables> of(ObserverPage page) {
    return Objects.requireNonNull(reader).apply(page);
  }
}
