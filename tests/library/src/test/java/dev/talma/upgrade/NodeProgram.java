package dev.talma.upgrade;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Member;
import dev.talma.cron.Cron;
import dev.talma.durable.Intervention;
import dev.talma.store.Stores;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.upgrade.Jobs.Plan;
import dev.talma.workflow.WorkflowHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/// A node with [Jobs] and [Wallet]s, which a [NodeProcess] controls. It reads a command from each
/// line of its input, and prints a reply. It also prints each attempt of a step. Released code runs
/// this class, too, so it must use only released API.
final class NodeProgram {
  static final String REPLY = "reply ";
  static final String ATTEMPT = "attempt ";

  /// So many cron jobs that each of two nodes runs one.
  static final List<ActorType<?>> REPORTS =
      IntStream.range(0, 24)
          .<ActorType<?>>mapToObj(
              i -> Cron.of("0 0 1 1 *", ZoneOffset.UTC).job("report-" + i, (_, _) -> {}))
          .toList();

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final String name;
  private final SkippingTime time = new SkippingTime();
  private final Jobs jobs = new Jobs(this::call);
  private final Cluster node;

  /// The step `part-2` returns only after the command `unblock`.
  private final CountDownLatch unblocked = new CountDownLatch(1);

  private NodeProgram(String name, String database) {
    this.name = name;
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(database);
    source.setUser("postgres");
    node = Cluster.join(settings -> settings(settings, source));
  }

  private ClusterSettings settings(ClusterSettings defaults, PGSimpleDataSource source) {
    return defaults
        .withNode(name)
        .withBind("127.0.0.1", 0)
        .withPostgres(source)
        .withTypes(types().toArray(ActorType<?>[]::new))
        .withSystem(system ->
            system
                .withStore(Stores.postgres(source))
                .withTimeSource(time)
                .withAskTimeout(PATIENCE));
  }

  /// Runs a node until its input ends.
  ///
  /// @param args the name of the node, and the URL of the database
  public static void main(String[] args) {
    NodeProgram program = new NodeProgram(args[0], args[1]);
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      Object reply;
      try {
        reply = program.execute(line.split(" "));
      } catch (Exception | LinkageError failure) {
        reply = failure;
      }
      System.out.println(REPLY + reply.toString().replace('\n', ' '));
    }
    Runtime.getRuntime().halt(0);
  }

  private String call(Attempt attempt) throws InterruptedException {
    System.out.println(ATTEMPT + attempt);
    if (attempt.step().equals("part-2")) {
      unblocked.await();
    }
    return name;
  }

  /// {@return the answer to a question, or `ok` after a change}
  private Object execute(String[] words) throws Exception {
    return switch (words[0]) {
      case "code" ->
          Path.of(Cluster.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      case "members" -> members();
      case "running" -> node.runningNames(type(words[1]), "", 1000);
      case "owner" -> node.owner(type(words[1]), words[2]).map(Member::name).orElseThrow();
      case "deposit" -> wallet(words[1]).askOnce(words[2], new Wallet.Deposit(words[2], 1));
      case "transfer" -> wallet(words[1]).ask(new Wallet.Transfer(words[2], 1, wallet(words[3])));
      case "entries" -> wallet(words[1]).ask(new Wallet.Read()).entries();
      case "outcomes" -> node.actor(jobs.clients, words[1]).ask(new Jobs.Client.Read()).all();
      case "paused" -> Cron.isPaused(node, words[1]);
      case "phase" -> job(words[1]).status().phase();
      case "until" -> job(words[1]).status().until().orElseThrow();
      case "result" -> job(words[1]).result(PATIENCE);
      default -> {
        change(words);
        yield "ok";
      }
    };
  }

  private void change(String[] words) {
    switch (words[0]) {
      case "start" -> job(words[1]).start(Plan.valueOf(words[2]));
      case "approve" -> job(words[1]).deliver("approval", new Jobs.Approved(name));
      case "note" -> job(words[1]).deliver("note", new Jobs.Note("note by " + name));
      case "cancel" -> job(words[1]).cancel();
      case "order" -> node.actor(jobs.clients, words[1]).ask(new Jobs.Client.Order(words[2]));
      case "pause" -> perform(Intervention.pauseJob(words[1], name));
      case "resume" -> perform(Intervention.resumeJob(words[1], name));
      case "unblock" -> unblocked.countDown();
      case "skip" -> time.skip(Jobs.SLEEP);
      case "leave" -> node.close();
      default -> throw new IllegalArgumentException("no command " + words[0]);
    }
  }

  private void perform(Intervention wanted) {
    Optional<String> rejection = wanted.attempt(node);
    if (rejection.isPresent()) {
      throw new IllegalStateException(rejection.get());
    }
  }

  /// {@return the names of the members; empty until the node is ready and no actors move}
  private List<String> members() {
    boolean isSettled = node.isReady() && node.view().orElseThrow().moves().isEmpty();
    return isSettled ? node.members().stream().map(Member::name).sorted().toList() : List.of();
  }

  private Stream<ActorType<?>> types() {
    return Stream.concat(
        Stream.of(jobs.type.actors(), jobs.clients, Wallet.TYPE), REPORTS.stream());
  }

  private ActorType<?> type(String typeName) {
    return types().filter(each -> each.name().equals(typeName)).findFirst().orElseThrow();
  }

  private ActorRef<Wallet> wallet(String wallet) {
    return node.actor(Wallet.TYPE, wallet);
  }

  private WorkflowHandle<Plan, List<String>> job(String workflow) {
    return jobs.type.on(node, workflow);
  }
}
