package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.codec.FromFields;
import dev.talma.codec.Removed;
import dev.talma.codec.SchemaFile;
import dev.talma.docs.pages.Purses.Add;
import dev.talma.docs.pages.Purses.Before;
import dev.talma.docs.pages.Purses.Coins;
import dev.talma.docs.pages.Purses.Contracted;
import dev.talma.docs.pages.Purses.Count;
import dev.talma.docs.pages.Purses.Expanded;
import dev.talma.docs.pages.Purses.Player;
import dev.talma.docs.pages.Purses.Rewrite;
import dev.talma.docs.pages.Purses.Switched;
import dev.talma.docs.pages.WorkflowRecipes.Visited;
import dev.talma.durable.Rows;
import dev.talma.durable.UnreadableStateException;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowType;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Takes stored actors through the stages of `docs/manual/schema-evolution.md`.
class ExpandAndContractTest {
  private static final int PLAYERS = 1_000;
  private static final WorkflowType<String, Long> VISITS =
      WorkflowRecipes.visits(Expanded.TYPE, new Rewrite());

  private final MemoryStore store = new MemoryStore();
  private final Deploys deploys = new Deploys(() -> store);

  /// What each player must have, kept outside of the actors.
  private final Map<String, Coins> expected = new TreeMap<>();

  private int played;

  @AfterEach
  void close() {
    deploys.close();
  }

  /// Deploys a version, in which some players earn, buy and spend. Each deploy has fewer of them, so
  /// each version is the last one for some players. Player 0 stays to the end.
  private void deployAndPlay(ActorType<Player> version, int players) {
    TestSystem system = deploys.deploy(version, VISITS.actors());
    played++;
    for (int i = 0; i < players; i++) {
      String name = "player-" + i;
      Coins coins = expected.getOrDefault(name, new Coins(0, 0));
      Add add =
          switch ((i + played) % 3) {
            case 0 -> new Add(-coins.total() / 2, false);
            case 1 -> new Add(i + played, version != Before.TYPE);
            default -> new Add(40, false);
          };
      system.actor(version, name).ask(add);
      expected.put(name, coins.plus(add));
    }
  }

  /// Kills the system in the middle of the visit.
  private void rewriteAll(String visit) {
    TestSystem system = deploys.system();
    VISITS.on(system, visit).start("");
    system.advanceThrough(Duration.ofMillis(1_500));
    Optional<Visited> progress = VISITS.on(system, visit).progress(Visited.class);
    assertEquals(Optional.of(400L), progress.map(Visited::count));

    deployAndPlay(Expanded.TYPE, 10);
    system = deploys.system();
    assertEquals(PLAYERS, TestWorkflows.finish(system, VISITS.on(system, visit)));
  }

  private Map<String, Coins> coinsIn(ActorType<Player> version) {
    Map<String, Coins> found = new TreeMap<>();
    for (String name : deploys.system().names(version, "", 2 * PLAYERS)) {
      found.put(name, deploys.system().actor(version, name).ask(new Count()));
    }
    return found;
  }

  @Test
  @Tag("CC-9")
  @Tag("long")
  void noCoinIsLostInAnyStageOrAllowedRollback() {
    deployAndPlay(Before.TYPE, PLAYERS);
    deployAndPlay(Expanded.TYPE, 120);
    deployAndPlay(Before.TYPE, 100);
    deployAndPlay(Expanded.TYPE, 90);
    rewriteAll("split-1");
    deployAndPlay(Before.TYPE, 80); // this rollback needs a second visit
    deployAndPlay(Expanded.TYPE, 70);
    rewriteAll("split-2");
    deployAndPlay(Switched.TYPE, 60);
    deployAndPlay(Expanded.TYPE, 50);
    deployAndPlay(Switched.TYPE, 40);
    deployAndPlay(Contracted.TYPE, 30);
    deployAndPlay(Switched.TYPE, 20);
    deployAndPlay(Contracted.TYPE, 10);
    assertEquals(expected, coinsIn(Contracted.TYPE));
  }

