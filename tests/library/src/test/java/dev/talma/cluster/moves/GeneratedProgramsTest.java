package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.cluster.moves.Program.Feature;
import dev.talma.cluster.moves.Program.Message;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs generated programs on one machine and through moves, which reload the durable ones. The law:
/// **callers see the same, unless the log has named the program's type before the move.** A program
/// gets that warning, report or refusal if and only if it has used something that the manual lists as lost.
@Tag("C-64")
@Tag("C-65")
@Tag("gate")
class GeneratedProgramsTest {
  private static final int ROUNDS = 4;

  /// No period is shorter, so each timer fires at most once in a round.
  private static final Duration ROUND = Duration.ofMinutes(10);

  private record Call(Program program, Feature feature, int number) {}

  private final Map<Program, ActorType<Message>> types = new LinkedHashMap<>();
  private final List<List<Call>> rounds = new ArrayList<>();

  static LongStream seeds() {
    long first = Long.getLong("talma.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("talma.rounds", 1));
  }

  private void generate(long seed, int programs) {
    var random = new Random(seed);
    IntStream.range(0, programs)
        .mapToObj(i -> Program.random("program-" + i + "x", random))
        .forEach(it -> types.put(it, it.type()));
    for (int round = 0; round < ROUNDS; round++) {
      List<Call> calls = new ArrayList<>();
      for (Program program : types.keySet()) {
        List<Feature> features = List.copyOf(program.features());
        for (int i = 0; i < 4; i++) {
          calls.add(
              new Call(program, features.get(random.nextInt(features.size())), random.nextInt(9)));
        }
      }
      rounds.add(calls);
    }
  }

  /// {@return the programs that have used a feature which a move loses, up to a round}
  private Set<Program> losing(int round) {
    return rounds.subList(0, round + 1).stream()
        .flatMap(List::stream)
        .filter(call -> call.program.losesByTheManual(call.feature))
        .map(Call::program)
        .collect(Collectors.toSet());
  }

  private void call(ActorSystem system, int round, Call call) {
    String other = call.feature == Feature.MONITOR ? "of-round-" + round : "bank";
    system
        .actor(types.get(call.program), "1")
        .ask(new Program.Use(call.feature, call.number, system.actor(Program.ECHO, other)));
  }

  private String show(ActorSystem system, Program program) {
    return system.actor(types.get(program), "1").ask(new Program.Show());
  }

  /// Lets the watched actors end, and the timers fire.
  private static void endRound(ActorSystem system, int round, Consumer<Duration> advance) {
    system.actor(Program.ECHO, "of-round-" + round).stop();
    advance.accept(ROUND);
  }

  private static TestSystem oneMachine() {
    return TestSystem.create(
        "one",
        s ->
            s.withVirtualTime()
                .toleratingCrashes()
                .withSystem(it -> it.withStore(new MemoryStore())));
  }

  /// {@return what the callers see without a move, twice for each round: after its calls, and at its end}
  private List<Map<Program, String>> withoutMoves() {
    List<Map<Program, String>> seen = new ArrayList<>();
    try (TestSystem system = oneMachine()) {
      Runnable look =
          () -> {
            system.settle();
            seen.add(
                types.keySet().stream()
                    .collect(Collectors.toMap(it -> it, it -> show(system, it))));
          };
      for (int round = 0; round < ROUNDS; round++) {
        for (Call call : rounds.get(round)) {
          call(system, round, call);
        }
        look.run();
        endRound(system, round, system::advance);
        look.run();
      }
    }
    return seen;
  }

  private void awaitSame(ActorSystem system, Map<Program, String> expected, Set<Program> excused) {
    for (Program program : types.keySet()) {
      if (!excused.contains(program)) {
        Await.untilPasses(
            Deploys.PATIENCE,
            () -> assertEquals(expected.get(program), show(system, program), program::toString));
      }
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("long")
  @Timeout(300)
  void eachDifferenceInAClusterWasAnnounced(long seed) {
    generate(seed, 100);
    List<Map<Program, String>> expected = withoutMoves();
    var cluster =
        new Deploys(2, Stream.concat(types.values().stream(), Stream.of(Program.ECHO)).toList());
    try (var log = new LoggedErrors(Level.WARN)) {
      ActorSystem system = cluster.caller();
      for (int round = 0; round < ROUNDS; round++) {
        for (Call call : rounds.get(round)) {
          try {
            call(system, round, call);
          } catch (AskException refused) {
            assertTrue(call.program.losesByTheManual(call.feature), refused::toString);
          }
        }
        Set<Program> losing = losing(round);
        Await.untilPasses(Deploys.PATIENCE, () -> assertEquals(losing, warned(log)));
        cluster.roll();
        awaitSame(system, expected.get(2 * round), losing);
        endRound(system, round, cluster.time::advance);
        awaitSame(system, expected.get(2 * round + 1), losing);
      }
      assertFalse(
          types.keySet().stream()
              .allMatch(it -> show(system, it).equals(expected.getLast().get(it))),
          "no program has lost anything, so the moves have tested nothing");
    } finally {
      assertThrows(IllegalStateException.class, cluster::close, "some types were reported");
    }
  }

  private Set<Program> warned(LoggedErrors log) {
    String all = String.join("\n", log.messages());
    return types.keySet().stream()
        .filter(it -> all.contains(it.name()))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void trialMovesFailExactlyTheProgramsThatLoseSomething(long seed) {
    generate(seed, 40);
    List<Map<Program, String>> expected = withoutMoves();
    types.replaceAll((_, type) -> TestActors.moving(type));
    Set<Program> failed = new HashSet<>();
    try (var _ = new LoggedErrors(Level.WARN);
        TestSystem system = oneMachine()) {
      for (int round = 0; round < ROUNDS; round++) {
        for (Call call : rounds.get(round)) {
          try {
            call(system, round, call);
            system.settle();
            String _ = show(system, call.program);
          } catch (AskException _) {
            failed.add(call.program);
          }
        }
        assertEquals(losing(round), failed);
        awaitSame(system, expected.get(2 * round), failed);
        system.settle();
        endRound(system, round, system::advance);
        awaitSame(system, expected.get(2 * round + 1), failed);
      }
    }
  }
}
