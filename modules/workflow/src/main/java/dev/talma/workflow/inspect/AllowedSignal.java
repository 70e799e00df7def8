package dev.talma.workflow.inspect;

import dev.talma.ActorSystem;
import dev.talma.admin.Operable;
import dev.talma.workflow.internal.type.WorkflowTypeAdminQueries;
import java.util.List;

/// A signal that an operator may send.
///
/// @param name the simple name of its class
/// @param receivedAs the name of the `receive` that takes it
/// @param example a value as JSON, on one line
public record AllowedSignal(String name, String receivedAs, String example) {
  /// {@return the signals of a workflow type; none if the system does not know the type} Does not wait.
  public static List<AllowedSignal> of(ActorSystem system, String type) {
    return Operable.in(system).get(type) instanceof WorkflowTypeAdminQueries queries
        ? queries.signals().stream()
            .map(it -> new AllowedSignal(it.name(), it.receivedAs(), it.example()))
            .toList()
        : List.of();
  }
}
