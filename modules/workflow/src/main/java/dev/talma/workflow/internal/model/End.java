package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// How a workflow has ended, or that it was not started.
@KnownAs("dev.talma.workflow.End")
public record End(WorkflowStatus status, Optional<Encoded> result, Optional<Remains> remains) {

  public static final End CANCELLED_IN_QUEUE =
      without(Phase.CANCELLED, "Cancelled while it was queued");

  public End(WorkflowStatus status, Optional<Encoded> result) {
    this(status, result, Optional.empty());
  }

  public static End without(Phase phase, String detail) {
    return new End(new WorkflowStatus(phase, detail, Optional.empty()), Optional.empty());
  }

  /// {@return why there is no result}
  public String explain(Object workflow) {
    return status.phase() == Phase.NOT_STARTED
        ? "The workflow "
            + workflow
            + " was not started, or its start is still on its way, or it was deleted after its retention"
        : "The workflow " + workflow + " has ended as " + status;
  }

  public End leaving(Remains value) {
    return new End(status, result, Optional.of(value).filter(it -> !it.equals(Remains.NONE)));
  }

  /// {@return the entries of this end in the journal of another workflow}
  ///
  /// @param key the name of the entries
  /// @param workflow the workflow that has ended
  public List<Entry> entries(String key, String workflow, Function<Failure, Encoded> encode) {
    Encoded value = result.orElseGet(() -> encode.apply(Failure.of(explain(workflow))));
    List<Encoded> values = new ArrayList<>(List.of(value));
    values.addAll(remains.orElse(Remains.NONE).marks());
    if (status.phase() == Phase.ABANDONED) {
      values.add(Encoded.CHILD_ABANDONED);
    }
    return values.stream().map(it -> new Entry(new Call(Call.Kind.ENDED, key), it)).toList();
  }
}
