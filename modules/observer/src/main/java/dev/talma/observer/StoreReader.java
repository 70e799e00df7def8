package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.admin.JobMarks;
import dev.talma.admin.JobType;
import dev.talma.admin.StoredJob;
import dev.talma.admin.StoredSchedule;
import dev.talma.codec.Removed;
import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Loaded;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredTimer;
import dev.talma.observer.Reply.Alarm;
import dev.talma.observer.Reply.Stored;
import dev.talma.observer.stored.StoredMaps;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import dev.talma.workflow.inspect.CancelOutcome;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.NewestFirst;
import dev.talma.workflow.inspect.ParkedSignal;
import dev.talma.workflow.inspect.Position;
import dev.talma.workflow.inspect.PositionFilter;
import dev.talma.workflow.inspect.Positions;
import dev.talma.workflow.inspect.Remedy;
import dev.talma.workflow.inspect.StoredLimit;
import dev.talma.workflow.inspect.Summary;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Answers the questions about the store of a system. No answer starts an actor.
///
/// *Threading*: any thread. Only [#stored(String)] limits its wait for the store.
record StoreReader(ActorSystem system) {
  /// The page shows a greater count as "10,000+".
  private static final int COUNTED = 10_000;

  private static final int REMINDERS = 20;
  private static final int MAP_ROWS = 20;
  private static final int WORKFLOWS = 25;
  private static final int MOST_ROWS = 1_000;
  private static final int ACTIONS = 50;
  private static final Duration FOR_DETAILS = Duration.ofSeconds(2);
  private static final int SHORT = 300;
  private static final int LONGEST_STATE = 200_000;

  /// The stored actors of one type with one label.
  ///
  /// @param label the phase of workflows; empty for actors without a label
  record Group(String actorType, Optional<String> label, long count) {}

  /// A parked message or reminder.
  ///
  /// @param actorType the type of the actor that owns the work
  /// @param receiver the path of the actor that has failed
  /// @param sender the path of the sender; empty for a reminder
  /// @param reminder the key of the reminder; empty for a message
  /// @param age how long the work has been parked
  /// @param signal present if the message is a signal for a workflow
  /// @param isCancellation whether the message cancels a workflow; always present
  record Parked(
      String id,
      String actorType,
      String receiver,
      Optional<String> sender,
      Optional<String> reminder,
      String message,
      String error,
      int attempts,
      boolean isPartlyDone,
      long age,
      Optional<String> trace,
      Optional<ParkedSignal> signal,
      Optional<Boolean> isCancellation) {}

  /// What a retry of all parked work needs to know of an item.
  record ParkedId(String id, String actorType, String receiverType, boolean isPartlyDone) {}

  /// A [StoredJob].
  ///
  /// @param left the time until its next scheduled run is due
  /// @param due when that run is due; always present
  /// @param parked the error of its first parked run
  record Job(
      String name,
      String schedule,
      boolean isPaused,
      long left,
      int requested,
      Optional<Instant> due,
      Optional<String> parked) {}

  /// A reminder with the path of its actor.
  record Due(String path, Alarm reminder) {}

  /// A stored actor in a list.
  ///
  /// @param summary the beginning of its state; for a workflow, what it waits for
  /// @param age the time since its last change; empty if the store does not know it
  /// @param call see [Position#call()]; empty unless it is an open workflow
  /// @param callAge the time since that call has begun; empty if it is not stored
  @Removed("stuck")
  record Entry(
      String path,
      String name,
      Optional<String> label,
      String summary,
      Optional<Long> age,
      Optional<String> call,
      Optional<Long> callAge) {}

  /// What the store has on one actor.
  record Found(
      Optional<Stored> stored, List<ActionLog.Entry> actions, Optional<Reply.ParkedWork> parked) {}

  StoreAdmin admin() {
    return system
        .settings()
        .store()
        .flatMap(Store::admin)
        .orElseThrow(() -> new IllegalStateException("This node has no store that can be listed"));
  }

  private String path(ActorId actor) {
    return new WorkflowReader(system).path(actor);
  }

  private long until(Instant time) {
    return Duration.between(system.settings().timeSource().now(), time).toMillis();
  }

