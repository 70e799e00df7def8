package dev.talma.actors.paths;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Runs cells, and compares what each of them sees with what its case says.
final class PathVerdicts {
  enum Verdict {
    EQUAL,
    INTENDED_DIFFERENCE,
    REFUSED,
    KNOWN_FAULT,
    WRONG
  }

  private final Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);

  /// The cells with the verdict `WRONG`, by what is wrong.
  private final Map<String, List<PathCell>> findings = new LinkedHashMap<>();

  /// For each cell with refused steps: its case on the plainest path, without these steps.
  private final Map<PathCell, PathCell> controls = new HashMap<>();

  PathVerdicts(List<PathCell> cells) {
    Lockstep.run(cells, () -> CallRecorder.Calls.NONE);
    Map<List<?>, PathCell> distinct = new HashMap<>();
    for (PathCell cell : cells) {
      PathCase pathCase = cell.pathCase;
      Set<Integer> refused = cell.result().refusedSteps();
      if (pathCase.mayRefuse.test(cell.path) && !refused.isEmpty()) {
        controls.put(
            cell,
            distinct.computeIfAbsent(
                List.of(pathCase, refused),
                _ -> new PathCell(pathCase, pathCase.paths().getFirst(), refused)));
      }
    }
    Lockstep.run(List.copyOf(distinct.values()), () -> CallRecorder.Calls.NONE);
    cells.forEach(cell -> counts.merge(judge(cell), 1, Integer::sum));
  }

  private Verdict judge(PathCell cell) {
    String seen = cell.result().text();
    if (seen.equals(Observation.DISTURBED)) {
      return Verdict.WRONG; // the report has the other cell
    }
    String intended = cell.pathCase.intended(cell.path);
    boolean isRight = seen.equals(intended) || isRefusedWithoutHarm(cell);
    Optional<PathCase.Variant> fault = cell.pathCase.fault(cell.path);
    if (fault.isPresent()) {
      if (isRight) {
        return wrong(
            cell, "no longer has " + fault.get().reason() + ", so remove that known fault");
      }
      return seen.equals(fault.get().observation())
          ? Verdict.KNOWN_FAULT
          : wrong(
              cell,
              "sees \"%s\" instead of \"%s\", or \"%s\" for %s"
                  .formatted(seen, intended, fault.get().observation(), fault.get().reason()));
    }
    if (!isRight) {
      return wrong(cell, "sees \"%s\" instead of \"%s\"".formatted(seen, intended));
    }
    if (!seen.equals(intended)) {
      return Verdict.REFUSED;
    }
    return seen.equals(cell.pathCase.observation) ? Verdict.EQUAL : Verdict.INTENDED_DIFFERENCE;
  }

  private boolean isRefusedWithoutHarm(PathCell cell) {
    if (cell.result().text().equals(Observation.FAILED_TRIAL)) {
      return cell.pathCase.mayRefuse.test(cell.path);
    }
    PathCell control = controls.get(cell);
    return control != null && control.result().text().equals(cell.result().withoutRefusals());
  }

  private Verdict wrong(PathCell cell, String what) {
    findings
        .computeIfAbsent("\"" + cell.pathCase.name + "\" " + what, _ -> new ArrayList<>())
        .add(cell);
    return Verdict.WRONG;
  }

  boolean areRight() {
    return !counts.containsKey(Verdict.WRONG);
  }

  /// {@return the number of cells for each verdict that occurs}
  Map<Verdict, Integer> counts() {
    return counts;
  }

  /// {@return each wrong result with its case, its paths and a command; empty if all are right}
  String report() {
    return findings.entrySet().stream()
        .map(finding ->
            "%s%n  on %s%n  repeat it with: %s"
                .formatted(
                    finding.getKey(),
                    finding.getValue().stream().map(cell -> cell.path).toList(),
                    finding.getValue().getFirst().command()))
        .collect(Collectors.joining("\n"));
  }
}
