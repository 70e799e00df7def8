package dev.talma.schedules;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.schedules.weave.JdkPatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the scenarios under the controlled scheduler. [Search] has the properties that select them.
@Tag("long")
class SchedulesTest {
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS) // for the soak; the deep tier takes five minutes
  void noScheduleBreaksAPromise() throws IOException, InterruptedException {
    JdkPatch.obstacle().ifPresent(Assumptions::abort);

    Exploration.Result result = Exploration.run(Path.of("target", "schedules"));

    assertTrue(result.passed(), result.report());
    System.out.print(result.report());
  }
}
