package dev.talma.docs.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.support.LoggedErrors;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the actors of the manual and the gallery through the events of an ordinary bad day.
@Tag("long")
class ActorsBadDayTest {
  static Stream<Arguments> table() {
    return Stream.of(ActorProgram.values())
        .flatMap(program ->
            Stream.of(ActorDay.Trouble.values())
                .filter(program::meets)
                .map(trouble -> Arguments.of(program, trouble)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("table")
  void actorSurvivesWithoutAnOperator(ActorProgram program, ActorDay.Trouble trouble) {
    PrintStream out = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream())); // each job prints a line
    // A quiet day has no warning at all. On no day may an actor have parts that a move would lose.
    String forbidden = trouble == ActorDay.Trouble.NONE ? "" : "moves to another node";
    try (var log = new LoggedErrors(Level.WARN)) {
      new ActorDay(program, trouble).run(() -> assertEquals(List.of(), log.all(forbidden)));
    } finally {
      System.setOut(out);
    }
  }
}
