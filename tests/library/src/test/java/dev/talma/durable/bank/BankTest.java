package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.NotAnsweredException;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.cluster.engines.Nodes;
import dev.talma.durable.Loaded;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.Rounds;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Fault;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/// The seed determines the transfers and the faults. The threads of the runtime determine where a
/// fault hits, so a failing seed may need several runs.
///
/// A default run has three set-ups, and `-Dtalma.rounds=2` has all. Two further rounds repeat them with
/// new seeds. `-Dtalma.store=memory`, `sqlite` or `postgres` replaces the store of each set-up.
@Tag("gate")
class BankTest {
  private static final int CALLERS = 8;
  private static final int FAULTS = 5;
  private static final int COMMITS_PER_FAULT = 300;
  private static final int MOST_ROUNDS = 50;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Pattern ID = Pattern.compile("\"id\":(\\d+)");

  private final Branches branches = new Branches();
  private final Map<Integer, Transfer> transfers = new ConcurrentHashMap<>();
  private final Map<Integer, Integer> confirmed = new ConcurrentHashMap<>();
  private volatile boolean isOpen = true;
  private Site site;
  private Ledger ledger;
  private boolean isInMemory;

  /// The store, the engine of the cluster, and whether some transfers are hard cases.
  enum Setup {
    SQLITE_ALONE_HARD("sqlite", Optional.empty(), true),
    POSTGRES_ON_SEEDS("postgres", Optional.of(Nodes.Engine.SEEDS), false),
    MEMORY_ALONE("memory", Optional.empty(), false),
    SQLITE_ON_POSTGRES_ENGINE_HARD("sqlite", Optional.of(Nodes.Engine.POSTGRES), true),
    POSTGRES_ALONE_HARD("postgres", Optional.empty(), true),
    MEMORY_ON_SEEDS("memory", Optional.of(Nodes.Engine.SEEDS), false),
    SQLITE_ALONE("sqlite", Optional.empty(), false),
    POSTGRES_ON_SEEDS_HARD("postgres", Optional.of(Nodes.Engine.SEEDS), true),
    POSTGRES_ON_POSTGRES_ENGINE("postgres", Optional.of(Nodes.Engine.POSTGRES), false),
    POSTGRES_ON_POSTGRES_ENGINE_HARD("postgres", Optional.of(Nodes.Engine.POSTGRES), true);

    final String store;
    final Optional<Nodes.Engine> engine;
    final boolean hasHardCases;

    Setup(String store, Optional<Nodes.Engine> engine, boolean hasHardCases) {
      this.store = store;
      this.engine = engine;
      this.hasHardCases = hasHardCases;
    }
  }

