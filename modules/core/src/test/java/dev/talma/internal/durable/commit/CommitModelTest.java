package dev.talma.internal.durable.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ExitReason;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.internal.work.DurableWork;
import dev.talma.internal.work.OutputAwaitingCommit;
import dev.talma.remote.AskFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Gives random events to a [CommitStateMachine], and runs its commands on simulated threads in a
/// random order. The simulated store accepts, refuses, fails, and loses the actor.
class CommitModelTest {
  private static final long FIRST_SEED = Long.getLong("talma.seed", 1);
  private static final int SEEDS = 3_000 * Integer.getInteger("talma.rounds", 1);

  @Test
  void outputsLeaveOnceAndInOrderAfterTheirCommit() {
    Set<Class<?>> seen = new HashSet<>();
    simulate(command -> {
      seen.add(command.getClass());
      return List.of(command);
    });
    assertEquals(Set.of(CommitMachineCommand.class.getPermittedSubclasses()), seen);
  }

  @Test
  void modelFindsOutputBeforeItsCommit() {
    assertFinds(
        "before its commit",
        command ->
            command instanceof CommitMachineCommand.Write(UnitOfWork batch) && batch.count > 2
                ? List.of(new CommitMachineCommand.Bypass(batch), command)
                : List.of(command));
  }

  @Test
  void modelFindsOutputThatLeavesTwice() {
    assertFinds(
        "second outcome",
        command ->
            command instanceof CommitMachineCommand.Release(UnitOfWork batch)
                    && batch.works.size() > 2
                ? List.of(command, new CommitMachineCommand.Bypass(batch))
                : List.of(command));
  }

  @Test
  void modelFindsAskerWithoutOutcome() {
    assertFinds(
        "no outcome",
        command ->
            command instanceof CommitMachineCommand.Discard discard && discard.isLost()
                ? List.of()
                : List.of(command));
  }

  @Test
  void roomEndsAtTheLimitAndComesBackWhenOutputsAreSent() {
    var state = new CommitStateMachine(true);
    state.on(new CommitMachineEvent.Loaded(null));
    UnitOfWork unit = new UnitOfWork();
    unit.count = CommitStateMachine.MOST_WAITING;
    state.on(new CommitMachineEvent.UnitOfWorkEnded(unit, false));
    Runnable waiter = () -> {};
    assertEquals(
        List.of(),
        state.on(new CommitMachineEvent.Awaited(DurableActorWaitCondition.ROOM, waiter)));
    state.on(new CommitMachineEvent.Stored());
    assertEquals(
        List.of(new CommitMachineCommand.Release(unit)),
        state.on(new CommitMachineEvent.SenderFree()));
    assertEquals(
        List.of(new CommitMachineCommand.Wake(waiter)),
        state.on(new CommitMachineEvent.Released(unit)));
  }

  private static void assertFinds(
      String fault, Function<CommitMachineCommand, List<CommitMachineCommand>> planted) {
    String found = assertThrows(AssertionError.class, () -> simulate(planted)).getMessage();
    assertTrue(found.contains(fault), found);
  }

