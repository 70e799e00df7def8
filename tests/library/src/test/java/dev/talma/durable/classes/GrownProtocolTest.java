package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.KnownAs;
import dev.talma.codec.Removed;
import dev.talma.codec.SchemaFile;
import dev.talma.durable.ParkedWork;
import dev.talma.plumbing.Causes;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A protocol of one record becomes a sealed interface, in a deploy and in its rollback.
class GrownProtocolTest {
  private static final Duration DAY = Duration.ofDays(1);

  /// A message with more points than this sets a reminder with the excess.
  private static final int LATER = 1_000;

  @KnownAs("shop.Points")
  record Points(int more) implements Request<Points, Integer> {}

  /// Takes the name of the record. `Spend` has the same field, so that only its name tells it apart.
  @KnownAs("shop.Points")
  sealed interface SameName {
    @KnownAs("Points")
    record Add(int more) implements SameName, Request<SameName, Integer> {}

    record Spend(int more) implements SameName, Request<SameName, Integer> {}
  }

  sealed interface Loyalty {
    record Points(int more) implements Loyalty, Request<Loyalty, Integer> {}

    record Spend(int more) implements Loyalty, Request<Loyalty, Integer> {}
  }

  @Removed("Points")
  sealed interface WithoutPoints {
    record Spend(int more) implements WithoutPoints, Request<WithoutPoints, Integer> {}
  }

  record Typed(String type) implements Request<Typed, Integer> {}

  sealed interface Kinds {
    record Typed(String type) implements Kinds, Request<Kinds, Integer> {}
  }

  /// One version of the program.
  static final class Version<M> {
    final ActorType<M> type;
    final IntFunction<Request<M, Integer>> add;
    final IntFunction<Request<M, Integer>> spend;

    Version(
        Class<M> protocol,
        IntFunction<Request<M, Integer>> add,
        IntFunction<Request<M, Integer>> spend) {
      this.type =
          ActorType.statefulFrom("points", protocol, Integer.class, 0, this::handle).durable();
      this.add = add;
      this.spend = spend;
    }

    @SuppressWarnings("unchecked") // each message is a request
    private int handle(int sum, M message, Context<M> ctx) {
      int points = Integer.parseInt("0" + message.toString().replaceAll("\\D", ""));
      boolean spends = message.toString().startsWith("Spend");
      int next = sum;
      if (points > LATER) {
        ctx.remind("later" + points, DAY, (M) (spends ? spend : add).apply(points - LATER));
      } else {
        next += spends ? -points : points;
      }
      ctx.reply((Request<M, Integer>) message, next);
      return next;
    }

    int add(ActorSystem system, String name, int points) {
      return system.actor(type, name).ask(add.apply(points));
    }

    int addOnce(ActorSystem system, String name, String id, int points) {
      return system.actor(type, name).askOnce(id, add.apply(points));
    }

    int spend(ActorSystem system, String name, int points) {
      return system.actor(type, name).ask(spend.apply(points));
    }

    @Override
    public String toString() {
      return type.protocol().getSimpleName();
    }
  }

  private static final Version<Points> OLD = new Version<>(Points.class, Points::new, Points::new);

  private final MemoryStore store = new MemoryStore();
  private final VirtualTime time = new VirtualTime();

  static List<Version<?>> grown() {
    return List.of(
        new Version<>(SameName.class, SameName.Add::new, SameName.Spend::new),
        new Version<>(Loyalty.class, Loyalty.Points::new, Loyalty.Spend::new));
  }

  private void run(Version<?> version, Consumer<TestSystem> code) {
    try (var _ = new LoggedErrors();
        var system =
            TestSystem.create(
                "shop",
                test ->
                    test.withTime(time)
                        .toleratingCrashes()
                        .withSystem(it -> it.withStore(store).withTypes(version.type)))) {
      code.accept(system);
    }
  }

  private String refusal(Version<?> version) {
    var thrown =
        assertThrows(TalmaException.class, () -> run(version, it -> version.add(it, "ada", 0)));
    return Causes.of(thrown).map(Throwable::getMessage).toList().toString();
  }

  @ParameterizedTest
  @MethodSource("grown")
  @Tag("CC-18")
  void eachVersionContinuesTheRemindersAndIdsOfTheOther(Version<?> next) {
    run(
        OLD,
        system -> {
          assertEquals(1, OLD.addOnce(system, "ada", "old", 1));
          assertEquals(1, OLD.add(system, "ada", LATER + 10));
        });
    run(
        next,
        system -> {
          system.advanceThrough(DAY.multipliedBy(2));
          assertEquals(1, next.addOnce(system, "ada", "old", 1));
          assertEquals(31, next.addOnce(system, "ada", "new", 20));
          assertEquals(31, next.add(system, "ada", LATER + 100));
        });
    run(
        OLD,
        system -> {
          system.advanceThrough(DAY.multipliedBy(2));
          assertEquals(31, OLD.addOnce(system, "ada", "new", 20));
          assertEquals(131, OLD.add(system, "ada", 0));
          assertEquals(0, system.parkedWork().count());
        });
  }

