package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Rejection;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.testkit.TestSystem;
import java.util.List;
import java.util.concurrent.ForkJoinTask;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `call` throws a rejection as itself. The test of paths has it in each style, and on other nodes.
class CallTest {
  @Rejection
  static final class Frozen extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Rejection
  static final class Checked extends Exception {
    private static final long serialVersionUID = 1L;
  }

  record Pay(boolean calls) implements Request<Pay, Done> {}

  private final TestSystem system = TestSystem.create("bank", test -> test.toleratingCrashes());
  private final Frozen constant = new Frozen();

  @AfterEach
  void close() {
    system.close();
  }

  private ActorRef<Pay> spawn(Handler<Pay> handler) {
    return system.spawn(Actor.handler(() -> handler).supervised(Supervision.resume()));
  }

  private ActorRef<Pay> throwing(Exception thrown) {
    return spawn((_, _) -> {
      throw thrown;
    });
  }

  private static void freeze() {
    throw new Frozen();
  }

  private static List<String> methodsOf(Throwable thrown) {
    return Stream.of(thrown.getStackTrace()).map(StackTraceElement::getMethodName).toList();
  }

  @Test
  @Tag("A-8")
  void stackTraceShowsTheActorAndThenTheCaller() {
    ActorRef<Pay> wallet = spawn((_, _) -> freeze());
    List<String> methods = methodsOf(assertThrows(Frozen.class, () -> wallet.call(new Pay(false))));
    assertEquals("freeze", methods.getFirst());
    assertTrue(methods.contains("stackTraceShowsTheActorAndThenTheCaller"), methods::toString);
  }

  @Test
  @Tag("A-8")
  void stackTraceOfAConstantDoesNotGrow() {
    ActorRef<Pay> wallet = throwing(constant);
    List<Integer> depths =
        Stream.of(1, 2, 3)
            .map(_ -> assertThrows(Frozen.class, () -> wallet.call(new Pay(false))))
            .map(thrown -> thrown.getStackTrace().length)
            .distinct()
            .toList();
    assertEquals(1, depths.size(), depths::toString);
  }

  @Test
  @Tag("A-8")
  void otherFailuresAreThoseOfAnAsk() {
    for (ActorRef<Pay> wallet :
        List.of(
            throwing(new Checked()),
            spawn((pay, ctx) -> ctx.fail(pay, new IllegalArgumentException())))) {
      assertThrows(RequestFailedException.class, () -> wallet.call(new Pay(false)));
    }
    ActorRef<Pay> broken = throwing(new IllegalArgumentException());
    assertThrows(TargetStoppedException.class, () -> broken.call(new Pay(false)));
  }

  @Test
  @Tag("A-8")
  void firstOfManyRejectionsCrashesTheActorThatLetsItPass() {
    ActorRef<Pay> wallet = spawn((_, _) -> freeze());
    ActorRef<Pay> teller =
        spawn((pay, _) -> {
          Frozen first = assertThrows(Frozen.class, () -> wallet.call(pay));
          for (int i = 0; i < 200; i++) {
            assertThrows(Frozen.class, () -> wallet.call(pay));
          }
          throw first;
        });
    var crash = assertThrows(TargetStoppedException.class, () -> teller.call(new Pay(true)));
    assertInstanceOf(
        Frozen.class, assertInstanceOf(RequestFailedException.class, crash.getCause()).getCause());
  }

  @Test
  @Tag("A-8")
  void rejectionOfACallOnAnotherThreadCrashesTheActorThatLetsItPass() {
    ActorRef<Pay> wallet = spawn((_, _) -> freeze());
    ActorRef<Pay> teller =
        spawn((pay, ctx) ->
            ctx.reply(
                pay,
                Stream.of(pay)
                    .gather(Gatherers.mapConcurrent(2, wallet::call))
                    .toList()
                    .getFirst()));
    assertThrows(TargetStoppedException.class, () -> teller.call(new Pay(true)));
  }

