package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.SystemClosedException;
import dev.talma.UnfinishedWorkException;
import dev.talma.actors.contract.Style;
import dev.talma.durable.ActorId;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what `close()` reports as lost, and what it does not. The stop timeouts run on a virtual clock,
/// so each test decides when an actor is killed.
class ShutdownLossesTest {
  private static final Duration STOP = Duration.ofMillis(50);
  private static final String NOTHING = "nothing";

  sealed interface Command {}

  record Add() implements Command, Request<Command, Integer> {}

  record Plan() implements Command, Request<Command, Integer> {}

  private static final ActorType<Command> METER =
      ActorType.statefulFrom(
              "meter",
              Command.class,
              Integer.class,
              0,
              (sum, command, ctx) -> {
                switch (command) {
                  case Add add -> ctx.reply(add, sum + 1);
                  case Plan plan -> {
                    ctx.remind("add", STOP, new Add());
                    ctx.reply(plan, sum + 1);
                  }
                }
                return sum + 1;
              })
          .durable();

  private final VirtualTime time = new VirtualTime();
  private final MemoryStore store = new MemoryStore();
  private final ActorSystem system =
      ActorSystem.create(
          "plant",
          s -> s.withTimeSource(time).withStore(store).withTypes(METER).withStopTimeout(STOP));
  private final CompletableFuture<String> losers = new CompletableFuture<>();

  private interface Code {
    void run() throws Exception;
  }

  private static void hang() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  private static Actor<String> withCleanUp(Style style, Code cleanUp) {
    return style.actor(() ->
        new Handler<String>() {
          @Override
          public void handle(String message, Context<String> ctx) {}

          @Override
          public void terminate(ExitReason reason, Context<String> ctx) throws Exception {
            cleanUp.run();
          }
        });
  }

  private void beginClose() {
    Thread.ofPlatform()
        .start(() -> {
          try {
            system.close();
            losers.complete(NOTHING);
          } catch (UnfinishedWorkException e) {
            losers.complete(String.valueOf(e.getMessage()).replaceAll(".*such as |\\. For.*", ""));
          }
        });
  }

  private void awaitState(ActorRef<?> actor, State state) {
    Await.until(
        actor + " is " + state,
        () ->
            system.snapshot().children().stream()
                .anyMatch(it -> it.path().equals(actor.path()) && it.state() == state));
  }

  /// Lets the stop timeout of an actor pass. {@return the actors that `close()` names}
  private String killAtItsTimeout(ActorRef<?> actor) {
    awaitState(actor, State.STOPPING);
    time.advance(STOP);
    return losers.join();
  }

  private Optional<String> stored() {
    return store.state(new ActorId("meter", "hall"));
  }

  // --- clean-ups

