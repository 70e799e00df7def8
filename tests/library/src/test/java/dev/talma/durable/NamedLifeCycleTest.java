package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Desk.Job;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The contract of the starts and ends of a name, which is the same alone and in a cluster, in
/// memory and durable.
@ParameterizedClass
@MethodSource("setups")
@FirstSetupIsQuick
class NamedLifeCycleTest {
  @Parameter(0)
  Desk.Setup setup;

  @Parameter(1)
  boolean isDurable;

  private final AtomicInteger starts = new AtomicInteger();
  private final CountDownLatch gate = new CountDownLatch(1);
  private Desk desk;

  static Stream<Arguments> setups() {
    return Stream.of(Desk.Setup.values())
        .flatMap(setup -> Stream.of(Arguments.of(setup, false), Arguments.of(setup, true)));
  }

  @BeforeEach
  void open() {
    desk = new Desk(setup);
    if (!isDurable) {
      desk.changeType(
          type -> ActorType.of(type.name(), Job.class, type.factory()).withState(Desk.Jobs.class));
    }
    desk.atStart = _ -> starts.incrementAndGet();
    desk.on("wait", _ -> gate.await());
  }

  @AfterEach
  void close() {
    gate.countDown();
    desk.close();
  }

  @Test
  @Tag("N-5")
  void callersAtTheSameTimeStartOneActor() {
    var _ = desk.system();
    IntStream.range(0, 20)
        .mapToObj(_ ->
            CompletableFuture.runAsync(
                () -> desk.at("a").ask(new Job.Read()), Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
    assertEquals(1, starts.get());
  }

  @Test
  @Tag("N-7")
  void messagesKeepTheirOrderThroughStopsAndOwnEnds() {
    List<Integer> seen = new CopyOnWriteArrayList<>();
    ActorRef<Job> a = desk.at("a");
    for (int i = 0; i < 300; i++) {
      int number = i;
      desk.on(
          "job " + i,
          ctx -> {
            seen.add(number);
            if (number % 7 == 0) {
              ctx.stopNow();
            }
          });
      a.send(new Job.Do("job " + i));
      if (i % 11 == 0) {
        a.stop();
      }
    }
    Await.untilPasses(() -> assertEquals(IntStream.range(0, 300).boxed().toList(), seen));
  }

  @Test
  @Tag("N-7")
  void askBehindStopGoesToNextActor() {
    ActorRef<Job> a = desk.at("a");
    a.send(new Job.Do("wait"));
    a.stop();
    var behind = a.askAsync(new Job.Read());
    gate.countDown();
    assertEquals(isDurable ? List.of("wait") : List.of(), behind.join());
    assertEquals(2, starts.get());
  }

  @Test
  @Tag("N-7")
  void crashFailsWaitingAskButNotLaterOne() {
    desk.on(
        "crash",
        _ -> {
          gate.await();
          throw new IOException("on purpose");
        });
    ActorRef<Job> a = desk.at("a");
    assertEquals(List.of(), a.ask(new Job.Read()));
    a.send(new Job.Do("crash"));
    var waiting = a.askAsync(new Job.Read());
    gate.countDown();
    assertInstanceOf(
        TargetStoppedException.class,
        assertThrows(CompletionException.class, waiting::join).getCause());
    assertEquals(List.of(), a.ask(new Job.Read()));
    assertEquals(2, starts.get());
  }

  @Test
  @Tag("N-7")
  void actorThatEndsAtItsStartFailsAskAndNameStaysUsable() {
    desk.atStart = ctx -> ctx.stopNow();
    assertThrows(AskException.class, () -> desk.at("a").ask(new Job.Read()));
    desk.atStart = _ -> {};
    assertEquals(List.of(), desk.at("a").ask(new Job.Read()));
  }
}
