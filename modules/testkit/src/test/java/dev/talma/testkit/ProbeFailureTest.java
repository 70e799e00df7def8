package dev.talma.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.ProbeTest.Talk;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the errors that a probe throws when a wrong message arrives, or when no message arrives.
class ProbeFailureTest {
  private static final Duration SHORT = Duration.ofMillis(30);

  private final TestSystem system = TestSystem.create("probes");
  private final Probe<Talk> probe = system.probe("ear");
  private final Probe<Talk> impatient = probe.withPatience(SHORT);

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  void expectFailsWithReceivedAndWaitingMessages() {
    Probe<Talk> other = system.probe("mouth");
    other.send(probe.ref(), new Talk.Count(1));
    sendNumbers(2, 3);
    system.settle();

    var e = assertThrows(ExpectationError.class, () -> probe.expect(new Talk.Count(9)));

    assertMatches(
        """
        Probe "ear" expected: Count[value=9]
          but got:  Count[value=1] from /mouth (after .*s)
          still waiting: Count[value=2], Count[value=3]
          the actors of "probes" now:
            /         scope, idle
            ├─ ear    handler, idle
            └─ mouth  handler, idle\
        """,
        e.getMessage());
  }

  @Test
  void expectFailsWithWaitingTimeWhenNoMessageComes() {
    var e = assertThrows(ExpectationError.class, () -> impatient.expect(new Talk.Count(9)));

    assertMatches(
        """
        Probe "ear" expected: Count[value=9]
          but nothing came for .*s
          To wait longer, as in a debugger, set -Dtalma.patience=PT1H.*
          the actors of "probes" now:
            /       scope, idle
            └─ ear  handler, idle\
        """,
        e.getMessage());
  }

  @Test
  void expectTypeFailsForMessageOfAnotherType() {
    sendNumbers(1, 1);
    system.settle();

    var e = assertThrows(ExpectationError.class, () -> probe.expectType(Talk.Hello.class));

    assertTrue(e.getMessage().contains("expected: a Hello\n  but got:  Count[value=1]"));
  }

  @Test
  void expectMatchingFailsForOtherMessage() {
    sendNumbers(2, 2);
    system.settle();

    var e =
        assertThrows(
            ExpectationError.class, () -> probe.expectMatching("an odd number", m -> false));

    assertTrue(e.getMessage().contains("expected: an odd number\n  but got:  Count[value=2]"));
  }

  @Test
  void tooFewMessagesFailWithReceivedMessages() {
    sendNumbers(1, 2);
    system.settle();

    var e = assertThrows(ExpectationError.class, () -> impatient.receiveAll(3));

    assertTrue(e.getMessage().contains("expected: 3 messages, but got only 2"), e.getMessage());
    assertTrue(e.getMessage().contains("came: Count[value=1], Count[value=2]"), e.getMessage());
  }

  @Test
  void expectInAnyOrderFailsWithMissingMessages() {
    sendNumbers(1, 1);
    system.settle();

    var e =
        assertThrows(
            ExpectationError.class,
            () ->
                impatient.expectInAnyOrder(
                    List.of(new Talk.Count(1), new Talk.Count(2), new Talk.Count(3))));

    assertTrue(
        e.getMessage().contains("expected: one of [Count[value=2], Count[value=3]]"),
        e.getMessage());
    assertTrue(e.getMessage().contains("came before: Count[value=1]"), e.getMessage());
  }

  @Test
  void fishForFailsWithDiscardedMessages() {
    sendNumbers(1, 2);
    system.settle();

    var e = assertThrows(ExpectationError.class, () -> impatient.fishFor(Talk.Hello.class));

    assertTrue(e.getMessage().contains("skipped: Count[value=1], Count[value=2]"), e.getMessage());
  }

  @Test
  void errorTellsWhenUnequalMessagesLookTheSame() {
    record Loose(Object part) {
      @Override
      public String toString() {
        return "Loose";
      }
    }
    Probe<Object> any = system.probe();
    any.ref().send(new Loose(1));

    var e = assertThrows(ExpectationError.class, () -> any.expect(new Loose(2)));

    assertTrue(
        e.getMessage().contains("both have the same text, but they are not equal"), e.getMessage());
  }

  @Test
  void longMessagesAreCut() {
    probe.ref().send(new Talk.Hello("x".repeat(10_000)));

    var e = assertThrows(ExpectationError.class, () -> probe.expect(new Talk.Count(1)));

    assertTrue(e.getMessage().length() < 1_500, "it has " + e.getMessage().length());
  }

  @Test
  void interruptEndsWaitAndStays() {
    Thread.currentThread().interrupt();

    var e = assertThrows(ExpectationError.class, probe::receive);

    assertTrue(Thread.interrupted());
    assertEquals("Interrupted while Probe \"ear\" waited for a message", e.getMessage());
  }

  @Test
  void expectNothingForFailsWithReceivedMessage() {
    impatient.expectNothingFor(SHORT);
    sendNumbers(1, 1);

    var e =
        assertThrows(ExpectationError.class, () -> probe.expectNothingFor(Duration.ofSeconds(3)));

    assertMatches(
        "Probe \"ear\" expected nothing, but got Count[value=1] after .*s\n.*",
        e.getMessage().lines().limit(2).reduce((a, b) -> a + "\n" + b).orElseThrow());
  }

  @Test
  void expectDownFailsWhenActorDoesNotEnd() {
    var actor = system.spawn("immortal", TestSystemTest.sink());
    impatient.watch(actor);

    var e = assertThrows(ExpectationError.class, () -> impatient.expectDown(actor));

    assertMatches(
        """
        Probe "ear" expected: Down of /immortal
          but none came for .*s (the actor is alive; did the probe watch it?)
          To wait longer, as in a debugger, set -Dtalma.patience=PT1H.*
          the actors of "probes" now:.*\
        """,
        e.getMessage().lines().limit(4).reduce((x, y) -> x + "\n" + y).orElseThrow());
  }

  private void sendNumbers(int from, int to) {
    numbers(from, to).forEach(probe.ref()::send);
  }

  private static List<Talk> numbers(int from, int to) {
    return IntStream.rangeClosed(from, to).<Talk>mapToObj(Talk.Count::new).toList();
  }

  /// Compares a text with a pattern in which `.*` matches any text, and all other characters match
  /// themselves.
  private static void assertMatches(String pattern, String text) {
    String regex =
        Arrays.stream(pattern.split("\\.\\*", -1))
            .map(Pattern::quote)
            .reduce((a, b) -> a + ".*" + b)
            .orElseThrow();
    assertTrue(
        Pattern.compile(regex).matcher(text).matches(),
        () -> "\nexpected:\n" + pattern + "\nbut was:\n" + text);
  }
}
