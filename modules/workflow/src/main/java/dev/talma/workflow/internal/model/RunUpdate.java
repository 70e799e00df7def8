package dev.talma.workflow.internal.model;

import dev.talma.workflow.internal.model.Frontier.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a run has left for the workflow's actor since the actor has last asked.
///
/// @param entries the new entries of the journal
/// @param next how far the run has come after these entries
/// @param step the step that runs; its result is not among the entries
/// @param begun the step that this run has begun after these entries, even if it has ended
/// @param published the new progress
/// @param codes the code of open parallel steps, by their numbers
/// @param tied the numbers of further calls with a tied undo
/// @param isCutOff whether the run can leave nothing more
public record RunUpdate(
    Optional<RunReport> report,
    List<Entry> entries,
    Next next,
    Optional<Call> step,
    Optional<Call> begun,
    Optional<Encoded> published,
    Map<Integer, StepCode> codes,
    List<Integer> tied,
    boolean isCutOff) {

  /// The code of a parallel step. Decisions only keep it, and pass it on.
  public interface StepCode {}
}
