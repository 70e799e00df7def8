package dev.talma.upgrade;

import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.support.TestPostgres;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Replaces a node of the [last release][ReleasedCode] with a node of the present code, and the
/// other way round: a rolling deploy, and a rollback. Each node is a process, and PostgreSQL is the
/// engine and the store. A result of a workflow names the node of each step: `old` or `new`.
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES) // each wait has a limit of its own
class ReleasedNodeTest {
  /// So many workflows and wallets exist at the join that some of them move.
  private static final int BEFORE_JOIN = 24;

  private final List<NodeProcess> nodes = new ArrayList<>();

  /// What the remaining node checks after the other one has left.
  private final List<Runnable> afterLeave = new ArrayList<>();

  private String database;
  private NodeProcess leaving;
  private NodeProcess staying;
  private int names;

  @AfterEach
  void close() {
    nodes.forEach(NodeProcess::close);
  }

  @ParameterizedTest(name = "from {0} to {1}")
  @CsvSource({"old, new", "new, old"})
  void nodesWorkTogetherAndHandOver(String from, String to, @TempDir Path folder)
      throws IOException, SQLException {
    String released = ReleasedCode.classPath(folder);
    database = TestPostgres.newDatabase("").getUrl();
    leaving = start(from, released);
    leaving.await("members", List.of(from));
    for (int i = 0; i < BEFORE_JOIN; i++) {
      leaving.expect("deposit early-" + i + " before", 1);
      leaving.change("start early-" + i + " APPROVAL");
      leaving.await("phase early-" + i, Phase.WAITING);
    }

    staying = start(to, released);
    nodes.forEach(node -> node.await("members", List.of("new", "old")));
    checkHandoffAtJoin();
    nodes.forEach(node -> checkRunningNames(node.ask("running wallet")));
    for (NodeProcess caller : nodes) {
      NodeProcess owner = caller == leaving ? staying : leaving;
      checkAsks(caller, owner);
      checkHandles(caller, owner);
      checkParentAndChild(caller, owner);
      checkStartByActor(caller, owner);
      checkPauseOfJob(caller, owner);
    }

    openWallet();
    openWaitForMessage();
    openUndos();
    openPayment();
    openRunningStep();
    openParentAndChild(leaving, staying);
    openParentAndChild(staying, leaving);
    openSleep(); // the last, because it skips a day
    leaving.change("leave");
    staying.await("members", List.of(to));
    afterLeave.forEach(Runnable::run);
    staying.expect("deposit listed first", 1);
    assertContains("listed", staying.ask("running wallet"));
    checkAttempts();
  }

  private NodeProcess start(String name, String released) throws IOException {
    boolean isOld = name.equals("old");
    var node =
        new NodeProcess(name, isOld ? released : System.getProperty("java.class.path"), database);
    nodes.add(node);
    String code = node.ask("code");
    Path ofRelease = ReleasedCode.classes();
    assertEquals(isOld, code.equals(ofRelease.toString()), name + " runs " + code);
    return node;
  }

  // --- while both nodes run

  private void checkHandoffAtJoin() {
    List<String> all = IntStream.range(0, BEFORE_JOIN).mapToObj(i -> "early-" + i).toList();
    for (String type : List.of("wallet", "job")) {
      assertTrue(all.stream().anyMatch(name -> owns(staying, type, name)), "no " + type + " moved");
    }
    for (String name : all) {
      staying.expect("deposit " + name + " after", 2);
      NodeProcess owner = owns(staying, "job", name) ? staying : leaving;
      staying.change("approve " + name);
      staying.expect("result " + name, approved(leaving, staying, owner));
    }
  }

  /// Checks the list of the running wallets, which both nodes contribute to.
  private static void checkRunningNames(String answer) {
    for (int i = 0; i < BEFORE_JOIN; i++) {
      assertTrue(answer.matches(".*\\bearly-" + i + "\\b.*"), answer);
    }
  }

