package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.plumbing.BehaviourContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A worker sends its results to a collector that monitors it, and stops.
@ParameterizedClass
@MethodSource("setups")
class DownOrderTest extends DataTestBase {
  sealed interface Collector {}

  record Watch() implements Collector, Request<Collector, Done> {}

  record Result(int number) implements Collector {}

  record Ended() implements Collector {}

  record Work(int results) {}

  /// For each collector, how many results it had when its worker's `Down` came.
  private final Map<String, Integer> atDown = new ConcurrentHashMap<>();

  private final Map<String, AtomicInteger> failuresLeft = new ConcurrentHashMap<>();
  private boolean stashes;
  private ActorType<Collector> collectors;

  private final ActorType<Work> workers =
      ActorType.<Work, Integer>statefulFrom(
              "worker",
              Work.class,
              Integer.class,
              0,
              (runs, work, ctx) -> {
                var collector = ctx.system().actor(collectors, ctx.self().name());
                IntStream.range(0, work.results()).forEach(i -> collector.send(new Result(i)));
                ctx.stopNow();
                return runs + 1;
              })
          .durable();

  private Actor<Collector> collector() {
    return Actor.<Collector, Integer>stateful(
            Collector.class,
            ctx -> {
              ctx.onRestore(Integer.class, (Integer count) -> count); // no collector moves
              return 0;
            },
            (count, message, ctx) -> {
              String name = ctx.self().name();
              switch (message) {
                case Watch watch -> {
                  var _ = ctx.monitor(ctx.system().actor(workers, name), _ -> new Ended());
                  ctx.reply(watch);
                }
                case Result _ when stashes && !atDown.containsKey(name) -> {
                  var _ = BehaviourContext.of(ctx).hold();
                }
                case Result(int number) -> {
                  if (number == 1 && failuresLeft.get(name).getAndDecrement() > 0) {
                    throw new IOException("planned");
                  }
                  return count + 1;
                }
                case Ended() -> atDown.put(name, count);
              }
              return count;
            })
        .supervised(Supervision.resume());
  }

  @Test
  @Tag("DU-63")
  void watcherThatHoldsMoreResultsThanTheSenderSendsGetsItsDown() {
    stashes = true;
    collectors =
        ActorType.of("collector", Collector.class, this::collector)
            .withState(Integer.class)
            .durable();
    types = List.of(collectors, workers);
    system().actor(collectors, "a").ask(new Watch());
    system().actor(workers, "a").send(new Work(1_500));
    clock().advanceUntil(ClockDriver.MAX_STEP, () -> assertEquals(Map.of("a", 0), atDown));
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, 0, 0",
    "true, 3, 0, 3",
    "true, 3, 2, 3",
    "false, 3, 2, 3",
    "true, 250, 1, 250",
    "true, 3, 99, 2"
  })
  @Tag("DU-63")
  void downFollowsEachResultThatIsNotParked(
      boolean isDurable, int results, int failures, int expected) {
    collectors =
        ActorType.of("collector", Collector.class, this::collector).withState(Integer.class);
    collectors = isDurable ? collectors.durable() : collectors;
    types = List.of(collectors, workers);
    List<String> names = List.of("a", "b", "c", "d"); // in a cluster, some pairs are on two nodes
    for (String name : names) {
      failuresLeft.put(name, new AtomicInteger(failures));
      system().actor(collectors, name).ask(new Watch());
      system().actor(workers, name).send(new Work(results));
    }
    clock().advanceUntil(ClockDriver.MAX_STEP, () -> assertEquals(names.size(), atDown.size()));
    names.forEach(name -> assertEquals(expected, atDown.get(name), name));
  }
}
