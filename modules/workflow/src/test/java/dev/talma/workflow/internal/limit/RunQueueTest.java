package dev.talma.workflow.internal.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the queue against a model of the store, in random orders of events.
@Tag("WF-13")
class RunQueueTest {
  private static final int MOST = 3;
  private static final int REMEMBERED = 50;
  private static final int WORKFLOWS = 5_000;

  /// The workflows with the phase `RUNNING`, queued or not.
  private final NavigableSet<String> store = new TreeSet<>();

  private final Map<String, RunQueue.Room> running = new HashMap<>();
  private final List<String> finished = new ArrayList<>();

  /// The effects of the queue that have not happened yet.
  private final List<Runnable> effects = new ArrayList<>();

  private final RunQueue queue =
      new RunQueue(
          MOST,
          _ -> true,
          REMEMBERED,
          new RunQueue.Effects() {
            @Override
            public void admit(String workflow) {
              effects.add(() -> wake(workflow));
            }

            @Override
            public void read(String after) {
              effects.add(() -> readPage(after));
            }
          });

  private void wake(String workflow) {
    enter(workflow, false);
    queue.admitted(workflow);
  }

  private void readPage(String after) {
    List<String> page = store.tailSet(after, false).stream().limit(RunQueue.PAGE).toList();
    queue.found(page, page.size() < RunQueue.PAGE ? Optional.empty() : Optional.of(page.getLast()));
  }

  private void enter(String workflow, boolean isUrgent) {
    if (store.contains(workflow) && !running.containsKey(workflow)) {
      queue.enter(workflow, isUrgent).ifPresent(permit -> running.put(workflow, permit));
    }
    assertTrue(running.size() <= MOST);
  }

  /// {@return false if nothing can happen}
  private boolean goOn(SplittableRandom random) {
    if (!effects.isEmpty() && (running.isEmpty() || random.nextBoolean())) {
      effects.remove(random.nextInt(effects.size())).run();
    } else if (!running.isEmpty()) {
      String workflow = List.copyOf(running.keySet()).get(random.nextInt(running.size()));
      store.remove(workflow);
      finished.add(workflow);
      running.remove(workflow).release();
    } else {
      return false;
    }
    return true;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void eachWorkflowRunsOnceWithinTheLimit(long seed) {
    var random = new SplittableRandom(seed + Long.getLong("talma.seed", 0));
    for (int i = 0; i < WORKFLOWS; i++) {
      String workflow = random.nextInt() + " " + i;
      store.add(workflow);
      enter(workflow, random.nextInt(10) == 0);
      while (random.nextInt((int) seed + 1) == 0 && goOn(random)) {}
    }
    while (goOn(random)) {}
    assertEquals(Set.of(), store, "seed " + seed);
    assertEquals(WORKFLOWS, finished.size());
  }

  @Test
  void searchFindsTheWorkflowsOfAnEarlierSystem() {
    IntStream.range(0, WORKFLOWS).forEach(i -> store.add("w" + i));
    queue.search();
    var random = new SplittableRandom(1);
    while (goOn(random)) {}
    assertEquals(WORKFLOWS, finished.size());
    assertTrue(queue.isIdle());
  }

  @Test
  void newcomersDoNotOvertakeTheStoreForEver() {
    var random = new SplittableRandom(1);
    List<String> early = IntStream.range(0, 500).mapToObj(i -> "early " + i).toList();
    early.forEach(store::add);
    early.forEach(workflow -> enter(workflow, false));
    for (int i = 0; i < WORKFLOWS; i++) {
      store.add("late " + i);
      enter("late " + i, false);
      assertTrue(goOn(random));
    }
    assertTrue(finished.containsAll(early));
  }
}