  private void checkAsks(NodeProcess caller, NodeProcess owner) {
    String far = nameOn(owner, "wallet");
    String near = nameOn(caller, "wallet");
    caller.expect("deposit " + far + " payment", 1);
    caller.expect("deposit " + far + " payment", 1); // the same id
    caller.expect("transfer " + far + " gift " + near, 0); // a stored message comes back
    caller.expect("entries " + far, List.of("payment", "gift"));
    caller.await("entries " + near, List.of("gift"));
  }

  private void checkHandles(NodeProcess caller, NodeProcess owner) {
    String approved = nameOn(owner, "job");
    caller.expect("phase " + approved, Phase.NOT_STARTED);
    caller.change("start " + approved + " APPROVAL");
    caller.await("phase " + approved, Phase.WAITING);
    assertContains("another input", caller.ask("start " + approved + " NOTHING"));
    caller.change("approve " + approved);
    caller.expect("result " + approved, approved(owner, caller, owner));

    String cancelled = nameOn(owner, "job");
    caller.change("start " + cancelled + " BOOK");
    caller.await("phase " + cancelled, Phase.WAITING);
    cancel(cancelled, caller, owner);
  }

  private static void cancel(String job, NodeProcess caller, NodeProcess owner) {
    caller.change("cancel " + job);
    assertContains("WorkflowFailedException", caller.ask("result " + job));
    owner.expect("phase " + job, Phase.CANCELLED);
    assertEquals(
        List.of("undo-car", "undo-hotel", "undo-flight"),
        owner.steps(job).stream().filter(step -> step.startsWith("undo")).toList());
  }

  private void checkParentAndChild(NodeProcess ofParent, NodeProcess ofChild) {
    String parent = startParent(ofParent, ofChild);
    ofParent.change("approve " + Jobs.childOf(parent));
    ofChild.expect(
        "result " + parent,
        result(ofParent, ofParent, "child " + approved(ofChild, ofParent, ofChild)));
  }

  private String startParent(NodeProcess ofParent, NodeProcess ofChild) {
    String parent =
        newName(name -> owns(ofParent, "job", name) && owns(ofChild, "job", Jobs.childOf(name)));
    ofParent.change("start " + parent + " PARENT");
    ofParent.await("phase " + parent, Phase.WAITING);
    ofParent.await("phase " + Jobs.childOf(parent), Phase.WAITING);
    return parent;
  }

  private void checkStartByActor(NodeProcess ofActor, NodeProcess ofJob) {
    String client = nameOn(ofActor, "client");
    String job = nameOn(ofJob, "job");
    ofActor.change("order " + client + " " + job);
    ofActor.await("phase " + job, Phase.WAITING);
    ofActor.change("approve " + job);
    ofActor.await("outcomes " + client, List.of(job + " " + approved(ofJob, ofActor, ofJob)));
  }

  private void checkPauseOfJob(NodeProcess caller, NodeProcess owner) {
    String report =
        NodeProgram.REPORTS.stream()
            .map(ActorType::name)
            .filter(type -> owns(owner, type, "job"))
            .findFirst()
            .orElseThrow();
    caller.change("pause " + report);
    owner.expect("paused " + report, true);
    caller.change("resume " + report);
    owner.expect("paused " + report, false);
  }

  // --- work that is open when its node leaves

  private void openWallet() {
    String wallet = nameOn(leaving, "wallet");
    leaving.expect("deposit " + wallet + " before", 1);
    afterLeave.add(() -> {
      staying.expect("deposit " + wallet + " after", 2);
      staying.expect("deposit " + wallet + " before", 1); // the first reply
      staying.expect("entries " + wallet, List.of("before", "after"));
    });
  }

  private String startWaiting(Jobs.Plan plan) {
    String job = nameOn(leaving, "job");
    leaving.change("start " + job + " " + plan);
    leaving.await("phase " + job, Phase.WAITING);
    return job;
  }

