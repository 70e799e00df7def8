package dev.talma.examples.patterns;

import static dev.talma.examples.patterns.Pipeline.ROOM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class PipelineTest {
  @Test
  void badItemCostsNoOtherItem(TestSystem system, Probe<Integer> sink) {
    var squares = system.spawn(Pipeline.squares(sink.ref()));
    List.of(2, Integer.MAX_VALUE, 3).forEach(squares::send);
    assertEquals(List.of(4, 9), sink.receiveAll(2));
    system.crashes().expect(squares, ArithmeticException.class);
  }

  @Test
  void stalledStageHoldsUpTheSourceAndLosesNothingAtTheEnd(
      TestSystem system, Gate stall, Probe<Integer> sink) throws InterruptedException {
    var last =
        system.spawn(
            Pipeline.stage(item -> {
              stall.pass();
              sink.ref().send(item);
            }));
    var first = system.spawn(Pipeline.squares(last));
    int capacity = 2 * (ROOM + 1); // each stage has a full mailbox, and one item in progress
    IntStream.range(0, capacity).forEach(first::send);
    assertFalse(first.trySend(0));

    Thread finish = Thread.startVirtualThread(() -> Pipeline.finish(List.of(first, last)));
    system.await("the end waits for the backlog", () -> finish.getState() == Thread.State.WAITING);
    system.advance(Duration.ofMinutes(1), first); // longer than a shutdown waits
    stall.open();
    finish.join();
    assertEquals(
        IntStream.range(0, capacity).mapToObj(i -> i * i).toList(), sink.receiveAll(capacity));
    assertFalse(first.isAlive() || last.isAlive());
  }
}
