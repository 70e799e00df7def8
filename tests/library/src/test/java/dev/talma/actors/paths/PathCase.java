package dev.talma.actors.paths;

import dev.talma.Supervision;
import dev.talma.durable.Rows;
import dev.talma.workflow.Workflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What an actor does, what its client does, and what the client sees. The code of a case knows no
/// path.
///
/// Unless the case says otherwise, the actor adds each word that it gets to its state, and replies
/// "ok". It answers the word "read" with its state. After a crash, it resumes.
final class PathCase {
  static final Duration SOON = Duration.ofSeconds(20);
  static final Duration LATER = Duration.ofSeconds(90);
  static final Rows<String> ROWS = Rows.of("rows", String.class);
  static final Rows<Pair> PAIRS = Rows.of("pairs", Pair.class);

  private static final List<ExecutionPath> ALL_PATHS = ExecutionPath.all();

  /// The code of an actor.
  interface Code {
    void run(Invocation actor) throws Exception;

    default Code thenThrows() {
      return actor -> {
        run(actor);
        throw new No();
      };
    }
  }

  /// An exception of the application that is a crash.
  static final class No extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  record Pair(Bag first, Bag second) {}

  /// On these paths, and for this reason, the client sees something else.
  record Variant(Deviation reason, Predicate<ExecutionPath> paths, String observation) {}

  final String name;
  final Map<String, Code> words = new HashMap<>(Map.of("read", actor -> actor.reply = actor.state));
  final List<Variant> variants = new ArrayList<>();
  final ClientScript client = new ClientScript();
  Code start = _ -> {};
  Code cleanUp = _ -> {};
  BiFunction<Workflow, PathCell, Bag> workflow = (_, _) -> Bag.of();
  Supervision supervision = Supervision.resume();
  boolean hasStoredData;
  boolean alwaysRuns;
  boolean endsWithShutdown;
  Predicate<ExecutionPath> mayRefuse = _ -> false;
  boolean mayBeReported;
  String observation = "";
  private Predicate<ExecutionPath> fits = _ -> true;
  private boolean hasEachKind;

  PathCase(String name) {
    this.name = name;
  }

  /// {@return the cases of all features}
  static List<PathCase> all() {
    return Stream.of(
            ReplyCases.all(),
            FailureCases.all(),
            RejectionCases.all(),
            ValueCases.all(),
            TimerCases.all(),
            WatchCases.all(),
            StartCases.all(),
            StopCases.all(),
            EffectCases.all(),
            WorkflowCases.all(),
            SystemCases.all())
        .flatMap(List::stream)
        .toList();
  }

  static Code thenThrows(Code code) {
    return code.thenThrows();
  }

  /// Sets the initialization code.
  PathCase start(Code code) {
    start = code;
    return this;
  }

  PathCase on(String word, Code code) {
    words.put(word, code);
    return this;
  }

  /// `Actor.stateful` has no clean-up, so such a case leaves that style out.
  PathCase cleanUp(Code code) {
    cleanUp = code;
    return only(path -> !path.is(ActorStyle.STATEFUL));
  }

  /// Sets the function of the workflow that [ClientScript#startWorkflow] starts.
  PathCase workflow(BiFunction<Workflow, PathCell, Bag> function) {
    workflow = function;
    return only(path -> path.is(ExecutionPath.Caller.WORKFLOW));
  }

  /// After the last step, the system or the node of the actor shuts down, and the client sees "closed" or
  /// the exception. The actors need not come to rest, so each step has to wait for its own effect.
  PathCase thenShutDown() {
    endsWithShutdown = true;
    return this;
  }

  PathCase supervised(Supervision value) {
    supervision = value;
    return this;
  }

  /// Gives the type of the actor [#ROWS], [#PAIRS], events and a journal.
  PathCase withStoredData() {
    hasStoredData = true;
    return only(ExecutionPath::isDurable);
  }

  /// Lets the first actor run without a message.
  PathCase alwaysRunning() {
    alwaysRuns = true;
    return only(ExecutionPath::isDurable);
  }

  /// Leaves out the paths on which the case has no meaning.
  PathCase only(Predicate<ExecutionPath> paths) {
    fits = fits.and(paths);
    return this;
  }

  /// For a case with an ask that gets no reply within its step. A workflow blocks in such an ask, so
  /// the systems would not come to rest.
  PathCase withLateReply() {
    return only(path -> path.is(ExecutionPath.Caller.THREAD));
  }

  /// Without this call, all values are immutable.
  PathCase withEachKind() {
    hasEachKind = true;
    return this;
  }

  PathCase client(Consumer<ClientScript> steps) {
    steps.accept(client);
    return this;
  }

  /// Sets what the plainest path sees, in the format of [Observation].
  PathCase sees(String text) {
    observation = text;
    return this;
  }

  /// On these paths, Talma may refuse a step, if all else is then as without that step.
  PathCase orRefused(Predicate<ExecutionPath> paths) {
    mayRefuse = paths;
    return this;
  }

  /// As [#orRefused] on the paths that can move, where Talma may also report the type as a problem.
  PathCase orReported() {
    mayBeReported = true;
    return orRefused(ExecutionPath::canMove);
  }

  /// Says what the paths of a deviation see instead. If several apply, the last one counts.
  PathCase but(Deviation reason, String text) {
    return but(reason, _ -> true, text);
  }

  PathCase but(Deviation reason, Predicate<ExecutionPath> narrowed, String text) {
    variants.add(new Variant(reason, narrowed.and(reason::concerns), text));
    return this;
  }

  /// {@return the paths of this case, the plainest first}
  List<ExecutionPath> paths() {
    return ALL_PATHS.stream()
        .filter(path -> hasEachKind || path.is(ValueKind.IMMUTABLE))
        .filter(path -> path.is(ExecutionPath.Caller.THREAD) || suitsWorkflow(path))
        .filter(fits)
        .toList();
  }

  /// A workflow repeats an ask without an outcome, so a message that always throws would never end.
  private boolean suitsWorkflow(ExecutionPath path) {
    return client.hasAsks() && !mayRefuse.test(path) && !Observation.lacksOutcome(intended(path));
  }

  /// {@return what a path sees if Talma is right}
  String intended(ExecutionPath path) {
    return textOn(
        path, last(IntendedDifference.class, path).map(Variant::observation).orElse(observation));
  }

  /// {@return the known fault that shows on a path}
  Optional<Variant> fault(ExecutionPath path) {
    return last(KnownFault.class, path)
        .map(it -> new Variant(it.reason, it.paths, textOn(path, it.observation)))
        .filter(it -> !it.observation.equals(intended(path)));
  }

  private Optional<Variant> last(Class<? extends Deviation> kind, ExecutionPath path) {
    return variants.reversed().stream()
        .filter(it -> kind.isInstance(it.reason) && it.paths.test(path))
        .findFirst();
  }

  private static String textOn(ExecutionPath path, String text) {
    return IntendedDifference.FAILED_STEP.concerns(path) ? Observation.inWorkflow(text) : text;
  }

  /// {@return the name as a single word, for a command line}
  String id() {
    return name.replaceAll("\\W+", "-").replaceAll("-$", "");
  }
}
