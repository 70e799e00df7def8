package dev.talma.admin;

import dev.talma.ActorSystem;
import dev.talma.durable.Storage;
import dev.talma.internal.stored.SystemStorage;
import java.util.List;

/// How much stored work of one type may run on one node now, and why.
///
/// @param type the name of the type
/// @param reason what sets the bound
/// @param limit how many items may run
/// @param running how many items count against the bound
/// @param waiting how many items are known to wait for it. The store may have more
public record Bound(String type, Reason reason, long limit, int running, int waiting) {
  /// What sets a bound.
  public enum Reason {
    /// The free memory.
    HEAP("the heap"),
    /// A retry lane. It bounds only retries.
    LANE("a retry lane"),
    /// The search for a poison message.
    ISOLATION("isolation"),
    /// The `withMaxRunning` of the type.
    SETTING("the setting withMaxRunning");

    private final String words;

    Reason(String words) {
      this.words = words;
    }

    /// {@return the reason, for people}
    public String words() {
      return words;
    }
  }

  /// {@return the bounds of all types with stored work, sorted by type} Each type has the bound of
  /// the heap or of its setting. A lane or an isolation is listed while it lasts.
  ///
  /// @param system any system
  public static List<Bound> in(ActorSystem system) {
    return system.settings().store().isEmpty()
        ? List.of()
        : ((SystemStorage) Storage.of(system)).bounds();
  }

  /// {@return the bound as a part of a sentence}
  public String describe() {
    return "%s bounds it at %d (%d running, %d waiting)"
        .formatted(reason.words, limit, running, waiting);
  }
}
