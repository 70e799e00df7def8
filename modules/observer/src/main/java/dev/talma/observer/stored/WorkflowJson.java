package dev.talma.observer.stored;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the stored state of a workflow, without the classes of a program. No other class of a tool
/// knows its fields. The end of the JSON may be cut off, as it is in a list.
public final class WorkflowJson {
  private static final Set<String> OPEN = Set.of("RUNNING", "WAITING", StoreAdmin.STUCK);
  private static final Set<String> ENDED = Set.of("DONE", "FAILED", "CANCELLED", "ABANDONED");
  private static final Pattern BRANCH = Pattern.compile("(/extras/branches/[^/]+/pending)/key");

  private final Map<String, String> state;

  private WorkflowJson(Map<String, String> state) {
    this.state = state;
  }

  public static WorkflowJson of(String json) {
    return new WorkflowJson(JsonValues.of(json));
  }

  public static WorkflowJson read(StoreAdmin store, ActorId workflow) {
    return new WorkflowJson(JsonValues.ofState(store, workflow));
  }

  /// {@return whether a workflow in this phase has not ended}
  public static boolean isOpen(String phase) {
    return OPEN.contains(phase);
  }

  static boolean isPhase(String label) {
    return OPEN.contains(label) || ENDED.contains(label);
  }

  /// {@return the phase; empty if this is not the state of a workflow}
  public Optional<String> phase() {
    return at("/id").flatMap(_ -> at("/status/phase"));
  }

  public boolean isStuck() {
    return phase().filter(StoreAdmin.STUCK::equals).isPresent();
  }

  public Optional<String> detail() {
    return at("/status/detail");
  }

  public Optional<Instant> until() {
    return at("/status/until").map(Instant::parse);
  }

  public boolean isCancelled() {
    return Boolean.parseBoolean(state.get("/isCancelled"));
  }

  public Optional<String> result() {
    return at("/result/json");
  }

  Optional<String> progress() {
    return at("/extras/published/json");
  }

  Optional<String> origin() {
    return at("/extras/lineage/origin");
  }

  Optional<String> fork() {
    return at("/extras/lineage/fork");
  }

  Optional<String> trace() {
    return at("/extras/bug/trace");
  }

  /// {@return the parallel steps that wait}
  List<Step> branches() {
    return state.keySet().stream()
        .sorted()
        .map(BRANCH::matcher)
        .filter(Matcher::matches)
        .flatMap(path -> pending(0, path.group(1)).stream())
        .toList();
  }

  /// {@return the call at which the function waits, with the given number}
  public Optional<Step> pending(long number) {
    return pending(number, "/pending");
  }

  /// {@return the call that waits at a path of the state, if there is one}
  private Optional<Step> pending(long number, String path) {
    String failure = Step.exception(state, path + "/failure");
    boolean isJoin = Boolean.parseBoolean(state.get(path + "/call/isJoin"));
    String kind = Step.words(isJoin ? "JOIN" : state.getOrDefault(path + "/call/kind", ""));
    boolean isStuck = !state.containsKey(path + "/until") || (kind.equals("undo") && isStuck());
    String failing = isStuck ? "stuck" : "failing";
    return Optional.ofNullable(state.get(path + "/call/name"))
        .map(
            name ->
                new Step(
                    number,
                    kind,
                    name,
                    failure.isEmpty() ? "open" : failing,
                    failure,
                    Optional.ofNullable(state.get(path + "/since")).map(Instant::parse),
                    Optional.empty(),
                    Integer.parseInt(state.getOrDefault(path + "/attempts", "0")),
                    Optional.ofNullable(state.get(path + "/failure/trace"))));
  }

  private Optional<String> at(String path) {
    return Optional.ofNullable(state.get(path));
  }
}
