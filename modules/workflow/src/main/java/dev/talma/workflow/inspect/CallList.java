package dev.talma.workflow.inspect;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.plumbing.SafeToString;
import dev.talma.workflow.internal.model.Progress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// What a workflow has done, with one line for each call of its function. See [CallFolding].
///
/// @param undone the names of the undos that have succeeded, in order
/// @param leftOut how many lines the middle of the list lacks
public record CallList(List<Line> lines, List<String> undone, int leftOut) {
  /// Bounds the cost of a workflow with very many open children.
  private static final int MAX_CHILDREN_READ = 500;

  /// One call.
  ///
  /// @param call as in the journal, with the further kinds `signal` and `child`. A signal that the
  ///   function has not received has the outcome `unread`
  /// @param valueEntry the number of the entry that has the value
  /// @param other the workflow that the call starts or awaits
  /// @param status where that workflow stands, if the journal lacks its end
  public record Line(Step call, long valueEntry, Optional<ActorId> other, Optional<Status> status) {
    static Line of(Step call) {
      return new Line(call, call.number(), Optional.empty(), Optional.empty());
    }

    private Line cut(int longest) {
      return new Line(
          call.cut(longest),
          valueEntry,
          other,
          status.map(it -> new Status(it.phase, SafeToString.cut(it.detail, longest))));
    }
  }

  /// The phase of another workflow, and what it waits for or why it is stuck.
  public record Status(String phase, String detail) {}

  /// @param isOpen whether a call without a result may still get one
  /// @param abandoned when the workflow was abandoned; empty if it was not
  static CallList of(
      StoreAdmin store,
      Timeline timeline,
      List<LiveStep> running,
      boolean isOpen,
      Optional<Instant> abandoned) {
    List<Line> lines = new ArrayList<>(new CallFolding(timeline, running, isOpen).lines());
    List<Integer> waiting =
        IntStream.range(0, lines.size())
            .filter(it -> lines.get(it).other.isPresent() && lines.get(it).call.millis().isEmpty())
            .limit(MAX_CHILDREN_READ)
            .boxed()
            .toList();
    Map<ActorId, Positions.Head> others =
        Positions.heads(
            store,
            waiting.stream().map(it -> lines.get(it).other.orElseThrow()).distinct().toList());
    for (int place : waiting) {
      Line line = lines.get(place);
      Optional<Progress> other = line.other.map(others::get).map(Positions.Head::state);
      Step call = line.call;
      if (call.kind().equals("child")) {
        // A workflow does not hear of the end of another one that it has only started.
        if (abandoned
            .filter(end -> other.filter(it -> wasOpenAt(it, end)).isPresent())
            .isPresent()) {
          call = call.abandonedAt(abandoned);
        } else if (other.filter(it -> !it.isOpen()).isPresent()) {
          call = call.withoutResult(CallFolding.STARTED);
        }
      }
      Optional<Status> status =
          other.map(it -> new Status(it.phase().name(), it.status().detail()));
      lines.set(place, new Line(call, line.valueEntry, line.other, status));
    }
    List<String> undone =
        timeline.steps().stream()
            .filter(it -> it.kind().equals("undo") && it.hasResult())
            .map(Step::name)
            .toList();
    return new CallList(lines, undone, 0);
  }

  private static boolean wasOpenAt(Progress workflow, Instant time) {
    return workflow.isOpen() || workflow.ended().filter(it -> !it.isBefore(time)).isPresent();
  }

  /// {@return this list, with its first and last lines, and the beginnings of long values}
  public CallList shortened(int maxLines, int longest) {
    List<Line> kept =
        IntStream.range(0, lines.size())
            .filter(it -> it < maxLines / 2 || it >= lines.size() - maxLines / 2)
            .mapToObj(it -> lines.get(it).cut(longest))
            .toList();
    return new CallList(kept, undone, lines.size() - kept.size());
  }
}
