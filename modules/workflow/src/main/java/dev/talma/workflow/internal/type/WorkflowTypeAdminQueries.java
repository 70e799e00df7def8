package dev.talma.workflow.internal.type;

import dev.talma.ActorSystem;
import dev.talma.admin.Operation;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.StepInProgress;
import java.util.List;

/// What tools ask of a workflow type in a running system. The factory of the type implements it.
public interface WorkflowTypeAdminQueries {
  Command.Answer answer(ActorSystem system, Operation operation);

  /// {@return the signals that an operator may send} Does not wait.
  List<SignalForm> signals();

  /// {@return the attempts whose code runs on this node} Does not wait.
  List<StepInProgress> running(ActorSystem system);

  /// {@return the steps that keep failing on this node, and are tried again} Does not wait.
  List<StepInProgress> failing(ActorSystem system);
}
