package dev.talma.workflow.inspect;

import dev.talma.workflow.inspect.CallList.Line;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Folds the entries of a journal into one line for each call of the function.
///
/// A `receive` gets the value of the oldest message of its class that no earlier `receive` has taken.
/// A child's line lasts from its start to its end, and replaces the waits for that child. For example,
/// the entries `start`, `pivot`, `ended` and `join` of a shipment become the line `child shipment:7`.
final class CallFolding {
  /// The outcome of a child whose end this workflow will not hear of.
  static final String STARTED = "started";

  /// The name of a child's end: the id of its parent, the number of a repeated start, and the child.
  private static final Pattern END_OF_CHILD =
      Pattern.compile("[^ #]+(?:#(\\d{1,9}))? (.+)", Pattern.DOTALL);

  private static final Set<String> PLAIN_CALLS =
      Set.of("step", "ask", "sleep", "async", "undo", "add undo", "changed", "cancel");

  private final boolean isOpen;
  private final List<Line> lines = new ArrayList<>();

  /// The messages that no `receive` has taken, by their classes.
  private final Map<String, Deque<Step>> inbox = new HashMap<>();

  /// The places of the lines of each child, one for each start.
  private final Map<String, List<Integer>> children = new HashMap<>();

  private final Set<String> parallelSteps = new HashSet<>();

  /// The end of a workflow that this one awaits, but has not started.
  private Optional<Step> awaitedEnd = Optional.empty();

  /// @param running the steps in their first attempt, which the timeline lacks
  /// @param isOpen whether a call without a result may still get one
  CallFolding(Timeline timeline, List<LiveStep> running, boolean isOpen) {
    this.isOpen = isOpen;
    timeline.steps().forEach(this::add);
    timeline.open().forEach(this::add);
    Set<String> shown = new HashSet<>();
    lines.stream()
        .map(Line::call)
        .filter(it -> it.millis().isEmpty() && !it.hasResult())
        .forEach(it -> shown.add(it.name()));
    running.stream().filter(it -> !shown.contains(it.name())).forEach(it -> lines.add(running(it)));
    inbox.values().stream()
        .flatMap(Deque::stream)
        .sorted(Comparator.comparingLong(Step::number))
        .forEach(it -> lines.add(Line.of(as("signal", classOf(it), "unread", it, it))));
  }

  /// A step or child that is the point of no return has stored a pivot with its own name.
  List<Line> lines() {
    Set<String> names = new HashSet<>();
    lines.stream().filter(it -> !isPivot(it)).forEach(it -> names.add(it.call().name()));
    return lines.stream().filter(it -> !isPivot(it) || !names.contains(it.call().name())).toList();
  }

  private static boolean isPivot(Line line) {
    return line.call().kind().equals("pivot");
  }

  private void add(Step entry) {
    switch (entry.kind()) {
      case "message" -> inbox.computeIfAbsent(classOf(entry), _ -> new ArrayDeque<>()).add(entry);
      case "receive" -> receive(entry);
      case "start" -> start(entry);
      case "ended" -> end(entry);
      case "await" -> await(entry);
      case "join" -> join(entry);
      case "throw" -> { // the line of a failed call already says why the undos begin
        if (lines.isEmpty() || lines.getLast().call().hasResult()) {
          lines.add(Line.of(entry));
        }
      }
      default -> {
        if (entry.kind().equals("async")) {
          parallelSteps.add(entry.name());
        }
        if (PLAIN_CALLS.contains(entry.kind()) || entry.kind().equals("pivot")) {
          lines.add(Line.of(entry));
        }
      }
    }
  }

  private static String classOf(Step message) {
    return message.name().split(" ", 2)[0];
  }

  private void receive(Step wait) {
    Step source =
        Optional.ofNullable(inbox.get(wait.name()))
            .filter(_ -> wait.hasResult())
            .map(Deque::poll)
            .orElse(wait);
    lines.add(
        new Line(
            as("signal", wait.name(), wait.outcome(), wait, source),
            source.number(),
            Optional.empty(),
            Optional.empty()));
  }

  private void start(Step start) {
    Step call = as("child", start.name(), start.outcome(), start, start);
    if (start.hasResult()) {
      children.computeIfAbsent(start.name(), _ -> new ArrayList<>()).add(lines.size());
      call = call.withoutResult(isOpen ? "open" : STARTED);
    }
    lines.add(withOther(call, start));
  }

  private void end(Step end) {
    Matcher name = END_OF_CHILD.matcher(end.name());
    if (!name.matches()) {
      awaitedEnd = Optional.of(end);
      return;
    }
    List<Integer> starts = children.getOrDefault(name.group(2), List.of());
    int index = name.group(1) == null ? 0 : Integer.parseInt(name.group(1)) - 1;
    if (index < 0 || index >= starts.size()) {
      return;
    }
    Step start = lines.get(starts.get(index)).call();
    Optional<Long> millis =
        start
            .begin()
            .flatMap(
                from -> end.begin().map(to -> Math.max(0, Duration.between(from, to).toMillis())));
    var whole =
        new Step(
            start.number(),
            start.kind(),
            start.name(),
            end.outcome(),
            end.value(),
            start.begin(),
            millis.or(() -> Optional.of(0L)),
            0,
            end.trace(),
            Optional.empty());
    lines.set(starts.get(index), withOther(whole, end));
  }

  private void await(Step wait) {
    if (!children.containsKey(wait.name()) || isCutShort(wait)) {
      Step source = awaitedEnd.filter(_ -> wait.hasResult()).orElse(wait);
      lines.add(withOther(as(wait.kind(), wait.name(), source.outcome(), wait, source), source));
    }
    awaitedEnd = Optional.empty();
  }

  /// A wait keeps its line if it is also for a message or a timer, which have no line meanwhile.
  private void join(Step wait) {
    boolean isShownByOthers =
        wait.name().equals("failed calls")
            || Positions.UNNAMED_PROMISES.matcher(wait.name()).matches()
            || hasOwnLine(wait.name())
            || Stream.of(wait.name().split(" and | or ", -1)).allMatch(this::hasOwnLine);
    if (!isShownByOthers || isCutShort(wait)) {
      lines.add(
          Line.of(as(wait.kind(), wait.name(), wait.outcome(), wait, wait.withoutResult(""))));
    }
  }

  private boolean hasOwnLine(String promise) {
    return children.containsKey(promise) || parallelSteps.contains(promise);
  }

  private static boolean isCutShort(Step wait) {
    return !wait.hasResult() && !wait.outcome().equals("open");
  }

  private static Line withOther(Step call, Step source) {
    return new Line(
        call, source.number(), Inspection.named(call.name()).findFirst(), Optional.empty());
  }

  /// {@return a call with the place and the times of one entry, and the value of another}
  private static Step as(String kind, String name, String outcome, Step times, Step source) {
    return new Step(
        times.number(),
        kind,
        name,
        outcome,
        source.value(),
        times.begin(),
        times.millis(),
        times.attempts(),
        source.trace(),
        times.key());
  }

  /// Only the node that runs a first attempt knows its beginning. The store has the end of the last call,
  /// after which the workflow may have been stuck, or may have waited for a limit.
  private static Line running(LiveStep step) {
    return Line.of(
        new Step(
            0,
            step.kind(),
            step.name().isEmpty() ? "(the first step)" : step.name(),
            "open",
            "",
            Optional.of(step.since()).filter(_ -> !step.runner().isEmpty()),
            Optional.empty(),
            0,
            Optional.empty(),
            step.key()));
  }
}
