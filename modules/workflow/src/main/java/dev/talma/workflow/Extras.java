package dev.talma.workflow;

import java.util.Map;
import java.util.Optional;

/// The parts of a workflow's state that most workflows lack.
///
/// @param own the status of the function alone; present while parallel steps are open
/// @param branches the open parallel steps that have waited, by their keys
/// @param published see [Workflow#progress]
/// @param checkpoints the checkpoints of open steps, by their keys
/// @param ticket the ticket with which the function waits for a limit
/// @param permit the permit of the whole workflow
/// @param bug the exception that has made the function stuck
record Extras(
    Optional<WorkflowStatus> own,
    Map<String, Branch.Stored> branches,
    Optional<Encoded> published,
    Map<String, Encoded> checkpoints,
    Optional<String> ticket,
    Optional<Permit> permit,
    Optional<Failure> bug,
    Lineage lineage) {
  static final Extras NONE =
      new Extras(
          Optional.empty(),
          Map.of(),
          Optional.empty(),
          Map.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Lineage.NONE);

  Extras {
    branches = Map.copyOf(branches);
    checkpoints = Map.copyOf(checkpoints);
  }

  Extras withOwn(Optional<WorkflowStatus> value) {
    return new Extras(value, branches, published, checkpoints, ticket, permit, bug, lineage);
  }

  Extras withBranches(Map<String, Branch.Stored> value) {
    return new Extras(own, value, published, checkpoints, ticket, permit, bug, lineage);
  }

  Extras withPublished(Optional<Encoded> value) {
    return new Extras(own, branches, value, checkpoints, ticket, permit, bug, lineage);
  }

  Extras withCheckpoints(Map<String, Encoded> value) {
    return new Extras(own, branches, published, value, ticket, permit, bug, lineage);
  }

  Extras withTicket(Optional<String> value) {
    return new Extras(own, branches, published, checkpoints, value, permit, bug, lineage);
  }

  Extras withPermit(Optional<Permit> value) {
    return new Extras(own, branches, published, checkpoints, ticket, value, bug, lineage);
  }

  Extras withBug(Optional<Failure> value) {
    return new Extras(own, branches, published, checkpoints, ticket, permit, value, lineage);
  }

  Extras withLineage(Lineage value) {
    return new Extras(own, branches, published, checkpoints, ticket, permit, bug, value);
  }
}