  @Test
  @Tag("A-8")
  void rejectionOfALoopOnAnotherThreadCrashesTheActorThatLetsItPass() {
    ActorRef<Pay> wallet =
        system.spawn((mailbox, ctx) -> mailbox.forEach(pay -> ctx.fail(pay, new Frozen())));
    ActorRef<Pay> teller =
        spawn((pay, _) ->
            Stream.of(pay).gather(Gatherers.mapConcurrent(2, wallet::call)).forEach(_ -> {}));
    assertThrows(TargetStoppedException.class, () -> teller.call(new Pay(true)));
  }

  /// A fork-join task copies only exceptions with a public constructor.
  @Rejection
  public static final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Test
  @Tag("A-8")
  void copyThatAParallelStreamMakesOfARejectionCrashesTheActorUnlessItIsItsOwn() {
    Runnable decline =
        () -> {
          throw new Declined();
        };
    ActorRef<Pay> wallet = spawn((_, _) -> decline.run());
    ActorRef<Pay> teller =
        spawn((pay, _) -> forkAndJoin(pay.calls ? () -> wallet.call(pay) : decline));
    var own = assertThrows(Declined.class, () -> teller.call(new Pay(false)));
    assertInstanceOf(Declined.class, own.getCause());
    assertThrows(TargetStoppedException.class, () -> teller.call(new Pay(true)));
  }

  @Test
  @Tag("A-8")
  void copyFromTheParallelStreamOfTheCalledActorCrashesTheActorThatLetsItPass() {
    Runnable decline =
        () -> {
          throw new Declined();
        };
    ActorRef<Pay> wallet = spawn((_, _) -> forkAndJoin(decline));
    ActorRef<Pay> teller =
        spawn((pay, _) ->
            Stream.of(pay).gather(Gatherers.mapConcurrent(2, wallet::call)).forEach(_ -> {}));
    assertThrows(TargetStoppedException.class, () -> teller.call(new Pay(true)));
  }

  private static void forkAndJoin(Runnable work) throws InterruptedException {
    var task = ForkJoinTask.adapt(work);
    Thread.ofVirtual().start(task::quietlyInvoke).join();
    var _ = task.join();
  }

  @Test
  @Tag("A-8")
  void rejectionOfACallInBackgroundWorkIsNoAnswerOfTheActor() {
    ActorRef<Pay> wallet = throwing(constant);
    ActorRef<Pay> teller =
        spawn((pay, ctx) -> {
          if (pay.calls) {
            ReplyTo<Done> asker = ctx.deferReply(pay);
            ctx.<Done>async(
                () -> wallet.call(pay),
                result -> {
                  asker.complete(result);
                  return new Pay(false);
                });
          }
        });
    var failed = assertThrows(RequestFailedException.class, () -> teller.call(new Pay(true)));
    assertInstanceOf(RequestFailedException.class, failed.getCause());
  }

  @Test
  @Tag("A-8")
  void actorMayThrowTheRejectionInItsFieldAgain() {
    ActorRef<Pay> wallet =
        system.spawn(
            Actor.<Pay>handler(() -> {
              var frozen = new Frozen();
              return (_, _) -> {
                throw frozen;
              };
            }));
    assertSame(
        assertThrows(Frozen.class, () -> wallet.call(new Pay(false))),
        assertThrows(Frozen.class, () -> wallet.call(new Pay(false))));
  }

  @Test
  @Tag("A-8")
  void constantIsTheActorsOwnRejectionInALaterMessage() {
    ActorRef<Pay> wallet = throwing(constant);
    ActorRef<Pay> teller =
        spawn((pay, _) -> {
          if (pay.calls) {
            wallet.call(pay);
          }
          throw constant;
        });
    assertThrows(TargetStoppedException.class, () -> teller.call(new Pay(true)));
    assertSame(constant, assertThrows(Frozen.class, () -> teller.call(new Pay(false))));
  }

  @Test
  @Tag("A-8")
  void actorMayPassTheRejectionOnWithFail() {
    ActorRef<Pay> wallet = throwing(constant);
    ActorRef<Pay> teller =
        spawn((pay, ctx) -> ctx.fail(pay, assertThrows(Frozen.class, () -> wallet.call(pay))));
    assertSame(constant, assertThrows(Frozen.class, () -> teller.call(new Pay(true))));
  }
}
