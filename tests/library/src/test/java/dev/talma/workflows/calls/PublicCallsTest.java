package dev.talma.workflows.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ActorId;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Lets a workflow's function call each public method that can reach another actor. The function must be
/// stopped before the call, unless a list of this class says otherwise. So a new method fails this test
/// until it asks the `OutputGuard`, or is listed.
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PublicCallsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  /// The journal keeps the outcomes of these methods.
  private static final Set<String> KEPT =
      names(
          """
          ActorRef askOnce callOnce
          Limit applyTo
          WorkflowHandle abandon cancel deliver fork retry skipUndo start startOver
          """);

  /// These methods only read, or only make an object.
  private static final Set<String> READING =
      names(
          """
          ActorRef awaitTermination exitReason isAlive isEnding isRestarting name onExit path waiting
          ActorScope awaitTermination
          ActorStream droppingOldest latestOnly of withBuffer
          ActorSystem actor awaitTermination counters events find isTerminated name names parkedWork
          ActorSystem problems recordHistory runningNames settings snapshot via
          Agent of ref
          Cluster actor address at awaitMembers awaitReady clusterCounters controlMessages id isReady
          Cluster members owner shares view
          DuplicateRegistry dispatch entries lookup values
          Limit status
          ParkedWork count list listAfter
          Registry actor childSpec count entries keys ref registered value
          ReplyTo isOpen timeLeft
          Supervisor child
          Task ref
          TaskSupervisor of ref
          Topic stream
          TopicType on
          Transactions codec of
          UniqueRegistry lookup value via
          WorkflowHandle cause name progress result status withOverride
          WorkflowType find list on
          """);

  /// The search finds these types, but they lead a function to no other actor. Line by line, they describe
  /// an actor, hold data, convert or store values, and belong to the step or the actor that has made them.
  private static final Set<String> WITHOUT_RECEIVER =
      Set.of(
          """
          Actor ChildSpec Router
          Entry Problems Registration
          InboxStore MemoryStore References RowStore StateWriter Storage Store Translator ValueCodec
          Attempt Cancellable Stash Subscribers
          """
              .strip()
              .split("\\s+"));

  private final MemoryStore store = new MemoryStore();
  private final Samples samples = new Samples();
  private final Map<String, Samples.Call> calls = new ConcurrentHashMap<>();
  private final WorkflowType<String, Done> callers =
      WorkflowType.resilient(
              "caller",
              String.class,
              Done.class,
              (call, flow) -> {
                try {
                  calls.get(call).run();
                } catch (RuntimeException _) {
                  // no catch may hide the call
                }
                String _ = flow.receive(String.class);
                return Done.DONE;
              })
          .withMessages(String.class);

  private DevelopmentCluster cluster;
  private Cluster node;

  private static Set<String> names(String lines) {
    return lines
        .lines()
        .map(it -> List.of(it.split(" ", -1)))
        .flatMap(words -> words.stream().skip(1).map(it -> words.getFirst() + "." + it))
        .collect(Collectors.toSet());
  }

  private static String nameOf(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }

  static Stream<Method> methods() throws Exception {
    return ReachingMethods.find().stream()
        .filter(it -> !WITHOUT_RECEIVER.contains(it.getDeclaringClass().getSimpleName()));
  }

  @BeforeAll
  void start() {
    ActorType<?>[] types =
        Stream.concat(samples.types().stream(), Stream.of(callers.actors()))
            .toArray(ActorType<?>[]::new);
    cluster =
        DevelopmentCluster.start(1, it -> it.withTypes(types).withSystem(s -> s.withStore(store)));
    node = cluster.node(0);
    samples.create(cluster);
  }

  @AfterAll
  void stop() {
    cluster.crash(node);
    cluster.close();
  }

  @Test
  void eachListedMethodExists() throws Exception {
    Set<String> found = methods().map(PublicCallsTest::nameOf).collect(Collectors.toSet());
    assertEquals(
        List.of(),
        Stream.concat(KEPT.stream(), READING.stream()).filter(it -> !found.contains(it)).toList());
  }

  @Tag("WF-50")
  @ParameterizedTest
  @MethodSource("methods")
  void functionRepeatsNoEffect(Method method) {
    ActorRef<Samples.Ping> witness = node.actor(samples.witnesses, Samples.NAME);
    Done _ = witness.ask(new Samples.Ping());
    samples.received.clear();
    String name = "call-" + calls.size();
    calls.put(name, samples.callOf(method));
    var caller = callers.on(node, name).start(name);
    Await.until(
        method + " has ended",
        PATIENCE,
        () -> Set.of(Phase.STUCK, Phase.WAITING).contains(caller.status().phase()));
    WorkflowStatus status = caller.status();
    boolean hasOutcome =
        store.entries(new ActorId("caller", name), 0, 10).stream()
            .anyMatch(it -> it.tag().startsWith("ENDED !"));
    caller.abandon();

    // A start in a transaction has no outcome before the commit.
    boolean isKept =
        KEPT.contains(nameOf(method))
            && !List.of(method.getParameterTypes()).contains(Connection.class);
    String seen = method + ": " + status;
    assertEquals(isKept, hasOutcome, seen);
    if (isKept || READING.contains(nameOf(method))) {
      assertEquals(Phase.WAITING, status.phase(), seen);
    } else {
      assertTrue(
          status.phase() == Phase.STUCK && status.detail().contains("outside of a step"), seen);
    }
    assertFalse(witness.isEnding(), seen);
    Done _ = witness.ask(new Samples.Ping());
    assertTrue(isKept || samples.received.size() == 1, seen);
  }
}