  @ParameterizedTest
  @MethodSource("grown")
  @Tag("CC-18")
  void oldVersionParksANewMessageForTheNextDeploy(Version<?> next) {
    run(OLD, system -> assertEquals(50, OLD.add(system, "ada", 50)));
    run(next, system -> assertEquals(50, next.spend(system, "ada", LATER + 5)));
    run(
        OLD,
        system -> {
          system.advanceThrough(DAY.multipliedBy(2));
          assertEquals(50, OLD.add(system, "ada", 0));
          assertEquals(1, system.parkedWork().count());
        });
    run(
        next,
        system -> {
          ParkedWork parked = system.parkedWork();
          assertTrue(parked.retry(parked.list(1).getFirst().id()));
          system.advanceThrough(Duration.ofMinutes(1));
          assertEquals(45, next.add(system, "ada", 0));
        });
  }

  @Test
  @Tag("CC-18")
  void interfaceNeedsTheRecordAtFirstAndMayLoseItLater() {
    var without =
        new Version<>(WithoutPoints.class, WithoutPoints.Spend::new, WithoutPoints.Spend::new);
    run(OLD, system -> assertEquals(50, OLD.add(system, "ada", 50)));
    String why = refusal(without);
    assertTrue(
        why.contains("the record Points and is the sealed interface WithoutPoints")
            && why.contains("@KnownAs(\"Points\")"),
        why);
    Version<?> next = grown().getFirst();
    run(next, system -> assertEquals(51, next.add(system, "ada", 1)));
    run(without, system -> assertEquals(46, without.spend(system, "ada", 5)));
  }

  @Test
  @Tag("CC-18")
  void storeThatOnlyAnEarlierReleaseHasUsedNeedsADeployWithTheRecord() {
    String marked = JsonTranslator.of(OLD.type, null).schema();
    String unmarked =
        marked.replaceFirst(",\\s*\"messages of other classes are rejected\"\\s*:\\s*true", "");
    JsonTranslator next = JsonTranslator.of(grown().getFirst().type, null);
    String why = next.withHistory(List.of(unmarked)).refusal().orElseThrow().reason();
    assertTrue(why.contains("Deploy this release with the record first"), why);
    assertEquals(Optional.empty(), next.withHistory(List.of(unmarked, marked)).refusal());
  }

  @Test
  @Tag("CC-18")
  void recordWithAFieldTypeKeepsItsRemindersAndCannotGrow() {
    var typed = new Version<>(Typed.class, n -> new Typed("n" + n), n -> new Typed("n" + n));
    run(
        typed,
        system -> {
          assertEquals(0, typed.add(system, "ada", LATER + 5));
          system.advanceThrough(DAY.multipliedBy(2));
          assertEquals(5, typed.add(system, "ada", 0));
        });
    String why =
        refusal(new Version<>(Kinds.class, _ -> new Kinds.Typed(""), _ -> new Kinds.Typed("")));
    assertTrue(why.contains("has a field \"type\""), why);
  }

  @ParameterizedTest
  @MethodSource("grown")
  @Tag("CC-18")
  void schemaFileAcceptsTheChange(Version<?> next, @TempDir Path folder) throws IOException {
    Path file = folder.resolve("schema.json");
    SchemaFile.check(file, OLD.type);
    long size = Files.size(file);
    SchemaFile.check(file, next.type);
    assertTrue(Files.size(file) > size);
  }

  @ParameterizedTest
  @MethodSource("grown")
  @Tag("gate")
  @Tag("CC-18")
  void bothVersionsShareACluster(Version<?> next) {
    List<String> names = IntStream.range(0, 20).mapToObj(i -> "n" + i).toList();
    try (var _ = new LoggedErrors();
        var cluster =
            DevelopmentCluster.start(
                1,
                node ->
                    node.withTypes(OLD.type)
                        .withSystem(
                            it -> it.withStore(store).withAskTimeout(Duration.ofSeconds(15))))) {
      Cluster old = cluster.node(0);
      names.forEach(name -> assertEquals(10, OLD.add(old, name, 10)));
      Cluster fresh = cluster.add(node -> node.withTypes(next.type));
      names.forEach(name -> assertEquals(11, next.add(fresh, name, 1)));
      names.forEach(name -> assertEquals(12, OLD.add(old, name, 1)));
      for (String name : names) {
        assertEquals(12, OLD.addOnce(old, name, "old", 0));
        assertEquals(12, next.addOnce(fresh, name, "old", 0));
        assertEquals(12, next.addOnce(fresh, name, "new", 0));
        assertEquals(12, OLD.addOnce(old, name, "new", 0));
      }
      String onOld =
          names.stream()
              .filter(name -> old.owner(OLD.type, name).orElseThrow().id().equals(old.id()))
              .findFirst()
              .orElseThrow();
      var unknown = assertThrows(TalmaException.class, () -> next.spend(fresh, onOld, 5));
      assertTrue(unknown.getMessage().contains("is not known to"), unknown::toString);
      cluster.leave(old);
      names.forEach(name -> assertEquals(7, next.spend(fresh, name, 5)));
    }
  }
}