  private void openWaitForMessage() {
    String job = startWaiting(Jobs.Plan.APPROVAL_AND_NOTE);
    leaving.change("note " + job);
    afterLeave.add(() -> {
      staying.change("approve " + job);
      staying.expect(
          "result " + job,
          result(leaving, staying, "approved by " + staying, "note by " + leaving));
    });
  }

  private void openUndos() {
    String job = startWaiting(Jobs.Plan.BOOK);
    afterLeave.add(() -> cancel(job, staying, staying));
  }

  private void openPayment() {
    String job =
        newName(name -> owns(leaving, "job", name) && owns(staying, "wallet", Jobs.tillOf(name)));
    leaving.change("start " + job + " PAY");
    leaving.awaitAttempt(job, "tip");
    leaving.await("phase " + job, Phase.WAITING);
    afterLeave.add(() -> {
      staying.change("approve " + job);
      String tip = "declined by " + leaving;
      staying.expect(
          "result " + job,
          result(leaving, staying, "balance 5", tip, "no note", "approved by " + staying));
      staying.expect("entries " + Jobs.tillOf(job), List.of("payment"));
    });
  }

  private void openRunningStep() {
    String job = nameOn(leaving, "job");
    leaving.change("start " + job + " WORK");
    leaving.awaitAttempt(job, "part-2");
    staying.expect("phase " + job, Phase.RUNNING);
    afterLeave.add(() -> {
      staying.awaitAttempt(job, "part-2"); // without a caller
      staying.change("unblock");
      staying.expect(
          "result " + job,
          result(leaving, staying, "part-1 by " + leaving, "part-2 by " + staying));
    });
  }

  private void openParentAndChild(NodeProcess ofParent, NodeProcess ofChild) {
    String parent = startParent(ofParent, ofChild);
    afterLeave.add(() -> {
      staying.change("approve " + Jobs.childOf(parent));
      staying.expect(
          "result " + parent,
          result(ofParent, staying, "child " + approved(ofChild, staying, staying)));
    });
  }

  private void openSleep() {
    String job = startWaiting(Jobs.Plan.SLEEP);
    String until = leaving.ask("until " + job);
    afterLeave.add(() -> {
      staying.expect("until " + job, until);
      staying.change("skip");
      staying.expect("result " + job, result(leaving, staying));
    });
  }

  /// Only the step that the leave has cut off runs twice. Each step has one key, of its own.
  private void checkAttempts() {
    List<Attempt> all = nodes.stream().flatMap(node -> node.attempts().stream()).toList();
    var byStep = all.stream().collect(groupingBy(each -> each.workflow() + " " + each.step()));
    for (List<Attempt> ofStep : byStep.values()) {
      Attempt first = ofStep.getFirst();
      assertEquals(first.step().equals("part-2") ? List.of(first, first) : List.of(first), ofStep);
    }
    assertEquals(byStep.size(), all.stream().map(Attempt::key).distinct().count());
  }

  // --- names and results

  private boolean owns(NodeProcess node, String type, String name) {
    return node.ask("owner " + type + " " + name).equals(node.toString());
  }

  private String nameOn(NodeProcess owner, String type) {
    return newName(name -> owns(owner, type, name));
  }

  private String newName(Predicate<String> fits) {
    return Stream.generate(() -> "name-" + names++)
        .limit(1_000)
        .filter(fits)
        .findFirst()
        .orElseThrow();
  }

  private static List<String> approved(NodeProcess first, NodeProcess by, NodeProcess last) {
    return result(first, last, "approved by " + by);
  }

  private static List<String> result(NodeProcess first, NodeProcess last, String... between) {
    List<String> lines = new ArrayList<>(List.of(between));
    lines.addFirst("first by " + first);
    lines.addLast("last by " + last);
    return lines;
  }

  static void assertContains(String part, String whole) {
    assertTrue(whole.contains(part), whole);
  }
}
