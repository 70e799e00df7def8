package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorStyle.MACHINE;
import static dev.talma.actors.paths.ExecutionPath.Caller.WORKFLOW;

import java.util.List;
import java.util.stream.Stream;

/// The differences between paths that Talma intends. `PathDeclarationsTest` compares them with the
/// manual.
enum IntendedDifference implements Deviation {
  ROLLBACK("A failed message leaves no change and no output"),
  STORED_STATE(
      "The state outlives a restart and a stop",
      lost("state of a `stateful` type that is not durable", Lost.RESTART, Lost.KILL)),
  RETRY("A stored message that fails is tried again"),
  NAME_LIVES_ON("After a stop, the next message starts a new actor"),
  SHARED_IN_MEMORY("Objects are shared, and not copied"),
  SERIALIZED_REPLY("The reply lacks its `transient` fields"),
  NOT_STORED(
      "Timers, monitors, children and open asks end with the process",
      lost("other waiting messages", Lost.KILL),
      lost("timers of `ctx.timers()`", Lost.KILL),
      lost("open `ctx.askAll` and `ctx.async`", Lost.KILL),
      lost("children and monitors", Lost.KILL)),
  STORED_TIMEOUT("A state timeout or a named timeout is stored"),
  RESTART_INSTEAD_OF_RESUME(
      "A crash restarts the actor, which ends its timers, monitors, children and open asks",
      lost("timers of `ctx.timers()`", Lost.RESTART),
      lost("open `ctx.askAll` and `ctx.async`", Lost.RESTART),
      lost("children and monitors", Lost.RESTART)),
  NEW_START(
      "The initialization code runs again, and only the saved state is kept",
      lost("fields and local variables", Lost.RESTART, Lost.MOVE, Lost.KILL)),
  ENDS_AT_A_MOVE("Children and deferred replies end", lost("children and monitors", Lost.MOVE)),
  STOP_RESULT("A stop without a reply fails the ask with the exit reason"),
  REPEATED_ASK("An ask whose actor has crashed is made again"),
  /// No case declares this difference, because [PathCase#intended] applies it to each failed ask.
  FAILED_STEP("A failed ask throws a `StepFailedException`");

  /// A cell of the table "What survives" that says "lost".
  record Lost(String row, String column) {
    static final String RESTART = "crash, and the actor restarts";
    static final String MOVE = "move";
    static final String KILL = "kill";
  }

  /// The words of the manual's table of differences.
  final String rule;

  @SuppressWarnings("ImmutableEnumChecker") // the list cannot be changed
  final List<Lost> losses;

  IntendedDifference(String rule, Lost[]... losses) {
    this.rule = rule;
    this.losses = Stream.of(losses).flatMap(Stream::of).toList();
  }

  private static Lost[] lost(String row, String... columns) {
    return Stream.of(columns).map(column -> new Lost(row, column)).toArray(Lost[]::new);
  }

  @Override
  public boolean concerns(ExecutionPath path) {
    return switch (this) {
      case ROLLBACK, STORED_STATE, RETRY -> path.isDurable();
      case NAME_LIVES_ON -> path.isNamed();
      case SHARED_IN_MEMORY -> !path.isDurable();
      case SERIALIZED_REPLY -> path.isInCluster();
      case NOT_STORED -> path.is(RESTARTED);
      case STORED_TIMEOUT -> path.isDurable() && path.is(MACHINE);
      case RESTART_INSTEAD_OF_RESUME -> path.isDurable() && path.savesItself();
      case NEW_START -> path.startsAgain();
      case ENDS_AT_A_MOVE -> path.isMoved();
      case STOP_RESULT -> path.isOtp();
      case REPEATED_ASK, FAILED_STEP -> path.is(WORKFLOW);
    };
  }
}
