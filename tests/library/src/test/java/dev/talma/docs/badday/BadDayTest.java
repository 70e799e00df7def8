package dev.talma.docs.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.support.LoggedErrors;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the sources of the README and the manual through the events of an ordinary bad day.
@Tag("long")
@Tag("rounds")
@Timeout(300)
class BadDayTest {
  static Stream<Arguments> table() {
    return Stream.of(Program.values())
        .filter(it -> !it.isControl())
        .flatMap(program ->
            Stream.of(Event.values())
                .filter(program::meets)
                .map(event -> Arguments.of(program, event)));
  }

  @Tag("WF-39")
  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("table")
  void programSurvivesWithoutAnOperator(Program program, Event event)
      throws ReflectiveOperationException {
    try (var log = new LoggedErrors(event == Event.NONE ? Level.WARN : Level.OFF);
        var day = new Day(program, event)) {
      day.run();
      assertEquals(List.of(), log.messages());
    }
  }

  @Tag("WF-39")
  @ParameterizedTest
  @EnumSource(names = {"SHORT_OUTAGE", "LOST_ANSWERS", "DECLINE", "CANCELLATION_IN_OUTAGE"})
  void checkoutOfRelease6IsStuck(Event event) throws ReflectiveOperationException {
    try (var day = new Day(Program.CHECKOUT_OF_RELEASE_6, event)) {
      String verdict = assertThrows(AssertionError.class, day::run).toString();
      assertTrue(verdict.contains(" is STUCK"), verdict);
    }
  }

  @Tag("WF-39")
  @ParameterizedTest
  @EnumSource(names = {"NONE", "CANCELLATION"})
  void checkoutOfRelease6PassesOnAGoodDay(Event event) throws ReflectiveOperationException {
    try (var day = new Day(Program.CHECKOUT_OF_RELEASE_6, event)) {
      day.run();
    }
  }

  @Tag("WF-39")
  @ParameterizedTest
  @EnumSource(names = {"REFUND_WITHOUT_WAIT", "REFUND_WITHOUT_LOOK_UP"})
  void hastyRefundLeavesACancelledOrderPaid(Program program) throws ReflectiveOperationException {
    try (var day = new Day(program, Event.CANCELLATION_AT_SLOW_BANK)) {
      String verdict = assertThrows(AssertionError.class, day::run).toString();
      assertTrue(verdict.contains(" is CANCELLED") && verdict.contains("[PAID]"), verdict);
    }
  }

  @Tag("WF-39")
  @ParameterizedTest
  @EnumSource(names = {"CHECKOUT", "SECOND_CARD"})
  void judgeNoticesThatHalfOfTheCancellationsAreIgnored(Program program)
      throws ReflectiveOperationException {
    try (var day = new Day(program, Event.CANCELLATION_IN_OUTAGE)) {
      day.losesCancellation = customer -> customer % 2 == 0;
      String verdict = assertThrows(AssertionError.class, day::run).toString();
      assertTrue(verdict.contains("has cancelled in time"), verdict);
    }
  }
}