  @ParameterizedTest
  @CsvSource({"LOOP, true", "HANDLER, true", "LOOP, false", "HANDLER, false"})
  @Tag("CL-8")
  void killedCleanUpIsALossIfTheActorHasHadAMessage(Style style, boolean hasMessage)
      throws InterruptedException {
    var begun = new CountDownLatch(1);
    Code flush =
        () -> {
          begun.countDown();
          hang();
        };
    ActorRef<String> writer = system.spawn("writer", withCleanUp(style, flush));
    if (hasMessage) {
      writer.send("row");
    }
    beginClose();
    begun.await();
    assertEquals(hasMessage ? "/writer" : NOTHING, killAtItsTimeout(writer));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-8")
  void stopTimeoutOfZeroGivesUpTheCleanUp(Style style) {
    system
        .spawn(withCleanUp(style, ShutdownLossesTest::hang).stopTimeout(Duration.ZERO))
        .send("row");
    beginClose();
    assertEquals(NOTHING, losers.join());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-2")
  void cleanUpStartsANamedActor(Style style) {
    system.spawn(withCleanUp(style, () -> system.actor(METER, "hall").send(new Add())));
    system.close();
    assertEquals(Optional.of("1"), stored());
  }

  @Test
  @Tag("CL-2")
  void batchOfACleanUpPassesTwoNewNamedActors() {
    var formatters =
        ActorType.of(
            "formatter",
            String.class,
            () -> Style.HANDLER.<String>of((_, _) -> system.actor(METER, "hall").send(new Add())));
    system.spawn(withCleanUp(Style.HANDLER, () -> system.actor(formatters, "1").send("row")));
    system.close();
    assertEquals(Optional.of("1"), stored());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-2")
  void cleanUpOfANewNamedActorStartsAFurtherOne(Style style) {
    Actor<String> batcher = withCleanUp(style, () -> system.actor(METER, "hall").send(new Add()));
    var batchers = ActorType.of("batcher", String.class, () -> batcher);
    system.spawn(
        withCleanUp(
            style, () -> List.of("1", "2").forEach(it -> system.actor(batchers, it).send("row"))));
    system.close();
    assertEquals(Optional.of("2"), stored());
  }

  @Test
  @Tag("CL-2")
  void eachLateCleanUpCanStartTheMeterAgain() {
    Code count = () -> system.actor(METER, "hall").ask(new Add());
    var second = ActorType.of("second", String.class, () -> withCleanUp(Style.HANDLER, count));
    Code passOn =
        () -> {
          system.actor(second, "1").send("row");
          count.run();
        };
    var first = ActorType.of("first", String.class, () -> withCleanUp(Style.HANDLER, passOn));
    system.spawn(withCleanUp(Style.HANDLER, () -> system.actor(first, "1").send("row")));
    system.close();
    assertEquals(Optional.of("2"), stored());
  }

  @Test
  @Tag("CL-2")
  void cleanUpsThatStartEachOtherComeToAnEnd() {
    var partners = new CompletableFuture<ActorType<String>>();
    var goodbyes = new AtomicInteger();
    Code goodbye =
        () -> system.actor(partners.join(), "p" + goodbyes.incrementAndGet() % 2).send("bye");
    partners.complete(
        ActorType.of("partner", String.class, () -> withCleanUp(Style.HANDLER, goodbye))
            .withState(Integer.class)
            .durable());
    system.actor(partners.join(), "p0").send("hello");
    system.close();
    assertEquals(4, goodbyes.get());
  }

  @Test
  @Tag("CL-8")
  void batchOfACleanUpIsLostInAKillBehindAnotherActor() {
    var begun = new CompletableFuture<Boolean>();
    ActorRef<String> writer =
        system.spawn(
            "writer",
            Style.HANDLER.of((_, _) -> {
              begun.complete(true);
              hang();
            }));
    ActorRef<String> formatter = system.spawn(Style.HANDLER.of((row, _) -> writer.send(row)));
    system.spawn(withCleanUp(Style.HANDLER, () -> List.of("a", "b").forEach(formatter::send)));
    beginClose();
    assertTrue(begun.join());
    assertEquals("/writer", killAtItsTimeout(writer));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("CL-8")
  void batchOfACleanUpIsLostInAKillUnlessTheProgramKills(boolean isKilledByProgram) {
    ActorRef<String> writer = system.spawn("writer", Style.HANDLER.of((_, _) -> hang()));
    var begun = new CompletableFuture<Boolean>();
    Code flush =
        () -> {
          writer.send("row");
          writer.send("row");
          Await.until("the writer has begun", () -> writer.waiting() == 1);
          if (isKilledByProgram) {
            writer.kill();
          }
          begun.complete(true);
        };
    system.spawn(withCleanUp(Style.HANDLER, flush));
    beginClose();
    assertTrue(begun.join());
    assertEquals(
        isKilledByProgram ? NOTHING : "/writer",
        isKilledByProgram ? losers.join() : killAtItsTimeout(writer));
  }

  @Test
  @Tag("CL-8")
  void goodbyeToAnActorThatHasStoppedIsNoLoss() {
    var room = new CompletableFuture<ActorRef<String>>();
    system.spawn(withCleanUp(Style.HANDLER, () -> room.join().send("bye"))).send("hello");
    room.complete(system.spawn(Style.HANDLER.of((_, _) -> {})));
    beginClose();
    assertEquals(NOTHING, losers.join());
  }

  // --- threads

  /// The clean-up of a newer actor holds the shutdown, so that the rows are no accepted work.
  @ParameterizedTest
  @CsvSource({"LOOP, true", "HANDLER, true", "LOOP, false", "HANDLER, false"})
  @Tag("CL-8")
  void lateSendsOfAThreadAreALossUnlessItStillSends(Style style, boolean stillSends)
      throws InterruptedException {
    ActorRef<String> writer = system.spawn("writer", style.of((_, _) -> hang()));
    var release = new CountDownLatch(1);
    ActorRef<String> newer = system.spawn(withCleanUp(style, release::await));
    beginClose();
    awaitState(newer, State.STOPPING);
    writer.send("row");
    writer.send("row");
    Await.until("the writer has begun", () -> writer.waiting() == 1);
    release.countDown();
    awaitState(writer, State.STOPPING);
    if (stillSends) {
      writer.send("row");
    }
    assertEquals(stillSends ? NOTHING : "/writer", killAtItsTimeout(writer));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("CL-8")
  void threadThatStillAsksForAStoppedNameStillFeedsIt(boolean stillAsks) {
    ActorRef<String> writer = system.spawn("writer", Style.HANDLER.of((_, _) -> hang()));
    var doors =
        ActorType.of(
            "door", String.class, () -> Style.HANDLER.<String>of((row, _) -> writer.send(row)));
    ActorRef<String> door = system.actor(doors, "1");
    var release = new CountDownLatch(1);
    ActorRef<String> newer = system.spawn(withCleanUp(Style.HANDLER, release::await));
    beginClose();
    awaitState(newer, State.STOPPING);
    door.send("row");
    door.send("row");
    Await.until("the writer has begun", () -> writer.waiting() == 1);
    release.countDown();
    awaitState(writer, State.STOPPING);
    if (stillAsks) {
      assertThrows(SystemClosedException.class, () -> system.actor(doors, "1"));
    }
    assertEquals(stillAsks ? NOTHING : "/writer", killAtItsTimeout(writer));
  }

  // --- back-offs

  @ParameterizedTest
  @CsvSource({"LOOP, true", "HANDLER, true", "LOOP, false", "HANDLER, false"})
  @Tag("CL-8")
  void mailboxOfAnActorInABackOffIsALoss(Style style, boolean hasRow) {
    Actor<String> parser = style.of((row, _) -> assertTrue(Integer.parseInt(row) > 0));
    ActorRef<String> writer =
        system.spawn(
            "writer",
            parser.supervised(Restart.always().backoff(Backoff.fixed(Duration.ofHours(1)))));
    writer.send("bad");
    awaitState(writer, State.RESTARTING);
    if (hasRow) {
      writer.send("1");
    }
    beginClose();
    assertEquals(hasRow ? "/writer" : NOTHING, losers.join());
  }

  // --- the store

  private ActorRef<Command> meterInOutage(Request<Command, Integer> first) {
    ActorRef<Command> meter = system.actor(METER, "hall");
    assertEquals(1, meter.ask(first));
    store.disconnect();
    return meter;
  }

  @Test
  @Tag("CL-8")
  void unstoredChangeOfASendIsALoss() {
    ActorRef<Command> meter = meterInOutage(new Add());
    meter.send(new Add());
    beginClose();
    assertEquals("/meter:hall", killAtItsTimeout(meter));
    assertEquals(Optional.of("1"), stored());
  }

  @Test
  @Tag("CL-8")
  void terminateGivesUpAnUnstoredChange() {
    ActorRef<Command> meter = meterInOutage(new Add());
    meter.send(new Add());
    system.terminate();
    beginClose();
    assertEquals(NOTHING, killAtItsTimeout(meter));
  }

  @Test
  @Tag("CL-8")
  void unstoredChangeOfAnAskFailsThatAskInstead() {
    ActorRef<Command> meter = meterInOutage(new Add());
    CompletableFuture<Integer> reply = meter.askAsync(new Add());
    beginClose();
    assertEquals(NOTHING, killAtItsTimeout(meter));
    assertEquals(-1, reply.exceptionally(_ -> -1).join());
  }

  @Test
  @Tag("CL-8")
  void unstoredChangeOfAReminderIsNoLoss() {
    ActorRef<Command> meter = meterInOutage(new Plan());
    time.advance(STOP);
    awaitState(meter, State.RUNNING);
    beginClose();
    assertEquals(NOTHING, killAtItsTimeout(meter));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("CL-8")
  void mailboxOfAnActorThatCannotLoadIsALossUnlessItHasOnlyAsks(boolean isAsk) {
    store.disconnect();
    ActorRef<Command> meter = system.actor(METER, "hall");
    if (isAsk) {
      var _ = meter.askAsync(new Add());
    } else {
      meter.send(new Add());
    }
    beginClose();
    assertEquals(isAsk ? NOTHING : "/meter:hall", killAtItsTimeout(meter));
  }

  @Test
  @Tag("CL-8")
  void changeThatTheStoreTakesAfterTheKillIsNoLoss() throws InterruptedException {
    ActorRef<Command> meter = system.actor(METER, "hall");
    assertEquals(1, meter.ask(new Add()));
    store.hold();
    meter.send(new Add());
    Await.until("the commit waits", () -> store.waiting() == 1);
    beginClose();
    awaitState(meter, State.STOPPING);
    time.advance(STOP);
    assertTrue(meter.awaitTermination(Duration.ofDays(1)));
    store.release();
    assertEquals(NOTHING, losers.join());
    assertEquals(Optional.of("2"), stored());
  }
}