  static Stream<Arguments> trials() {
    var usual =
        List.of(
            Setup.SQLITE_ALONE_HARD, Setup.POSTGRES_ON_SEEDS, Setup.POSTGRES_ON_POSTGRES_ENGINE);
    List<Setup> setups = Rounds.setups(usual, Setup.values()).toList();
    long first = Long.getLong("talma.seed", 1);
    int repetitions = Math.max(1, Integer.getInteger("talma.rounds", 1) / 2);
    return IntStream.range(0, repetitions * setups.size())
        .mapToObj(i -> Arguments.of(setups.get(i % setups.size()), first + i));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("trials")
  @Tag("DU-33")
  @Tag("WF-18")
  @Tag("DA-17")
  @Tag("long")
  @Tag("rounds")
  @Timeout(300)
  void moneyAddsUpAfterRandomFaults(Setup setup, long seed) {
    simulate(setup, seed, FAULTS);
  }

  /// The short form, for each run of the tests: one system on SQLite.
  @Test
  @Tag("DU-33")
  @Timeout(300)
  void moneyAddsUpAfterTwoFaults() {
    simulate(Setup.SQLITE_ALONE, 7, 2);
  }

  /// The callers repeat one request in five themselves, and compare the replies.
  private static void simulate(Setup setup, long seed, int faultCount) {
    List<Fault> faults = new ArrayList<>();
    Simulation.defaults()
        .withSeed(seed)
        .withFaults(faultCount, COMMITS_PER_FAULT)
        .without(Fault.REPEATED_REQUEST)
        .withPatience(Duration.ofSeconds(280))
        .check(trial -> {
          new BankTest().run(trial, setup, faultCount);
          faults.addAll(trial.faults());
        });
    assertEquals(faultCount, faults.size(), faults::toString);
  }

  private void run(Trial trial, Setup setup, int faultCount) throws Exception {
    Supplier<Store> stores = stores(setup);
    ActorType<?>[] types =
        Stream.concat(Stream.of(branches.types()), ledger.types()).toArray(ActorType<?>[]::new);
    trial.startNodes(
        new FastClock(),
        faulty -> {
          site =
              new Site(
                  trial,
                  settings -> faulty.apply(settings.withStore(stores.get())),
                  types,
                  setup.engine,
                  3);
          return site;
        });
    try (Store reader = stores.get()) {
      trade(trial, setup.hasHardCases, faultCount);
      Set<Integer> parked = awaitRest();
      for (int id : parked) {
        assertTrue(
            transfers.get(id).mayBeParked(),
            () ->
                transfers.get(id)
                    + " is parked: "
                    + parkedWork().stream().filter(item -> transferOf(item) == id).toList());
      }
      branches.mend();
      Await.untilPasses(
          PATIENCE,
          () -> {
            for (ParkedWork.Item item : parkedWork()) {
              assertTrue(transfers.get(transferOf(item)).mayBeParked(), item::toString);
              parked.add(transferOf(item));
              calmly(() -> site.any(0).parkedWork().retry(item.id()));
            }
            assertEquals(List.of(), leftovers(reader));
          });
      Audit audit = audit();
      audit.check(parked);
      checkStatements(audit);
      branches.wires.check(audit.booked(Transfer.Way.WORKFLOW));
      ledger.check(site.any(0), audit);
      Await.untilPasses(
          PATIENCE,
          () -> assertEquals(0, Wires.SCREENINGS.status(site.any(0)).running(), "leaked permits"));
      assertEquals(List.of(), parkedWork());
      assertTrue(
          confirmed.size() > 50, () -> "only " + confirmed.size() + " transfers were confirmed");
    }
  }

  private Supplier<Store> stores(Setup setup) throws IOException, SQLException {
    String kind = System.getProperty("talma.store", setup.store);
    // Nothing deletes the folder, because a late call of a killed projection can open the file
    // again.
    Path file = Files.createTempDirectory(Path.of("target"), "bank").resolve("bank.db");
    var sqlite = new SQLiteDataSource();
    sqlite.setUrl("jdbc:sqlite:" + file + "?busy_timeout=30000&journal_mode=WAL");
    DataSource source = kind.equals("postgres") ? TestPostgres.newSchema() : sqlite;
    ledger = new Ledger(source, branches);
    isInMemory = kind.equals("memory");
    Store memory = new MemoryStore();
    return switch (kind) {
      case "sqlite" -> () -> Stores.sharedSqliteWithoutFlush(file);
      case "postgres" -> () -> Stores.postgres(source);
      default -> () -> memory;
    };
  }

  private void trade(Trial trial, boolean hasHardCases, int faultCount) {
    long[] seeds = trial.random().longs(CALLERS).toArray();
    trial.clients(
        CALLERS + 1,
        i -> {
          if (i < CALLERS) {
            call(trial, i, new SplittableRandom(seeds[i]), hasHardCases);
          } else {
            operate(trial, faultCount);
          }
        });
  }

  /// Helps the wires now and then, and closes the bank after the last fault. The rounds are
  /// bounded, because the simulation repeats a failed trial with fewer faults.
  private void operate(Trial trial, int faultCount) {
    for (int i = 0;
        i < faultCount || (trial.faults().size() < faultCount && i < MOST_ROUNDS);
        i++) {
      int goal = confirmed.size() + 80;
      Await.until("transfers go on", PATIENCE, () -> confirmed.size() >= goal);
      branches.wires.mend(trial.system());
    }
    ActorSystem _ = trial.system(); // waits for the end of the fault
    isOpen = false;
  }

  private void call(Trial trial, int first, RandomGenerator random, boolean hasHardCases) {
    for (int id = first; isOpen; id += CALLERS) {
      Transfer transfer = Transfer.random(id, random, hasHardCases);
      boolean repeats = random.nextInt(5) == 0;
      transfers.put(id, transfer);
      if (transfer.way() == Transfer.Way.TRANSACTION) {
        ledger.transfer(site.any(id), transfer, isInMemory);
        continue;
      }
      Optional<Integer> reply = pay(trial, transfer);
      reply.ifPresent(number -> confirmed.put(transfer.id(), number));
      if (repeats && reply.isPresent()) {
        assertEquals(reply, pay(trial, transfer), () -> "the second reply to " + transfer);
      }
    }
  }

  /// {@return the reply; empty if the outcome is not known} That is possible only for a deferred
  /// reply whose actor has ended after another change.
  private Optional<Integer> pay(Trial trial, Transfer transfer) {
    boolean isForwarded = transfer.way() == Transfer.Way.FORWARD;
    Request<Teller, Integer> request =
        isForwarded ? new Teller.PassOn(transfer) : new Teller.Pay(transfer);
    int account = isForwarded ? (transfer.from() + 1) % Transfer.ACCOUNTS : transfer.from();
    String id = "transfer " + transfer.id();
    Function<ActorSystem, Integer> ask =
        system -> branches.account(system, account).askOnce(id, request, Duration.ofSeconds(2));
    TalmaException last = null;
    for (int attempt = 0; attempt < 500; attempt++) {
      try {
        return Optional.of(trial.request(ask));
      } catch (TalmaException failure) {
        if (failure instanceof NotAnsweredException && transfer.way() == Transfer.Way.DEFER) {
          return Optional.empty();
        }
        last = failure;
        trial.sleep(Duration.ofMillis(200));
      }
    }
    throw new AssertionError(transfer + " has got no reply", last);
  }

  /// Waits until each transfer is booked on both sides, or is parked. {@return the parked ones}
  private Set<Integer> awaitRest() {
    Set<Integer> parked = new TreeSet<>();
    Await.untilPasses(
        PATIENCE,
        () -> {
          branches.wires.mend(site.any(0));
          Set<Integer> open = audit().open();
          parkedWork().forEach(item -> parked.add(transferOf(item)));
          open.removeAll(parked);
          assertEquals(List.of(), open.stream().map(transfers::get).toList(), "lost or stuck");
        });
    return parked;
  }

  private List<ParkedWork.Item> parkedWork() {
    return site.any(0).parkedWork().list(10_000);
  }

  private static int transferOf(ParkedWork.Item item) {
    Matcher id = ID.matcher(item.message());
    assertTrue(id.find(), item::toString);
    return Integer.parseInt(id.group(1));
  }

  /// {@return the actors with stored messages or reminders, the parked work, and the escrows that
  /// still have a state}
  private List<Object> leftovers(Store reader) {
    Stream.of(branches.types()).forEach(type -> reader.serves(type.name()));
    List<Object> left = new ArrayList<>(reader.inbox().waiting(10));
    for (ActorType<?> type : branches.types()) {
      left.addAll(reader.due(type.name(), Instant.now().plus(Duration.ofDays(1)), 10));
    }
    left.addAll(reader.parkedAfter(Instant.MIN, "", 10));
    transfers.values().stream()
        .filter(transfer -> left.isEmpty() && transfer.way() == Transfer.Way.ESCROW)
        .map(branches::escrow)
        .filter(escrow -> reader.read(escrow).flatMap(Loaded::state).isPresent())
        .forEach(escrow -> left.add("the state of " + escrow));
    return left;
  }

  private Audit audit() {
    List<Teller.Book> books = new ArrayList<>();
    for (int i = 0; i < 2 * Transfer.ACCOUNTS; i++) {
      ActorRef<Teller> actor = accountOrVault(i);
      Await.untilPasses(PATIENCE, () -> calmly(() -> books.add(actor.ask(new Teller.Read()))));
    }
    return new Audit(transfers, confirmed, books);
  }

  private ActorRef<Teller> accountOrVault(int i) {
    return i < Transfer.ACCOUNTS
        ? branches.account(site.any(i), i)
        : branches.vault(site.any(i), i - Transfer.ACCOUNTS);
  }

  private void checkStatements(Audit audit) {
    for (int i = 0; i < audit.books().size(); i++) {
      ActorRef<Teller> actor = accountOrVault(i);
      Statements.check(
          audit.books().get(i),
          request -> {
            List<Statements.Line> page = new ArrayList<>();
            Await.untilPasses(PATIENCE, () -> calmly(() -> page.addAll(actor.ask(request))));
            return page;
          });
    }
  }

  /// An injected exception can still crash the asked actor. The caller then tries again.
  private static void calmly(BooleanSupplier ask) {
    try {
      boolean _ = ask.getAsBoolean();
    } catch (AskException failure) {
      Assertions.fail(failure);
    }
  }
}
