package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.observation.ActorSnapshot;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Ada sends Bob a stored request for 30 coins, and Bob passes it on.
@ParameterizedClass
@MethodSource("setups")
class PassedOnRequestsTest extends DataTestBase {
  private final Purses purses = new Purses(Style.FUNCTION);
  private final AtomicInteger jobs = new AtomicInteger();

  private void pay(boolean saves, BiConsumer<Add, Context<Add>> passOn) {
    types = List.of(purses.type);
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          purses.of(ctx, "bob").send(pay);
          ctx.reply(pay, 0);
          return balance - pay.coins();
        });
    purses.scripts.put(
        "bob",
        (balance, add, ctx) -> {
          if (add.coins() != 30) {
            ctx.reply(add, balance);
            return balance;
          }
          passOn.accept(add, ctx);
          jobs.incrementAndGet();
          return saves ? balance + 1 : balance;
        });
    int _ = system().actor(purses.type, "ada").ask(new Add(30));
    Await.until("Bob has the request", PATIENCE, () -> jobs.get() == 1);
    awaitBob();
  }

  /// The reply follows the commits of Bob's earlier messages.
  private void awaitBob() {
    Await.untilPasses(PATIENCE, () -> system().actor(purses.type, "bob").ask(new Add(0)));
  }

  private static BiConsumer<Add, Context<Add>> forwardTo(Handler<Add> worker) {
    return (job, ctx) -> ctx.forward(job, ctx.spawn(Actor.handler(() -> worker)));
  }

  private ParkedWork.Item awaitParked() {
    Await.until("it is parked", PATIENCE, () -> system().parkedWork().count() == 1);
    return system().parkedWork().list(1).getFirst();
  }

  private void assertNothingIsParkedAfterACrash() {
    crash();
    awaitBob();
    assertEquals(0, system().parkedWork().count());
    assertEquals(1, jobs.get());
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  @Tag("DU-68")
  void failureOfTheWorkerParksTheRequestForAnOperator(boolean saves, boolean crashes) {
    pay(
        saves,
        forwardTo((job, ctx) -> {
          if (crashes) {
            throw new IllegalStateException("no mail server");
          }
          ctx.fail(job, new IllegalStateException("no mail server"));
        }));
    ParkedWork.Item item = awaitParked();
    assertContains("no mail server", item.error());
    assertTrue(item.isPartlyDone());

    crash();
    purses.scripts.remove("bob");
    assertEquals(1, system().parkedWork().count());
    system().parkedWork().retry(item.id());
    Await.untilPasses(
        PATIENCE, () -> assertEquals(saves ? 131 : 130, purses.balance(system(), "bob")));
  }

  @Test
  @Tag("DU-68")
  void failureInAPoolParksTheRequest() {
    Actor<Add> worker =
        Actor.handler(() -> (job, ctx) -> ctx.fail(job, new IllegalStateException("no paper")));
    pay(
        false,
        (job, ctx) -> ctx.forward(job, ctx.spawn(Router.pool(2, worker, Routing.roundRobin()))));
    assertContains("no paper", awaitParked().error());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-68")
  void workerThatReturnsHasSucceeded(boolean replies) throws InterruptedException {
    var worker = new CompletableFuture<ActorRef<Add>>();
    pay(
        false,
        forwardTo((job, ctx) -> {
          if (replies) {
            ctx.reply(job, 0);
          }
          worker.complete(ctx.self());
        }));
    worker.join().stop();
    assertTrue(worker.join().awaitTermination(PATIENCE));
    awaitBob();
    assertNothingIsParkedAfterACrash();
  }

  @Test
  @Tag("DU-68")
  void workerThatFinishesWhileItsOwnerStopsHasSucceeded() throws InterruptedException {
    var finish = new CountDownLatch(1);
    var worker = new CompletableFuture<ActorRef<Add>>();
    var owner = new CompletableFuture<ActorRef<Add>>();
    var node = new CompletableFuture<ActorSystem>();
    pay(
        false,
        (job, ctx) -> {
          owner.complete(ctx.self());
          node.complete(ctx.system());
          worker.complete(ctx.spawn(Actor.handler(() -> (_, _) -> finish.await())));
          ctx.forward(job, worker.join());
        });
    var end = owner.join().onExit();
    owner.join().stop();
    Await.until(
        "the owner waits for its child",
        PATIENCE,
        () ->
            node.join().snapshot().children().stream()
                .flatMap(it -> it.children().stream())
                .anyMatch(it -> it.state() == ActorSnapshot.State.STOPPING));
    finish.countDown();
    var _ = end.join();
    awaitBob();
    assertNothingIsParkedAfterACrash();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-68")
  void killOfTheProcessParksARequestThatIsStoredNowhereElse(boolean defers) {
    pay(
        false,
        defers ? (job, ctx) -> ctx.deferReply(job) : forwardTo((job, ctx) -> ctx.deferReply(job)));
    crash();
    awaitBob();
    assertContains("can no longer come", awaitParked().error());
    assertEquals(1, jobs.get());
  }

  @Test
  @Tag("DU-68")
  void saveOfAnEqualStateDoesNotCountAsStoringTheRequest() {
    pay(
        false,
        (job, ctx) -> {
          var _ = ctx.deferReply(job);
          ctx.save(ctx.saved(Integer.class).orElseThrow());
        });
    crash();
    awaitBob();
    assertContains("can no longer come", awaitParked().error());
  }

  @Test
  @Tag("DU-68")
  void requestThatTheHandlerHasSavedIsNotParked() {
    pay(true, (job, ctx) -> ctx.deferReply(job));
    assertNothingIsParkedAfterACrash();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-68")
  void laterReplyCountsUnlessItIsRolledBack(boolean rollsBack) {
    var deferred = new CompletableFuture<ReplyTo<Integer>>();
    pay(false, (job, ctx) -> deferred.complete(ctx.deferReply(job)));
    purses.scripts.put(
        "bob",
        (balance, add, ctx) -> {
          if (add.coins() == 1) {
            deferred.join().reply(0);
            if (rollsBack) {
              throw new IllegalStateException("planned");
            }
          }
          ctx.reply(add, balance);
          return balance + 30 * add.coins();
        });
    var bob = system().actor(purses.type, "bob");
    if (rollsBack) {
      assertThrows(AskException.class, () -> bob.ask(new Add(1)));
      awaitBob();
      assertContains("can no longer come", awaitParked().error());
    } else {
      bob.ask(new Add(1));
      assertNothingIsParkedAfterACrash();
    }
  }
}
