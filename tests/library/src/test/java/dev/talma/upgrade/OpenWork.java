package dev.talma.upgrade;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Store;
import dev.talma.store.Projection;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.upgrade.Jobs.Plan;
import dev.talma.upgrade.Parcels.Parcel;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

/// Leaves [Jobs] and [Parcels] in the middle of their work, for [ReleasedDataWriter]. A first
/// system closes in an orderly way. A second system is cut off, as by a crash.
final class OpenWork {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// The workflows whose step `part-2` never returns.
  private static final Set<String> BLOCKED = Set.of("closed", "crashed", "admitted");

  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
  private final Jobs jobs = new Jobs(this::call);
  private final Parcels parcels = new Parcels();
  private volatile boolean hasPaid;

  private String call(Attempt attempt) throws IOException, InterruptedException {
    attempts.add(attempt);
    boolean isSecondPart = attempt.step().equals("part-2");
    if (isSecondPart && BLOCKED.contains(attempt.workflow())) {
      new CountDownLatch(1).await();
    }
    if ((isSecondPart && attempt.workflow().equals("retrying"))
        || attempt.step().equals("undo-hotel")) {
      throw new IOException("the service is down");
    }
    return "old";
  }

  /// {@return all attempts, in their order}
  List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  /// Runs the first system, an hour before the second one, and closes it.
  void writeAndClose(Store store, DataSource source) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(Parcels.CREATE_TABLE);
    }
    VirtualTime time = new VirtualTime(new VirtualTime().now().minus(Duration.ofHours(1)));
    Projection seen = parcels.seen(source);
    ActorSystem system =
        Wallet.system(
            store, time, jobs.closed.actors(), parcels.type, seen.actors(), parcels.log.actors());

    system.actor(parcels.type, "p1").ask(new Parcel.Move("depot"));
    system.actor(parcels.type, "p2").ask(new Parcel.Move("depot"));
    seen.awaitCurrent(system, PATIENCE);
    parcels.log.awaitCurrent(system, PATIENCE);
    ActorRef<Parcel> log = system.actor(parcels.type, "log");
    Await.until("the log is full", PATIENCE, () -> log.ask(new Parcel.Read()).notes().size() == 2);

    var undoing = jobs.closed.on(system, "undoing").start(Plan.BOOK_AND_FAIL);
    for (int failed = 1; failed < 3; failed++) {
      awaitAttempts("undoing", "undo-hotel", failed);
      time.advance(Duration.between(time.now(), awaitWait(undoing, time).until().orElseThrow()));
    }
    awaitAttempts("undoing", "undo-hotel", 3);
    WorkflowStatus _ = awaitWait(undoing, time);

    jobs.closed.on(system, "closed").start(Plan.WORK);
    awaitAttempts("closed", "part-2", 1);
    var closing = CompletableFuture.runAsync(system::close);
    Await.until(
        "the system has closed",
        PATIENCE,
        () -> {
          time.advance(Duration.ofMillis(5)); // towards the stop timeout of the step
          return closing.isDone();
        });
    closing.join();
  }

  /// {@return the types of the second system} It has no projections, so these fall behind.
  ActorType<?>[] types() {
    return new ActorType<?>[] {
      jobs.type.actors(), jobs.limited.actors(), jobs.clients, parcels.type
    };
  }

  /// Sees each change of the second system, before its commit.
  ///
  /// @return whether the crash loses the change: the workflow `paying` never stores its reply
  boolean isLost(Change change) {
    String name = change.actor().name();
    if (name.equals(Jobs.tillOf("paying")) && !change.replies().isEmpty()) {
      hasPaid = true;
    }
    return hasPaid && name.equals("paying");
  }

  /// Fills the second system, whose clock stands still.
  void write(ActorSystem system) {
    writeParcels(system);
    writeWaitingJobs(system);
    writeRunningJobs(system);
  }

  private void writeParcels(ActorSystem system) {
    ActorRef<Parcel> first = system.actor(parcels.type, "p1");
    first.ask(new Parcel.Move("van"));
    system.actor(parcels.type, "p3").ask(new Parcel.Move("depot"));
    system.actor(parcels.type, "counted").ask(new Parcel.Plan());

    parcels.refusesNotes = true;
    first.ask(new Parcel.Tell("fragile", system.actor(parcels.type, "told")));
    system.actor(parcels.type, "reminded").ask(new Parcel.Remind("late"));
    Await.until("the notes are parked", PATIENCE, () -> parkedNotes(system) == 2);
  }

  /// Other types have parked work, too.
  private static long parkedNotes(ActorSystem system) {
    return system.parkedWork().list(100).stream()
        .filter(it -> it.receiver().type().equals("parcel"))
        .count();
  }

  private void writeWaitingJobs(ActorSystem system) {
    start(system, "ended", Plan.NOTHING, Phase.DONE);
    start(system, "asleep", Plan.SLEEP, Phase.WAITING);
    start(system, "receiving", Plan.APPROVAL_AND_NOTE, Phase.WAITING);
    jobs.type.on(system, "receiving").deliver("note 1", new Jobs.Note("an early note"));
    start(system, "retrying", Plan.WORK, Phase.WAITING);
    start(system, "booked", Plan.BOOK, Phase.WAITING);
    start(system, "paid", Plan.PAY, Phase.WAITING);
    start(system, "parent", Plan.PARENT, Phase.WAITING);
    await(jobs.type.on(system, Jobs.childOf("parent")), Phase.WAITING);
    start(system, "late-parent", Plan.LATE_PARENT, Phase.WAITING);
    await(jobs.type.on(system, Jobs.childOf("late-parent")), Phase.DONE);
    Store store = system.settings().store().orElseThrow();
    Await.until(
        "the parent has the end of its child",
        PATIENCE,
        () ->
            store.entries(new ActorId("job", "late-parent"), 0, 100).stream()
                .anyMatch(entry -> entry.tag().startsWith("ENDED ")));
    system.actor(jobs.clients, "grace").ask(new Jobs.Client.Order("ordered"));
    await(jobs.type.on(system, "ordered"), Phase.WAITING);

    start(system, "changed", Plan.CHANGE, Phase.WAITING);
    jobs.isDeployed = false;
    start(system, "unchanged", Plan.CHANGE, Phase.WAITING);
    start(system, "stuck", Plan.BUG, Phase.STUCK);
  }

  private void writeRunningJobs(ActorSystem system) {
    jobs.type.on(system, "crashed").start(Plan.WORK);
    awaitAttempts("crashed", "part-2", 1);
    jobs.type.on(system, "paying").start(Plan.PAY);
    ActorRef<Wallet> till = system.actor(Wallet.TYPE, Jobs.tillOf("paying"));
    Await.until("the till is paid", PATIENCE, () -> till.ask(new Wallet.Read()).balance() == 5);
    jobs.limited.on(system, "admitted").start(Plan.WORK);
    awaitAttempts("admitted", "part-2", 1);
    jobs.limited.on(system, "queued").start(Plan.NOTHING);
  }

  private void start(ActorSystem system, String name, Plan plan, Phase reaches) {
    await(jobs.type.on(system, name).start(plan), reaches);
  }

  private static void await(WorkflowHandle<?, ?> job, Phase phase) {
    Await.until(job + " is " + phase, PATIENCE, () -> job.status().phase() == phase);
  }

  private static WorkflowStatus awaitWait(WorkflowHandle<?, ?> job, VirtualTime time) {
    return Await.value(
        job + " waits",
        PATIENCE,
        job::status,
        status -> status.until().filter(time.now()::isBefore).isPresent());
  }

  private void awaitAttempts(String workflow, String step, int count) {
    Await.until(
        workflow + " has made " + count + " attempts of " + step,
        PATIENCE,
        () ->
            attempts.stream()
                    .filter(each -> each.workflow().equals(workflow) && each.step().equals(step))
                    .count()
                == count);
  }
}
