package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Origin;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.List;

/// What a run begins with.
///
/// @param progress the state of the function; for a parallel step, its call is the pending one
public record RunStart(
    WorkflowRef<?, ?> self,
    Progress progress,
    List<Entry> journal,
    LocalRuns runs,
    Origin origin,
    LegacyReader legacy) {}
