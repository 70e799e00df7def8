package dev.talma.workflow.internal.type;

import dev.talma.ActorSystem;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoreAdmin;
import dev.talma.observation.Problem;
import dev.talma.workflow.internal.model.PhaseLabels;
import java.util.regex.Pattern;

/// Reports the types of started workflows that are missing in `withTypes`. After a restart of the
/// program, nothing continues such a workflow, and its parent would wait in silence (law 6).
public final class UnregisteredChildTypeCheck {
  private static final Problem.Kind KIND =
      new Problem.Kind(
          "unknown_child_type",
          Problem.Severity.DEGRADED,
          "The type of a child workflow is not declared",
          "Register the child type's actors() in withTypes, or make the type a bean.");

  /// How many workflows of each other type and phase a search reads.
  private static final int SAMPLE = 100;

  private UnregisteredChildTypeCheck() {}

  private static boolean isDeclared(ActorSystem system, String type) {
    return system.settings().types().stream().anyMatch(it -> it.name().equals(type));
  }

  /// Called when a workflow starts another one.
  public static void check(ActorSystem system, String parent, String child) {
    if (!isDeclared(system, child) && isDeclared(system, parent)) {
      system
          .problems()
          .report(
              KIND,
              child,
              "Workflows of the type %s start workflows of the type %s, which will not resume after a restart of the program"
                  .formatted(parent, child));
    }
  }

  /// Looks for open workflows of an undeclared type that have a parent of a type. Waits for the
  /// store.
  public static void search(ActorSystem system, StoreAdmin store, String parent) {
    // The parent is a recipient, or is among the ties.
    Pattern recipient =
        Pattern.compile(
            "\"type\": ?\"%1$s\"|\"parents\": ?\\{[^}]*\"%1$s:".formatted(Pattern.quote(parent)));
    for (StoreAdmin.Group group : store.groups(1)) {
      if (group.label().filter(PhaseLabels::isOpen).isPresent()
          && !isDeclared(system, group.type())
          && store.actors(group.type(), group.label(), "", SAMPLE).stream()
              .flatMap(it -> store.read(it.actor()).flatMap(Loaded::state).stream())
              .anyMatch(recipient.asPredicate())) {
        check(system, parent, group.type());
      }
    }
  }
}
