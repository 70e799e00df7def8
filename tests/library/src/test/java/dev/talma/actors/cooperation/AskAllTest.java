package dev.talma.actors.cooperation;

import static dev.talma.actors.cooperation.Groups.query;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskResults;
import dev.talma.Context;
import dev.talma.Overflow;
import dev.talma.actors.cooperation.Groups.Crash;
import dev.talma.actors.cooperation.Groups.Group;
import dev.talma.actors.cooperation.Groups.Read;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(Variant.class)
@Tag("CA-6")
class AskAllTest {
  private final Groups groups = new Groups();
  private final Variant variant;
  private final TestSystem system;
  private final ActorRef<Group> group;

  AskAllTest(Variant variant) {
    this.variant = variant;
    // A trial move fails if the open asks or the deferred reply count as lost.
    ActorType<Group> type = TestActors.moving(groups.group(variant));
    system = Variant.systemWith(type, groups.device);
    group = system.actor(type, "hall");
  }

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  void actorGetsOneMessageAtTheTimeoutWithAnOutcomeForEachKey() {
    var answer = query(group, 3, "slow", "mute", "ok", "bad");
    system.settle();
    groups.release();
    system.advance(ofMillis(2_999));
    assertTrue(groups.results.isEmpty());

    system.advance(ofMillis(1));
    assertEquals("[22, 21] [AskTimeoutException, RequestFailedException]", answer.join());
    system.advance(ofSeconds(60));
    AskResults<String, Integer> all = groups.results.remove();
    assertEquals(List.of("slow", "ok"), List.copyOf(all.replies().keySet()));
    assertEquals(List.of("mute", "bad"), List.copyOf(all.failures().keySet()));
    assertThrows(UnsupportedOperationException.class, all.replies()::clear);
    assertTrue(groups.results.isEmpty());
  }

  @Test
  void repeatedKeyIsAskedOnceAndTheLastReplyEndsTheWait() {
    assertEquals("[21, 21] []", query(group, 3, "ok1", "ok2", "ok1").join());
    system.settle();
    assertEquals(2, groups.reads.get());
  }

  @Test
  void noKeysGiveAnEmptyResult() {
    assertEquals("[] []", query(group, 3).join());
    system.settle();
    assertEquals(1, groups.results.size());
  }

  @Test
  void crashDropsTheCall() {
    var answer = query(group, 3, "ok", "slow");
    system.settle();
    group.send(new Crash());
    assertEquals("TargetStoppedException", answer.join());
    groups.release();
    system.advanceThrough(ofSeconds(5));
    assertTrue(groups.results.isEmpty());
  }

  @Test
  void shutdownFailsTheCaller() {
    var answer = query(group, 3, "ok", "mute");
    system.settle();
    system.close();
    assertTrue(answer.join().contains("TargetStoppedException"), answer::join);
  }

  @Test
  void timeoutOfTheCallerLeavesNoTimeForAPartialAnswer() {
    var answer = query(group, 40, "ok", "mute");
    system.advanceThrough(ofSeconds(41));
    assertEquals("AskTimeoutException", answer.join());
  }

  @Test
  void badArgumentIsRejectedBeforeAnythingIsSent() {
    Function<String, ActorRef<Read>> device = name -> system.actor(groups.device, name);
    assertRejected(NullPointerException.class, Arrays.asList("ok", null), device, ofSeconds(1));
    assertRejected(IllegalArgumentException.class, List.of("ok", ""), device, ofSeconds(1));
    assertRejected(IllegalArgumentException.class, List.of("ok"), device, Duration.ZERO);
    assertRejected(
        NullPointerException.class,
        List.of("ok", "none"),
        name -> name.equals("ok") ? device.apply(name) : null,
        ofSeconds(1));
    assertEquals(0, groups.reads.get());
  }

  private void assertRejected(
      Class<? extends Exception> expected,
      List<String> keys,
      Function<String, ActorRef<Read>> target,
      Duration timeout) {
    Probe<Object> seen =
        run(ctx -> {
          try {
            ctx.askAll(keys, target, new Read(), timeout, all -> all);
          } catch (RuntimeException rejected) {
            ctx.self().send(rejected);
          }
        });
    assertInstanceOf(expected, seen.receive());
    system.advance(ofSeconds(2));
    seen.expectNothing();
  }

  @Test
  void tenThousandKeysGetTheirReplies() {
    List<Integer> keys = IntStream.range(0, 10_000).boxed().toList();
    var device = system.actor(groups.device, "ok");
    Probe<Object> seen =
        run(ctx -> ctx.askAll(keys, _ -> device, new Read(), ofSeconds(1), AskResults::replies));
    assertEquals(keys, List.copyOf(((Map<?, ?>) seen.receive()).keySet()));
  }

  @Test
  void functionThatThrowsCrashesTheActor() {
    var planned = new IllegalStateException("planned");
    var actor =
        system.spawn(
            variant.<String>actor(
                _ -> {},
                (name, ctx) ->
                    ctx.askAll(
                        List.of(name),
                        key -> system.actor(groups.device, key),
                        new Read(),
                        ofSeconds(1),
                        _ -> {
                          throw planned;
                        })));
    actor.send("ok");
    system.settle();
    assertEquals(1, system.counters().restarts());
  }

  /// {@return a probe that gets the messages of an actor with this initialization code} The mailbox
  /// of the actor has room for one message.
  private Probe<Object> run(Consumer<Context<Object>> start) {
    Probe<Object> seen = system.probe();
    var _ =
        system.spawn(
            variant
                .actor(start, (message, _) -> seen.ref().send(message))
                .bounded(1, Overflow.REJECT));
    return seen;
  }
}
