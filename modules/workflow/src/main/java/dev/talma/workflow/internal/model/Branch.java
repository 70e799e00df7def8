package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.Frontier.Next;
import java.util.Optional;

/// The names and the stored form of parallel steps.
@KnownAs("dev.talma.workflow.Branch")
public final class Branch {
  private static final String PREFIX = "step ";

  private Branch() {}

  /// What the state has on a parallel step that has waited. The journal has the other ones.
  ///
  /// @param pause empty if an attempt runs or is due
  /// @param wanted the limit for which the step is queued
  /// @param numbers present if this value stands for all open steps with these numbers, such as
  ///   `4-250,253-900`. They are queued for one limit, and none has made an attempt
  /// @param wholeFailure present if the failure is [shortened][StepFailureCompactor]: the hash of
  ///   its whole trace
  public record Stored(
      Pending pending,
      Next next,
      Optional<WorkflowStatus> pause,
      Optional<Frontier.Finishing> finishing,
      Optional<Permit.Wanted> wanted,
      Optional<String> numbers,
      Optional<Integer> wholeFailure) {
    Stored with(Pending call, Optional<WorkflowStatus> status, Optional<Integer> hash) {
      return new Stored(call, next, status, finishing, wanted, numbers, hash);
    }
  }

  /// {@return the name of a parallel step in the entries of its end and its cancellation} The name
  /// of a workflow's type has no space, so no workflow has this name.
  ///
  /// @param number counts the parallel steps of the workflow, from 1
  public static String label(int number, String name) {
    return PREFIX + number + " " + name;
  }

  public static boolean isLabel(String name) {
    return name.startsWith(PREFIX);
  }
}