  Reply inventory(Question.Inventory ask) {
    StoreAdmin admin = admin();
    int count = Math.clamp(ask.parked(), 1, MOST_ROWS);
    int maxReminders = Math.clamp(ask.reminders().orElse(REMINDERS), 1, MOST_ROWS);
    int maxActions = Math.clamp(ask.actions().orElse(WORKFLOWS), 1, MOST_ROWS);
    List<StoredFailure> parked = admin.parkedAfter("", count + 1);
    List<StoreAdmin.Reminder> reminders = admin.reminders(maxReminders + 1);
    List<ActionLog.Entry> actions = actions(Optional.empty(), maxActions + 1);
    List<StoreAdmin.Group> groups = admin.groups(COUNTED);
    JobMarks marks = JobMarks.read(system.settings().store().orElseThrow());
    return new Reply.Inventory(
        groups.stream().map(StoreReader::group).toList(),
        Stream.concat(ask.linked().flatMap(admin::parked).stream(), parked.stream().limit(count))
            .distinct()
            .map(parked()::shown)
            .toList(),
        parked.size() > count,
        reminders.stream()
            .limit(maxReminders)
            .map(each -> new Due(path(each.actor()), reminder(each.timer())))
            .toList(),
        actions.stream().limit(maxActions).toList(),
        StoredJob.all(admin, groups, marks).stream().map(this::job).toList(),
        Optional.of(reminders.size() > maxReminders),
        Optional.of(actions.size() > maxActions));
  }

  private Job job(StoredJob job) {
    Instant due = job.due();
    Optional<String> parked =
        admin().parkedAt(new ActorId(job.name(), JobType.ACTOR), 1).stream()
            .findFirst()
            .map(it -> PlainText.of(SafeToString.cut(it.summary(), SHORT)));
    return new Job(
        job.name(),
        job.schedule(),
        job.isPaused(),
        until(due),
        job.requested(),
        Optional.of(due),
        parked);
  }

  ParkedReader parked() {
    return new ParkedReader(system, admin());
  }

  Reply entries(Question.StoredActors ask) {
    int count = Math.clamp(ask.count(), 1, MOST_ROWS);
    List<StoreAdmin.Row> rows =
        admin().actors(ask.actorType(), ask.label(), ask.after(), count + 1);
    return new Reply.Entries(
        rows.stream().limit(count).map(it -> entry(it, Optional.empty())).toList(),
        rows.size() > count);
  }

  Reply entries(Question.StoredByName ask) {
    var found = new StoredActorLookup(admin(), ask, Math.clamp(ask.count(), 1, MOST_ROWS));
    return new Reply.Entries(
        found.rows().stream().map(it -> entry(it, Optional.empty())).toList(), found.hasMore());
  }

  /// {@return listed workflows, each with the oldest of its calls that the filter selects}
  private List<Entry> entries(List<StoreAdmin.Row> rows, Optional<PositionFilter> filter) {
    Map<ActorId, List<Position>> positions = new Positions(admin()).of(rows);
    return rows.stream()
        .map(row ->
            entry(
                row,
                positions.getOrDefault(row.actor(), List.of()).stream()
                    .filter(each -> filter.map(it -> it.matches(each)).orElse(true))
                    .findFirst()))
        .toList();
  }

  private Entry entry(StoreAdmin.Row row, Optional<Position> position) {
    String summary =
        WorkflowFilter.isPhase(row.label())
            ? WorkflowFilter.detail(admin(), row)
            : row.state().orElse("");
    return new Entry(
        path(row.actor()),
        row.actor().name(),
        row.label(),
        PlainText.of(SafeToString.cut(summary, SHORT)),
        row.changed().map(time -> Math.max(0, -until(time))),
        position.map(Position::call),
        position.flatMap(Position::since).map(time -> Math.max(0, -until(time))));
  }

  private static Group group(StoreAdmin.Group stored) {
    return new Group(stored.type(), stored.label(), stored.count());
  }

  private List<ActionLog.Entry> actions(Optional<ActorId> actor, int limit) {
    return system
        .settings()
        .store()
        .flatMap(Store::admin)
        .flatMap(StoreAdmin::actions)
        .map(it -> CancelOutcome.applyTo(it.last(actor, limit), admin()))
        .orElse(List.of());
  }

  Reply workflows(Question.Workflows ask) {
    List<StoreAdmin.Group> groups = admin().groups(COUNTED);
    Optional<NewestFirst> newest =
        ask.isNewestFirst()
            ? NewestFirst.read(admin(), groups, ask.filter(), ask.below(), WORKFLOWS)
            : Optional.empty();
    WorkflowFilter.Page page =
        newest
            .map(it -> new WorkflowFilter.Page(it.rows(), Optional.empty()))
            .orElseGet(() -> ask.filter().page(admin(), ask.after(), WORKFLOWS));
    return new Reply.Workflows(
        groups.stream()
            .filter(it -> WorkflowFilter.isPhase(it.label()))
            .map(StoreReader::group)
            .toList(),
        entries(page.rows(), ask.filter().position()),
        page.next(),
        StoredLimit.all(admin()),
        newest.isPresent(),
        newest.flatMap(NewestFirst::next),
        WorkflowFilter.phases(),
        Remedy.forPhase(ask.filter().phase()),
        ask.filter().keys().isEmpty() ? List.of() : ask.filter().selectedTypes(admin()));
  }