  @Test
  void readDoesNotReplaceTheVisit() {
    deploys.deploy(Before.TYPE).actor(Before.TYPE, "ada").ask(new Add(120, false));
    deploys.deploy(Expanded.TYPE);
    assertEquals(Map.of("ada", new Coins(120, 0)), coinsIn(Expanded.TYPE));
    deploys.deploy(Switched.TYPE);
    deploys.deploy(Contracted.TYPE);
    var failure = assertThrows(TargetStoppedException.class, () -> coinsIn(Contracted.TYPE));
    assertInstanceOf(UnreadableStateException.class, failure.getCause());
    deploys.deploy(Switched.TYPE);
    assertEquals(Map.of("ada", new Coins(120, 0)), coinsIn(Switched.TYPE));
  }

  @Test
  @Tag("CC-9")
  void visitWritesAStateThatLooksEmptyAndStoresNoErasedActor() {
    deploys.deploy(Expanded.TYPE).actor(Expanded.TYPE, "ada").ask(new Add(120, false));
    deploys.deploy(Before.TYPE).actor(Before.TYPE, "ada").ask(new Add(-120, false));
    TestSystem system = deploys.deploy(Expanded.TYPE);
    system.actor(Expanded.TYPE, "bob").ask(new Add(5, false));
    assertTrue(system.erase(Expanded.TYPE, "bob"));
    List.of("ada", "bob").forEach(it -> system.actor(Expanded.TYPE, it).ask(new Rewrite()));
    deploys.deploy(Switched.TYPE);
    assertEquals(Map.of("ada", new Coins(0, 0)), coinsIn(Switched.TYPE));
  }

  @Test
  void schemaFileAcceptsEachStage(@TempDir Path folder) {
    Path file = folder.resolve("schemas.json");
    for (var version : List.of(Before.TYPE, Expanded.TYPE, Switched.TYPE, Contracted.TYPE)) {
      SchemaFile.check(file, version);
    }
    assertTrue(file.toFile().length() > 0);
  }

  /// {@return the row "ada" of an actor, which puts it again}
  private <V> V readAndPutRow(Class<V> version, V ifAbsent) {
    Rows<V> purses = Rows.of("purses", version);
    var found = new AtomicReference<V>();
    var guilds =
        ActorType.stateful(
                "guild",
                Player.class,
                Integer.class,
                () -> 0,
                (state, message, ctx) -> {
                  V purse = ctx.rows(purses).get("ada").orElse(ifAbsent);
                  ctx.rows(purses).put("ada", purse);
                  found.set(purse);
                  ctx.reply((Rewrite) message);
                  return state;
                })
            .durable()
            .withRows(purses);
    deploys.deploy(guilds).actor(guilds, "north").ask(new Rewrite());
    return found.get();
  }

  @Test
  void putWritesARowThatSeemsUnchanged() {
    var _ = readAndPutRow(Before.Purse.class, new Before.Purse(120));
    var _ = readAndPutRow(Expanded.Purse.class, Expanded.EMPTY);
    assertEquals(120, readAndPutRow(Switched.Purse.class, new Switched.Purse(0, 0, 0)).earned());
  }

  /// {@return a type whose actors have one row, and never store a state}
  private static <V> ActorType<Player> guilds(Class<V> version, V first, ToIntFunction<V> total) {
    Rows<V> purses = Rows.of("purses", version);
    return ActorType.stateful(
            "guild",
            Player.class,
            Integer.class,
            () -> 0,
            (state, message, ctx) -> {
              var rows = ctx.rows(purses);
              switch (message) {
                case Add add -> {
                  rows.put("ada", first);
                  ctx.reply(add);
                }
                case Count count ->
                    ctx.reply(count, new Coins(total.applyAsInt(rows.get("ada").orElseThrow()), 0));
                case Rewrite rewrite -> {
                  rows.get("ada").ifPresent(purse -> rows.put("ada", purse));
                  ctx.reply(rewrite);
                }
              }
              return state;
            })
        .durable()
        .withRows(purses)
        .withConstantInitialState();
  }

