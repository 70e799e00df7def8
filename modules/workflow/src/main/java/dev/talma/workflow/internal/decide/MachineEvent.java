package dev.talma.workflow.internal.decide;

import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.RunUpdate;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// What happens to a [WorkflowMachine].
///
/// A *slot* names a run: [#FUNCTION], or the number of a parallel step. Each slot has at most one
/// run at a time.
public sealed interface MachineEvent {
  int FUNCTION = 0;

  /// The actor has loaded its state. This is always the first event.
  record Loaded() implements MachineEvent {}

  /// A message has come that needs no further input.
  record Received(Command message) implements MachineEvent {}

  /// A message has come that may begin the function: a start, a restart or a fork.
  ///
  /// @param id a new id
  /// @param trace the trace of the message
  record MayBegin(Command message, String id, Map<String, String> trace) implements MachineEvent {}

  /// A limit asks whether the workflow needs a permit.
  ///
  /// @param isAskedFor whether the run of the function has this ticket
  /// @param isInUse whether an attempt on this node has the permit, also one that was cut off
  record PermitAsked(Command.NeedsPermit question, boolean isAskedFor, boolean isInUse)
      implements MachineEvent {}

  /// A call may make its next attempt: its retry lane has room, or a new start has ended its halt.
  record MayRetry(String key) implements MachineEvent {}

  /// Runs have left reports.
  ///
  /// @param updates the updates of these runs, by their slots
  record Reported(SortedMap<Integer, RunUpdate> updates) implements MachineEvent {}

  /// A runner has ended without a report: its step has a result, or it was stopped or killed.
  record RunEnded(int slot, RunUpdate update) implements MachineEvent {}

  /// The actor ends in order. This is always the last event.
  ///
  /// @param updates the last update of each run, by their slots
  /// @param handoff a new name for the steps that finish on this node; empty if the system closes
  record Leaving(SortedMap<Integer, RunUpdate> updates, Optional<String> handoff)
      implements MachineEvent {}

  // --- the answers to actions

  /// See [MachineAction.AskForRoom].
  record Room(boolean isGranted) implements MachineEvent {}

  /// See [MachineAction.CutOff].
  record CutOff(RunUpdate update, Command request, WorkflowStatus before) implements MachineEvent {}

  /// See [MachineAction.ReserveFork].
  ///
  /// @param refusal empty if the name is reserved
  /// @param isTemporary whether a failure has left it open if the name is free
  record ForkReserved(Command request, Optional<String> refusal, boolean isTemporary)
      implements MachineEvent {}

  /// The system closes, and has refused the runner of a slot.
  record NotStarted(int slot) implements MachineEvent {}

  /// See [MachineAction.AskWorkflows].
  ///
  /// @param answers lacks the workflows that have not answered
  record Answered(Map<String, Command.Standing> answers, Optional<MayBegin> rerun)
      implements MachineEvent {}

  /// See [MachineAction.Tell].
  record NotTold(Recipient recipient) implements MachineEvent {}
}