  Reply search(String text) {
    var found = new WorkflowLookup(admin(), text);
    return new Reply.Entries(entries(found.rows(), Optional.empty()), found.hasMore());
  }

  Reply summary() {
    return new Reply.Summarized(
        Summary.read(admin(), Optional.empty()), system.settings().timeSource().now());
  }

  Reply parkedIds(Question.ParkedIds ask) {
    return new Reply.ParkedIds(
        admin().parkedAfter(ask.after(), MOST_ROWS).stream()
            .map(it ->
                new ParkedId(
                    it.id(),
                    it.owner().type(),
                    it.receiver().type(),
                    it.status() == StoredFailure.Status.PARTLY_DONE))
            .toList());
  }

  ChangeExecutor changeExecutor(Optional<String> by) {
    return new ChangeExecutor(system, admin(), by.orElse("the observer"));
  }

  Reply intervene(Question.Intervene ask) {
    ChangeExecutor changeExecutor = changeExecutor(ask.by());
    return changeExecutor.one(
        new Intervention(ask.action(), ask.actorType(), ask.name(), changeExecutor.by()));
  }

  // --- one actor

  /// {@return what the store keeps for the actor of a path}
  Found stored(String path) {
    Store store = system.settings().store().orElse(null);
    ActorId actor = ActorTree.named(path).orElse(null);
    if (store == null || actor == null) {
      return new Found(Optional.empty(), List.of(), Optional.empty());
    }
    try {
      Optional<Loaded> data = TimeLimitedCalls.call(store, () -> store.read(actor));
      return TimeLimitedCalls.call(store, FOR_DETAILS, () -> found(store, actor, data));
    } catch (ExecutionException e) {
      return unreadable("The store cannot be read: " + e.getMessage());
    } catch (TimeoutException e) {
      return unreadable("The store does not answer");
    }
  }

  private static Found unreadable(String why) {
    var stored =
        new Stored(
            Optional.empty(),
            0,
            List.of(),
            0,
            Optional.empty(),
            Optional.of(why),
            Optional.empty());
    return new Found(Optional.of(stored), List.of(), Optional.empty());
  }

  private Found found(Store store, ActorId actor, Optional<Loaded> data) {
    Optional<Inspection> workflow =
        data.flatMap(Loaded::state)
            .flatMap(StoredWorkflow.Status::of)
            .flatMap(_ -> store.admin())
            .flatMap(admin -> WorkflowReader.read(admin, actor));
    Optional<Reply.Workflow> shown =
        workflow.map(it -> new WorkflowReader(system).shown(admin(), actor, it));
    return new Found(
        data.map(it -> stored(store, actor, it, shown)),
        actions(Optional.of(actor), ACTIONS).stream()
            .filter(action -> workflow.map(it -> it.isObjectOf(action)).orElse(true))
            .toList(),
        store.admin().map(_ -> parked().at(actor)));
  }

  private Stored stored(
      Store store, ActorId actor, Loaded data, Optional<Reply.Workflow> workflow) {
    return new Stored(
        data.state().map(state -> SafeToString.cut(state, LONGEST_STATE)),
        data.revision(),
        data.timers().stream().map(this::reminder).toList(),
        data.outbox().size(),
        workflow,
        Optional.empty(),
        store
            .admin()
            .map(admin ->
                StoredMaps.names(admin, actor).stream()
                    .map(map -> firstRows(admin, actor, map))
                    .toList()));
  }

  private static Reply.FirstRows firstRows(StoreAdmin admin, ActorId actor, String map) {
    List<RowStore.Row> rows =
        StoredMaps.page(admin, new RowStore.Key(actor, map, ""), MAP_ROWS + 1);
    return new Reply.FirstRows(
        map,
        rows.stream()
            .limit(MAP_ROWS)
            .map(it -> new RowStore.Row(map, it.key(), SafeToString.cut(it.json(), SHORT)))
            .toList(),
        rows.size() > MAP_ROWS);
  }

  private Alarm reminder(StoredTimer timer) {
    StoredSchedule parts = StoredSchedule.of(timer);
    return new Alarm(
        timer.key(),
        SafeToString.cut(parts.message(), SHORT),
        until(timer.due()),
        timer.period().map(Duration::toMillis),
        Optional.of(timer.due()),
        parts.schedule());
  }
}
