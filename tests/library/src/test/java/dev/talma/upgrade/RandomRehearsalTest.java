package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.codec.KnownAs;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Changes classes and functions at random, and compares the rehearsal with the real start.
@Tag("long")
class RandomRehearsalTest {
  private static final int PROGRAMS = 40;
  private static final List<Integer> INPUTS = List.of(0, 1, 2);

  interface First {
    record Value(int amount) {}
  }

  interface Wider {
    record Value(long amount) {}
  }

  interface WithOptional {
    record Value(int amount, Optional<String> note) {}
  }

  interface WithRequired {
    record Value(int amount, Instant at) {}
  }

  interface Renamed {
    record Value(int sum) {}
  }

  interface Annotated {
    record Value(@KnownAs("amount") int sum) {}
  }

  interface Text {
    record Value(String amount) {}
  }

  interface Strict {
    record Value(int amount) {
      public Value {
        if (amount == 1) {
          throw new IllegalArgumentException("not one");
        }
      }
    }
  }

  private static final List<IntFunction<Object>> CLASSES =
      List.of(
          First.Value::new,
          Wider.Value::new,
          n -> new WithOptional.Value(n, Optional.empty()),
          n -> new WithRequired.Value(n, Instant.EPOCH),
          Renamed.Value::new,
          Annotated.Value::new,
          n -> new Text.Value("" + n),
          n -> new Strict.Value(2 * n));

  enum Kind {
    STEP,
    RUN,
    ASYNC,
    NOW,
    UNDO,
    GUARDED,
    PIVOT,
    THROW
  }

  record Read() implements Request<Read, Boolean> {}

  /// @param least the line applies to the inputs from this one on
  record Line(Kind kind, String name, int value, int least) {
    static Line of(Random random, int kinds) {
      return new Line(
          List.of(Kind.values()).get(random.nextInt(kinds)),
          "s" + random.nextInt(3),
          random.nextInt(3),
          random.nextInt(3));
    }
  }

  private final AtomicInteger effects = new AtomicInteger();

  private <T> void run(Line line, Class<T> type, int input, Workflow flow) {
    Workflow.Step<T> step =
        _ -> {
          effects.incrementAndGet();
          return type.cast(CLASSES.get(line.value).apply(input));
        };
    switch (line.kind) {
      case STEP -> flow.step(line.name, type, step);
      case RUN -> flow.run(line.name, step::run);
      case ASYNC -> flow.async(line.name, type, step).get();
      case NOW -> flow.now();
      case UNDO -> flow.undo(line.name, step::run);
      case GUARDED -> {
        if (flow.changed(line.name)) {
          flow.run(line.name, step::run);
        }
      }
      case PIVOT -> flow.pivot(line.name);
      case THROW -> throw new IllegalStateException("a new bug");
    }
  }

  private WorkflowType<Integer, Done> workflow(int number, List<Line> lines) {
    return WorkflowType.resilient(
        "flow" + number,
        Integer.class,
        Done.class,
        (input, flow) -> {
          for (Line line : lines) {
            if (input >= line.least) {
              run(line, CLASSES.get(line.value).apply(0).getClass(), input, flow);
            }
          }
          flow.sleep("place", Duration.ofHours(1));
          return Done.DONE;
        });
  }

  private ActorType<Read> actor(int number, IntFunction<Object> state) {
    return ActorType.of(
            "actor" + number,
            Read.class,
            (String name) -> {
              effects.incrementAndGet();
              return Actor.<Read, Object>stateful(
                  () -> state.apply(Integer.parseInt(name)),
                  (value, read, ctx) -> {
                    ctx.reply(read, true);
                    return value;
                  });
            })
        .withState(state.apply(0).getClass())
        .durable();
  }

  private static List<Line> changed(List<Line> before, Random random) {
    List<Line> lines = new ArrayList<>(before);
    int place = random.nextInt(lines.size());
    switch (random.nextInt(4)) {
      case 0 -> lines.add(place + random.nextInt(2), Line.of(random, Kind.values().length));
      case 1 -> lines.remove(place);
      case 2 -> Collections.swap(lines, place, random.nextInt(lines.size()));
      default -> {
        int value = random.nextInt(CLASSES.size());
        lines.replaceAll(it -> new Line(it.kind, it.name, value, it.least));
      }
    }
    return lines;
  }

  record Program(WorkflowType<Integer, Done> flow, ActorType<Read> actor) {}

  static LongStream seeds() {
    return LongStream.range(0, Integer.getInteger("talma.rounds", 1))
        .limit(50)
        .map(i -> Long.getLong("talma.seed", 1) + i);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void rehearsalReportsExactlyTheBreaksOfTheRealStart(long seed, @TempDir Path folder) {
    var random = new Random(seed);
    List<Program> old = new ArrayList<>();
    List<Program> next = new ArrayList<>();
    for (int i = 0; i < PROGRAMS; i++) {
      List<Line> lines =
          Stream.generate(() -> Line.of(random, Kind.values().length - 1)).limit(4).toList();
      old.add(new Program(workflow(i, lines), actor(i, CLASSES.get(random.nextInt(3)))));
      next.add(
          new Program(
              workflow(i, changed(lines, random)),
              actor(i, CLASSES.get(random.nextInt(CLASSES.size())))));
    }
    Path file = folder.resolve("store.db");
    var time = new VirtualTime();
    assertEquals(Set.of(), breaksOfRealStart(file, time, old, false));

    effects.set(0);
    RehearsalReport report =
        Rehearsal.of(
                file,
                next.stream()
                    .flatMap(it -> Stream.of(it.flow.actors(), it.actor))
                    .toArray(ActorType<?>[]::new))
            .run();
    assertEquals(0, effects.get());
    Set<String> reported = new TreeSet<>();
    report
        .findings()
        .forEach(it -> it.examples().forEach(name -> reported.add(it.type() + ":" + name)));

    time.advance(Duration.ofHours(2));
    assertEquals(breaksOfRealStart(file, time, next, true), reported, "seed " + seed);
    for (String kind : List.of("flow", "actor")) {
      long broken = reported.stream().filter(it -> it.startsWith(kind)).count();
      assertTrue(broken > 5 && broken < 3 * PROGRAMS - 5, kind + " needs both outcomes: " + report);
    }
  }

  private static Set<String> breaksOfRealStart(
      Path file, VirtualTime time, List<Program> programs, boolean isDue) {
    Set<String> breaks = new TreeSet<>();
    var flows = programs.stream().map(it -> it.flow.actors()).toArray(ActorType<?>[]::new);
    try (var system =
        TestSystem.create(
            "real",
            test ->
                test.withTime(time)
                    .toleratingCrashes()
                    .withSystem(s ->
                        s.withStore(Stores.sharedSqliteWithoutFlush(file)).withTypes(flows)))) {
      for (Program program : programs) {
        for (int input : INPUTS) {
          var flow = program.flow.on(system, "" + input).start(input);
          system.await(
              flow + " rests",
              () ->
                  isDue
                      ? Set.of(Phase.STUCK, Phase.DONE).contains(flow.status().phase())
                      : flow.status().detail().contains("place"));
          if (flow.status().phase() == Phase.STUCK) {
            breaks.add(flow.toString());
          }
          try {
            assertTrue(system.actor(program.actor, "" + input).ask(new Read()));
          } catch (AskException _) {
            breaks.add(program.actor.name() + ":" + input);
          }
        }
      }
    }
    return breaks;
  }
}
