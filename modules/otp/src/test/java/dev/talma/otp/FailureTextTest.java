package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the texts of failures that have other failures as their causes.
class FailureTextTest extends SupervisorFixture {
  private static final int DEPTH = 60;

  private static SupervisorSpec nested(int depth, ChildSpec<?> leaf) {
    var spec = Supervisor.spec(Strategy.ONE_FOR_ONE);
    return depth == 0
        ? spec.withChild(leaf)
        : spec.withChild(ChildSpec.supervisor("s", nested(depth - 1, leaf)));
  }

  private int textOfAFailedStart(int depth) {
    var failed =
        assertThrows(
            StartFailedException.class,
            () -> Supervisor.start(system, "top", nested(depth, child("leaf"))));
    assertTrue(failed.getMessage().contains("\"leaf\""), failed.getMessage());
    return failed.getMessage().length();
  }

  @Test
  @Tag("SU-2")
  void textOfFailedStartDoesNotGrowWithDepthOfTree() {
    onInit(
        "leaf",
        () -> {
          throw new Command.Boom("on purpose");
        });
    int shallow = textOfAFailedStart(30); // in deeper trees, the paths in the text are cut
    assertEquals(shallow, textOfAFailedStart(30 + DEPTH), 20);
  }

  private int nestedTasks(int depth) {
    if (depth == 0) {
      throw new Command.Boom("on purpose");
    }
    return Task.async(system, () -> nestedTasks(depth - 1)).join();
  }

  @Test
  @Tag("TK-2")
  void textOfFailedTaskDoesNotGrowWithNestedTasks() {
    String shallow = assertThrows(TaskFailedException.class, () -> nestedTasks(3)).getMessage();
    String deep = assertThrows(TaskFailedException.class, () -> nestedTasks(DEPTH)).getMessage();
    assertTrue(deep.endsWith("on purpose"), deep);
    assertEquals(shallow.length(), deep.length(), 9);
  }

  /// An exception whose `toString` throws.
  private static final class Mute extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @Override
    public String getMessage() {
      throw new IllegalStateException("no text");
    }
  }

  @Test
  @Tag("SU-2")
  void exceptionWhoseToStringThrowsIsNamedByItsClass() {
    onInit(
        "leaf",
        () -> {
          throw new Mute();
        });
    var failed =
        assertThrows(
            StartFailedException.class,
            () -> Supervisor.start(system, "top", nested(1, child("leaf"))));
    assertTrue(failed.getMessage().contains("Mute"), failed.getMessage());
  }
}
