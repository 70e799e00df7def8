package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Continues the [Deposits], the [Claims] and the [Labels].
/// Each fact has a check, and a damage that the check has to notice.
@ParameterizedClass
@MethodSource("databases")
class ReleasedFormat10WorkflowsTest extends ReleasedDatabase {
  enum Fact {
    KEPT_REPLY(Damage.in("talma_entry", "body", "4711", "4712")),
    KEPT_EXCEPTION(Damage.in("talma_entry", "body", "4242", "4243")),
    KEPT_ANSWER_OF_HANDLE(Damage.in("talma_entry", "body", "\"NOT_STARTED\"", "\"TOO_LATE\"")),
    KEPT_CRASH(Damage.in("talma_entry", "body", "TargetStoppedException", "Lost")),
    REASON_OF_KEPT_CRASH(Damage.in("talma_entry", "body", "no files", "lost").where("number = 4")),
    KEPT_MISSING_REPLY(Damage.in("talma_entry", "body", "NotAnsweredException", "Lost")),
    KEPT_START(Damage.in("talma_entry", "tag", "Start claim:", "Lost claim:")),
    KEPT_DELIVERY(Damage.in("talma_entry", "tag", "Deliver claim:", "Lost claim:")),
    KEPT_CANCELLATION(Damage.in("talma_entry", "tag", "Cancel claim:", "Lost claim:")),
    LAST_REJECTION_OF_STEP(inState("claim", "rejected", "\"refusals\":{\"", "\"refusals\":{\"x")),
    ABANDONED_STEP(inState("label", "1", "\"abandoned\":{", "\"lost\":{")),
    ABANDONED_STEP_OF_ORIGIN(inState("label", "2", "\"abandoned\":{", "\"lost\":{")),
    FORK_OF_ORIGIN(inState("label", "2", "\"fork\":\"reprint\"", "\"fork\":null")),
    ORIGIN_OF_FORK(inState("label", "reprint", "\"origin\":\"2\"", "\"origin\":null")),
    NAME_OF_ORIGIN(inState("label", "reprint", "\"name\":\"2\"", "\"name\":\"3\""));

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final Damage damage;

    Fact(Damage damage) {
      this.damage = damage;
    }
  }

  static List<Path> databases() throws IOException {
    return since(10);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void damagedFactFailsItsCheck(Fact fact) throws SQLException {
    fact.damage.applyTo(source);
    Executable check =
        switch (fact) {
          case KEPT_REPLY, KEPT_EXCEPTION, KEPT_ANSWER_OF_HANDLE ->
              this::replayGetsTheRepliesAndRejectionsOfItsCalls;
          case KEPT_CRASH,
              REASON_OF_KEPT_CRASH,
              KEPT_MISSING_REPLY,
              KEPT_START,
              KEPT_DELIVERY,
              KEPT_CANCELLATION ->
              this::replayGetsACrashAndChangesNoWorkflowAgain;
          case LAST_REJECTION_OF_STEP -> this::stepFailsAtItsSecondRejection;
          case ABANDONED_STEP -> this::abandonedWorkflowShowsItsOpenStep;
          case ABANDONED_STEP_OF_ORIGIN, FORK_OF_ORIGIN, ORIGIN_OF_FORK, NAME_OF_ORIGIN ->
              this::forkContinuesWithTheNameAndTheKeyOfItsOrigin;
        };
    assertThrows(AssertionError.class, check);
  }

  @Test
  @Tag("gate")
  void replayGetsTheRepliesAndRejectionsOfItsCalls() {
    var deposits = new Deposits();
    startAfter(MINUTE, deposits.bank, deposits.deposit.actors());
    var open = deposits.deposit.on(system, "1");
    open.deliver("1", "leave");
    assertEquals(Deposits.OUTCOMES, open.result(PATIENCE));
    assertEquals(List.of(), deposits.holds);
  }

  @Test
  @Tag("gate")
  void replayGetsACrashAndChangesNoWorkflowAgain() {
    var claims = new Claims();
    startAfter(MINUTE, claims.insurer, claims.claim.actors());
    var open = claims.claim.on(system, "calls");
    open.deliver("1", "close");
    assertEquals(Claims.OUTCOMES, open.result(PATIENCE));
    assertEquals(List.of(), claims.reviews);
    assertEquals(Phase.NOT_STARTED, claims.claim.on(system, "erased").status().phase());
  }

  @Test
  @Tag("gate")
  void stepFailsAtItsSecondRejection() {
    var claims = new Claims();
    startAfter(MINUTE, claims.insurer, claims.claim.actors());
    await(claims.claim, "rejected", Phase.DONE);
    assertEquals("rejected", claims.claim.on(system, "rejected").result(PATIENCE));
    assertEquals(1, claims.attempts.get());
  }

  @Test
  @Tag("gate")
  void abandonedWorkflowShowsItsOpenStep() {
    startAfter(MINUTE, new Labels().type.actors());
    assertEquals(List.of("print abandoned 1 true"), openSteps(timelineOf("1")));
  }

  @Test
  @Tag("gate")
  void forkContinuesWithTheNameAndTheKeyOfItsOrigin() {
    var labels = new Labels();
    startAfter(MINUTE, labels.type.actors());
    Timeline origin = timelineOf("2");
    assertEquals(List.of("print abandoned 1 true"), openSteps(origin));
    assertEquals(Optional.of("reprint"), origin.fork());
    assertEquals(Optional.of("2"), timelineOf("reprint").origin());

    var fork = labels.type.on(system, "reprint");
    fork.deliver("1", "stick");
    assertEquals("2 " + origin.open().getFirst().key().orElseThrow(), fork.result(PATIENCE));
  }

  private Timeline timelineOf(String label) {
    StoreAdmin admin = system.settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(admin, new ActorId("label", label)).orElseThrow().timeline();
  }

  private static List<String> openSteps(Timeline timeline) {
    return timeline.open().stream()
        .map(it ->
            "%s %s %d %b".formatted(it.name(), it.outcome(), it.attempts(), it.key().isPresent()))
        .toList();
  }

  private static Damage inState(String type, String name, String intact, String damaged) {
    return Damage.in("talma_state", "body", intact, damaged)
        .where("type = '%s' and name = '%s'".formatted(type, name));
  }
}
