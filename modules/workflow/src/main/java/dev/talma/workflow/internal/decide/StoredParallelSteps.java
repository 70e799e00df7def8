package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.Frontier.Next;
import dev.talma.workflow.internal.model.Permit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.StringJoiner;
import java.util.stream.Stream;

/// The open parallel steps in the state of a workflow. The journal implies a step that runs or is
/// due, and has not failed.
///
/// Each commit writes the whole state. So the steps that are queued for one limit share one value,
/// with ranges of their numbers. The key of that value is not the key of any step.
final class StoredParallelSteps {
  private StoredParallelSteps() {}

  private record Queue(Permit.Wanted wanted, Next next) {}

  /// {@return the values for the state, by their keys}
  ///
  /// @param open all open steps, in the order of their numbers
  static SequencedMap<String, Branch.Stored> write(List<ParallelStepState> open) {
    SequencedMap<String, Branch.Stored> stored = new LinkedHashMap<>();
    Map<Queue, List<Integer>> queues = new HashMap<>();
    for (int i = 0; i < open.size(); i++) {
      ParallelStepState step = open.get(i);
      boolean hasFailed = step.pending.failure().isPresent();
      if (step.isQueued() && step.wanted.isPresent() && !hasFailed) {
        queues
            .computeIfAbsent(new Queue(step.wanted.get(), step.next), _ -> new ArrayList<>())
            .add(i);
      } else if (!step.isActive() || hasFailed) {
        stored.put(step.pending.key(), stored(step, Optional.empty()));
      }
    }
    for (List<Integer> places : queues.values()) {
      ParallelStepState first = open.get(places.getFirst());
      stored.put("from " + first.number, stored(first, Optional.of(ranges(open, places))));
    }
    return stored;
  }

  /// A step without a pause may begin at any time.
  private static Branch.Stored stored(ParallelStepState step, Optional<String> numbers) {
    return new Branch.Stored(
        step.pending,
        step.isActive() ? Next.BEGUN : step.next,
        step.isActive() ? Optional.empty() : Optional.of(step.executionState.status()),
        step.finishing,
        step.wanted,
        numbers,
        Optional.empty());
  }

  /// A range may include steps that have ended, so only an open step splits it.
  private static String ranges(List<ParallelStepState> open, List<Integer> places) {
    var ranges = new StringJoiner(",");
    for (int from = 0, to = 0; from < places.size(); from = ++to) {
      while (to + 1 < places.size() && places.get(to + 1) == places.get(to) + 1) {
        to++;
      }
      ranges.add(open.get(places.get(from)).number + "-" + open.get(places.get(to)).number);
    }
    return ranges.toString();
  }

  /// {@return a step as the state has it}
  ///
  /// @param implied the step as the journal has it
  static ParallelStepState read(
      Map<String, Branch.Stored> stored, int number, Branch.Stored implied) {
    Branch.Stored own = stored.get(implied.pending().key());
    var step = new ParallelStepState(number, own == null ? implied : own);
    for (Branch.Stored queue : own == null ? stored.values() : List.<Branch.Stored>of()) {
      if (queue.numbers().filter(it -> contains(it, number)).isPresent()) {
        step.next = queue.next();
        step.wanted = queue.wanted();
        step.executionState =
            new ExecutionState.AwaitingPermit(
                queue.wanted().orElseThrow().limit(), "the " + step.pending.toCall());
      }
    }
    return step;
  }

  private static boolean contains(String ranges, int number) {
    return Stream.of(ranges.split(","))
        .map(range -> range.split("-"))
        .anyMatch(
            ends -> Integer.parseInt(ends[0]) <= number && number <= Integer.parseInt(ends[1]));
  }
}