  private static void rewriteGuilds(Deploys versions) {
    var before = guilds(Before.Purse.class, new Before.Purse(120), Before.Purse::coins);
    versions.deploy(before).actor(before, "north").ask(new Add(120, false));
    assertEquals(List.of(), versions.system().names(before, "", 1));

    var expanded = guilds(Expanded.Purse.class, Expanded.EMPTY, Expanded.Purse::coins);
    var visits = WorkflowRecipes.visits(expanded, new Rewrite());
    TestSystem system = versions.deploy(expanded, visits.actors());
    assertEquals(1, TestWorkflows.finish(system, visits.on(system, "rows").start("")));

    var switched = guilds(Switched.Purse.class, new Switched.Purse(0, 0, 0), Switched.Purse::coins);
    system = versions.deploy(switched, visits.actors());
    assertEquals(120, system.actor(switched, "north").ask(new Count()).total());
  }

  @Test
  @Tag("CC-9")
  void visitReachesAnActorThatHasOnlyRows() {
    rewriteGuilds(deploys);
  }

  @Test
  @Tag("gate")
  void visitReachesAnActorThatHasOnlyRowsInADatabase(@TempDir Path folder) {
    try (var versions = new Deploys(() -> Stores.sqlite(folder.resolve("guilds.db")))) {
      rewriteGuilds(versions);
    }
  }

  // --- a changed type, whose fields have no defaults

  record Read() implements Request<Read, String> {}

  static final class AsText {
    record Price(String text) {}
  }

  static final class TextLeads {
    record Price(String text, BigDecimal amount) {
      Price {
        amount = new BigDecimal(text);
      }

      Price(String text) {
        this(text, BigDecimal.ZERO);
      }
    }
  }

  static final class AmountLeads {
    record Price(String text, BigDecimal amount) {
      Price {
        text = amount.toString();
      }

      @FromFields("text")
      Price(String text) { // for the data of the first version
        this(text, new BigDecimal(text));
      }

      Price(BigDecimal amount) { // for a rollback from stage 4
        this("", amount);
      }
    }
  }

  static final class AsAmount {
    @Removed("text")
    record Price(BigDecimal amount) {
      Price() { // for the data of the first version
        this(neverRewritten());
      }

      static BigDecimal neverRewritten() {
        throw new IllegalStateException("this price was never rewritten");
      }
    }
  }

  @SuppressWarnings("unchecked") // a record has no subclass
  private <S extends Record> Function<String, String> deployPrices(S initial) {
    var type =
        ActorType.stateful(
                "price",
                Read.class,
                (Class<S>) initial.getClass(),
                () -> initial,
                (price, read, ctx) -> {
                  ctx.save(price);
                  ctx.reply(read, price.toString());
                  return price;
                })
            .durable();
    TestSystem system = deploys.deploy(type);
    return name -> system.actor(type, name).ask(new Read());
  }

  @Test
  void fieldWithoutADefaultChangesItsType() {
    var first = deployPrices(new AsText.Price("1.50"));
    IntStream.range(0, 2).forEach(i -> assertEquals("Price[text=1.50]", first.apply("p" + i)));
    String both = "Price[text=1.50, amount=1.50]";
    assertEquals(both, deployPrices(new TextLeads.Price("0")).apply("p0"));
    assertEquals(both, deployPrices(new AmountLeads.Price("0")).apply("p0"));
    var last = deployPrices(new AsAmount.Price(BigDecimal.ZERO));
    assertEquals("Price[amount=1.50]", last.apply("p0"));
    assertThrows(AskException.class, () -> last.apply("p1"));
    var rolledBack = deployPrices(new AmountLeads.Price("0"));
    assertEquals(List.of(both, both), List.of(rolledBack.apply("p0"), rolledBack.apply("p1")));
  }
}
