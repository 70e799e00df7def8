package dev.talma.examples.otp;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.observation.ActorSnapshot;
import dev.talma.otp.CastResult;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.DynamicSupervisor;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.otp.RestartType;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.SupervisorSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/// A shop as a tree of supervisors. The example makes the parts of the shop crash, one after the
/// other. After each crash, the example prints the tree again, which shows the restarted parts.
///
/// In a cluster: no, start one tree on each node, because the children of a supervisor do not move.
final class SupervisionTree {

  /// A part of the shop, which counts how often it was started.
  static final class Part extends GenServer<String, Integer> {
    private static final Map<String, Integer> LIVES = new ConcurrentHashMap<>();
    private static final Set<String> STOPPED = new ConcurrentSkipListSet<>();

    @Override
    protected InitResult<Integer> init() {
      return ok(LIVES.merge(self().path(), 1, Integer::sum));
    }

    @Override
    protected CastResult<Integer> handleCast(String blow, Integer life) {
      throw new IllegalStateException(blow);
    }

    @Override
    protected void terminate(ExitReason reason, Integer life) {
      if (reason.isOrderly()) {
        STOPPED.add(self().path());
      }
    }
  }

  static ChildSpec<String> part(String id) {
    return ChildSpec.server(id, Part::new);
  }

  static final ChildSpec<Supervisor.Message> DB = db(part("pool"));

  static ChildSpec<Supervisor.Message> db(ChildSpec<String> pool) {
    return ChildSpec.supervisor(
        "db",
        Supervisor.spec(Strategy.REST_FOR_ONE) // each child needs the children before it
            .withIntensity(2, Duration.ofSeconds(5))
            .withChild(pool)
            .withChild(part("cache"))
            .withChild(part("index")));
  }

  static final ChildSpec<Supervisor.Message> TILL =
      ChildSpec.supervisor(
          "till",
          Supervisor.spec(Strategy.ONE_FOR_ALL) // each child needs the other child
              .withChild(part("drawer"))
              .withChild(part("printer")));

  static final ChildSpec<DynamicSupervisor.Message> SESSIONS =
      ChildSpec.supervisor(
          "sessions", DynamicSupervisor.spec().withIntensity(9, Duration.ofSeconds(5)));

  /// Nothing restarts the top of a tree, so the top never gives up, but waits longer after each
  /// failure. Otherwise, a short outage of the database would close the shop permanently.
  static SupervisorSpec shop(ChildSpec<Supervisor.Message> db) {
    return Supervisor.spec(Strategy.ONE_FOR_ONE)
        .withIntensity(Integer.MAX_VALUE, Duration.ofSeconds(5))
        .withBackoff(Backoff.standard())
        .withChild(db)
        .withChild(TILL)
        .withChild(SESSIONS);
  }

  private final ActorSystem system;
  private final ActorRef<Supervisor.Message> shop;
  private final Map<String, Integer> drawn = new TreeMap<>();

  private SupervisionTree(ActorSystem system) {
    this.system = system;
    this.shop = Supervisor.start(system, "shop", shop(DB));
  }

  static void main(String[] args) throws InterruptedException {
    try (var system = ActorSystem.create("shop")) {
      new SupervisionTree(system).play();
    }
  }

  private void play() throws InterruptedException {
    var sessions = Supervisor.child(system, shop, SESSIONS);
    var _ = DynamicSupervisor.startChild(sessions, part("ann").withRestart(RestartType.TRANSIENT));
    var _ = DynamicSupervisor.startChild(sessions, part("bob").withRestart(RestartType.TEMPORARY));
    draw("the shop is open");

    strike("/shop/db/cache");
    draw("the cache crashed: rest for one, so the index comes along");

    kill("/shop/till/printer");
    draw("the printer was killed: one for all, so the drawer comes along");

    strike("/shop/sessions/ann");
    strike("/shop/sessions/bob");
    draw("both sessions crashed: Ann's is transient, Bob's temporary");

    ActorRef<?> db = system.find("/shop/db").orElseThrow();
    strike("/shop/db/pool");
    ActorRef<?> pool = system.find("/shop/db/pool").orElseThrow();
    GenServer.cast(asPart(pool), "a blow too many");
    boolean _ = db.awaitTermination(Duration.ofSeconds(10));
    draw("the pool crashed twice more: too much for db, which the shop builds anew");

    GenServer.stop(shop);
    IO.println("the shop is closed; cleaned up: " + names(Part.STOPPED));
  }

  /// Crashes a part of the shop, and waits until its supervisor has reacted.
  private void strike(String path) throws InterruptedException {
    ActorRef<?> part = system.find(path).orElseThrow();
    GenServer.cast(asPart(part), "a blow");
    boolean _ = part.awaitTermination(Duration.ofSeconds(10));
    settle(path);
  }

  private void kill(String path) throws InterruptedException {
    ActorRef<?> part = system.find(path).orElseThrow();
    part.kill();
    boolean _ = part.awaitTermination(Duration.ofSeconds(10));
    settle(path);
  }

  /// Waits until the supervisor has handled a crash. The supervisor gets the signal of the crash
  /// before this thread knows of the crash, so the supervisor handles the signal before the request
  /// of this method.
  private void settle(String path) {
    if (path.startsWith("/shop/sessions/")) {
      var _ = DynamicSupervisor.countChildren(Supervisor.child(system, shop, SESSIONS));
    } else {
      var spec = path.startsWith("/shop/db/") ? DB : TILL;
      var _ = Supervisor.countChildren(Supervisor.child(system, shop, spec));
    }
  }

  @SuppressWarnings("unchecked") // the example crashes only parts
  private static ActorRef<String> asPart(ActorRef<?> ref) {
    return (ActorRef<String>) ref;
  }

  // --- drawing

  private void draw(String title) {
    var _ = Supervisor.countChildren(shop); // waits until the shop has handled all crashes
    IO.println(title);
    for (ActorSnapshot top : system.snapshot().children()) {
      draw(top, "  ", "  ");
    }
    IO.println();
  }

  private void draw(ActorSnapshot actor, String here, String below) {
    String path = actor.path();
    Integer life = Part.LIVES.get(path);
    String line = here + path.substring(path.lastIndexOf('/') + 1);
    if (life == null) {
      IO.println(line);
    } else {
      Integer before = drawn.put(path, life);
      String news = before != null && before < life ? "  <- restarted" : "";
      IO.println("%-22s life %d%s".formatted(line, life, news));
    }
    List<ActorSnapshot> children = actor.children();
    for (ActorSnapshot child : children) {
      boolean last = child == children.getLast();
      draw(child, below + (last ? "└─ " : "├─ "), below + (last ? "   " : "│  "));
    }
  }

  private static String names(Set<String> paths) {
    return String.join(", ", paths.stream().map(path -> path.substring(6)).toList());
  }
}