  private static void simulate(Function<CommitMachineCommand, List<CommitMachineCommand>> filter) {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      try {
        new World(seed, filter).run();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("-Dtalma.seed=" + seed + ": " + failure, failure);
      }
    }
  }

  /// The one output of a unit of work, with all that the model knows of this unit.
  private static final class Effect implements OutputAwaitingCommit {
    int number;
    boolean changes;
    boolean isInternal;
    boolean isUnstorable;
    boolean isCrashed;
    boolean isBlame;
    boolean isStored;
    boolean hasOutcome;

    @Override
    public void release() {
      throw new AssertionError("the state machine has run an output itself");
    }

    @Override
    public void discard(AskFailure failure) {
      release();
    }
  }

  private static final class World {
    private final RandomGenerator random;
    private final Function<CommitMachineCommand, List<CommitMachineCommand>> filter;
    private final boolean isShared;
    private final CommitStateMachine state;
    private final List<Effect> effects = new ArrayList<>();

    /// Each thread is the list of its next actions.
    private final List<Deque<Runnable>> threads = new ArrayList<>();

    private final Deque<Runnable> actor = new ArrayDeque<>();
    private boolean isWaiting;
    private boolean isWriting;
    private boolean hasFault;
    private boolean isToldToEnd;
    private int lastReleased = -1;
    private int lastInternal = -1;

    World(long seed, Function<CommitMachineCommand, List<CommitMachineCommand>> filter) {
      this.random = new SplittableRandom(seed);
      this.filter = filter;
      this.isShared = random.nextBoolean();
      this.state = new CommitStateMachine(isShared);
    }

    void run() {
      await(DurableActorWaitCondition.LOADED);
      hasFault = oneIn(50);
      isToldToEnd = hasFault;
      report(
          new CommitMachineEvent.Loaded(hasFault ? new IllegalStateException() : null), thread());
      int haste = random.nextInt(2, 8);
      for (int i = random.nextInt(200); i > 0; i--) {
        if (!oneIn(haste)) {
          advance();
        } else if (oneIn(5)) {
          report(new CommitMachineEvent.UnitOfWorkEnded(newUnit(true), oneIn(2)), thread());
        } else if (!isWaiting && actor.isEmpty()) {
          act();
        }
      }
      finish();
      report(new CommitMachineEvent.RunEnded(ExitReason.normal()), actor);
      finish();
      assertFalse(isWaiting, "the actor waits for ever");
      assertTrue(state.isSettled() && !state.isBehind(), "the store is never free");
      assertEquals(hasFault, isToldToEnd, "whether the actor was told to end");
      assertTrue(effects.stream().allMatch(it -> it.hasOutcome), "an asker has no outcome");
    }

    private void finish() {
      for (int i = 0; advance(); i++) {
        assertTrue(i < 100_000, "the commands never end");
      }
    }

    private boolean advance() {
      threads.removeIf(Deque::isEmpty);
      if (!actor.isEmpty() && (threads.isEmpty() || oneIn(2))) {
        actor.remove().run();
      } else if (!threads.isEmpty()) {
        threads.get(random.nextInt(threads.size())).remove().run();
      } else {
        return false;
      }
      return true;
    }

    private void act() {
      switch (random.nextInt(16)) {
        case 0 -> await(DurableActorWaitCondition.SETTLED);
        case 1 -> await(DurableActorWaitCondition.ROOM);
        case 2 -> {
          report(new CommitMachineEvent.ReadBegun(), actor);
          later(CommitMachineEvent.ReadEnded::new);
          await(DurableActorWaitCondition.ANSWERED);
        }
        case 3 -> {
          UnitOfWork crashed = newUnit(false);
          effects.getLast().isCrashed = true;
          report(new CommitMachineEvent.UnitOfWorkCrashed(crashed.outputs), actor);
          report(new CommitMachineEvent.RunEnded(ExitReason.normal()), actor);
        }
        default -> report(new CommitMachineEvent.UnitOfWorkEnded(newUnit(false), oneIn(4)), actor);
      }
    }

    private void await(DurableActorWaitCondition condition) {
      isWaiting = true;
      List<Effect> before = List.copyOf(effects);
      Runnable waiter =
          () -> {
            assertTrue(isWaiting, "the actor is woken twice");
            isWaiting = false;
            if (condition == DurableActorWaitCondition.SETTLED && !state.isOver()) {
              assertTrue(before.stream().allMatch(it -> it.hasOutcome), "the actor is woken early");
            }
          };
      report(new CommitMachineEvent.Awaited(condition, waiter), actor);
    }

    private UnitOfWork newUnit(boolean isInternal) {
      var effect = new Effect();
      effect.number = effects.size();
      effect.isInternal = isInternal;
      effect.changes = !oneIn(3);
      effect.isUnstorable = effect.changes && oneIn(40);
      effects.add(effect);
      UnitOfWork unit = UnitOfWork.of(effect);
      unit.isForced = effect.changes;
      unit.count = isInternal ? 0 : 1;
      if (!isInternal && effect.changes && oneIn(2)) {
        unit.works.add(
            new DurableWork.Request(
                new DurableWork.AskId("id", false), false, Optional.empty(), null, null));
      }
      return unit;
    }

    private void report(CommitMachineEvent event, Deque<Runnable> thread) {
      List<CommitMachineCommand> commands =
          state.on(event).stream().flatMap(it -> filter.apply(it).stream()).toList();
      if (event instanceof CommitMachineEvent.SenderFree
          && !commands.contains(new CommitMachineCommand.StopSender())) {
        thread.addFirst(() -> report(event, thread));
      }
      commands.reversed().forEach(command -> thread.addFirst(() -> perform(command, thread)));
    }

    private void perform(CommitMachineCommand command, Deque<Runnable> thread) {
      switch (command) {
        case CommitMachineCommand.Write(UnitOfWork batch) -> {
          assertFalse(isWriting, "two batches are stored at once");
          isWriting = true;
          later(() -> store(of(batch.outputs)));
        }
        case CommitMachineCommand.StartSender() -> later(CommitMachineEvent.SenderFree::new);
        case CommitMachineCommand.StopSender() -> {}
        case CommitMachineCommand.StartTimer() -> later(CommitMachineEvent.TimerFired::new);
        case CommitMachineCommand.Release(UnitOfWork batch) -> {
          of(batch.outputs).forEach(this::release);
          thread.addFirst(() -> report(new CommitMachineEvent.Released(batch), thread));
        }
        case CommitMachineCommand.Bypass(UnitOfWork unit) ->
            of(unit.outputs).forEach(this::release);
        case CommitMachineCommand.Blame(UnitOfWork refused, Throwable why) -> {
          assertTrue(
              of(refused.outputs).stream().allMatch(it -> it.isUnstorable), "good work is blamed");
          UnitOfWork attempts = newUnit(true);
          effects.getLast().isBlame = true;
          report(new CommitMachineEvent.Blamed(attempts, why), thread);
        }
        case CommitMachineCommand.Abandon(UnitOfWork unit) ->
            of(unit.outputs).forEach(this::discard);
        case CommitMachineCommand.Discard discard -> of(discard.outputs()).forEach(this::discard);
        case CommitMachineCommand.EndRun() -> isToldToEnd = true;
        case CommitMachineCommand.Wake(Runnable waiter) -> waiter.run();
      }
    }

    private CommitMachineEvent store(List<Effect> batch) {
      isWriting = false;
      if (oneIn(60)) {
        hasFault = true;
        return oneIn(2)
            ? new CommitMachineEvent.Lost()
            : new CommitMachineEvent.Failed(new IllegalStateException());
      }
      if (batch.stream().anyMatch(it -> it.isUnstorable)) {
        hasFault = true;
        return new CommitMachineEvent.Refused(new IllegalStateException());
      }
      for (Effect effect : batch) {
        assertFalse(effect.isStored, "a step is stored twice");
        assertTrue(effect.isBlame || isAllStoredBefore(effect), "a step is stored after a gap");
        effect.isStored = true;
      }
      return new CommitMachineEvent.Stored();
    }

    private boolean isAllStoredBefore(Effect effect) {
      return effects.subList(0, effect.number).stream()
          .allMatch(it -> it.isStored || it.isCrashed || !it.changes);
    }

    private void release(Effect effect) {
      boolean needsNoStore = !isShared && !effect.changes && isAllStoredBefore(effect);
      assertTrue(
          !effect.isCrashed && (effect.isStored || needsNoStore),
          "an output leaves before its commit");
      conclude(effect);
      assertTrue(
          effect.number > (effect.isInternal ? lastInternal : lastReleased),
          "an output is overtaken");
      lastInternal = Math.max(lastInternal, effect.number);
      if (!effect.isInternal) { // an internal unit of another thread may overtake a bypass
        lastReleased = effect.number;
      }
    }

    private void discard(Effect effect) {
      assertTrue(!effect.isStored && (hasFault || effect.isCrashed), "a good output is discarded");
      conclude(effect);
    }

    private static void conclude(Effect effect) {
      assertFalse(effect.hasOutcome, "an output has a second outcome");
      effect.hasOutcome = true;
    }

    private void later(Supplier<CommitMachineEvent> event) {
      Deque<Runnable> thread = thread();
      thread.add(() -> report(event.get(), thread));
    }

    private Deque<Runnable> thread() {
      threads.add(new ArrayDeque<>());
      return threads.getLast();
    }

    private boolean oneIn(int cases) {
      return random.nextInt(cases) == 0;
    }

    private static List<Effect> of(List<OutputAwaitingCommit> outputs) {
      return outputs.stream().map(Effect.class::cast).toList();
    }
  }
}
