package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Loaded;
import dev.talma.durable.RowStore;
import dev.talma.durable.Storage;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredTimer;
import dev.talma.observer.Reply.Alarm;
import dev.talma.observer.Reply.Stored;
import dev.talma.observer.stored.StoredLimit;
import dev.talma.observer.stored.StoredMaps;
import dev.talma.observer.stored.Timeline;
import dev.talma.observer.stored.WorkflowFilter;
import dev.talma.spi.PlainText;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
  private static final int EVENTS = 500;
  private static final int SHORT = 300;
  private static final int LONG = 4_000;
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
      Optional<String> trace) {}

  /// What a retry of all parked work needs to know of an item.
  record ParkedId(String id, String actorType, String receiverType, boolean isPartlyDone) {}

  /// A reminder with the path of its actor.
  record Due(String path, Alarm reminder) {}

  /// A stored actor in a list.
  ///
  /// @param summary the beginning of its state; for a workflow, what it waits for
  /// @param age the time since its last change; empty if the store does not know it
  record Entry(
      String path, String name, Optional<String> label, String summary, Optional<Long> age) {}

  private StoreAdmin admin() {
    return system
        .settings()
        .store()
        .flatMap(Store::admin)
        .orElseThrow(() -> new IllegalStateException("This node has no store that can be listed"));
  }

  private String path(ActorId actor) {
    return Storage.of(system).references().refer(actor).path();
  }

  private long until(Instant time) {
    return Duration.between(system.settings().timeSource().now(), time).toMillis();
  }

  Reply inventory(Question.Inventory ask) {
    StoreAdmin admin = admin();
    int count = Math.clamp(ask.parked(), 1, MOST_ROWS);
    List<StoredFailure> parked = admin.parkedAfter("", count + 1);
    return new Reply.Inventory(
        groups().toList(),
        parked.stream().limit(count).map(this::parked).toList(),
        parked.size() > count,
        admin.reminders(REMINDERS).stream()
            .map(each -> new Due(path(each.actor()), reminder(each.timer())))
            .toList());
  }

  private Parked parked(StoredFailure work) {
    return new Parked(
        work.id(),
        work.owner().type(),
        path(work.receiver()),
        work.reminder().isPresent() ? Optional.empty() : Optional.of(path(work.owner())),
        work.reminder(),
        Texts.cut(work.message(), LONG),
        PlainText.of(work.summary()),
        work.attempts(),
        work.status() == StoredFailure.Status.PARTLY_DONE,
        Math.max(0, -until(work.time())),
        work.trace());
  }

  Reply entries(Question.StoredActors ask) {
    int count = Math.clamp(ask.count(), 1, MOST_ROWS);
    List<StoreAdmin.Row> rows =
        admin().actors(ask.actorType(), ask.label(), ask.after(), count + 1);
    return new Reply.Entries(
        rows.stream().limit(count).map(this::entry).toList(), rows.size() > count);
  }

  private Entry entry(StoreAdmin.Row row) {
    String summary =
        WorkflowFilter.isPhase(row.label())
            ? WorkflowFilter.detail(admin(), row)
            : row.state().orElse("");
    return new Entry(
        path(row.actor()),
        row.actor().name(),
        row.label(),
        PlainText.of(Texts.cut(summary, SHORT)),
        row.changed().map(time -> Math.max(0, -until(time))));
  }

  private Stream<Group> groups() {
    return admin().groups(COUNTED).stream().map(it -> new Group(it.type(), it.label(), it.count()));
  }

  Reply workflows(Question.Workflows ask) {
    WorkflowFilter.Page page = ask.filter().page(admin(), ask.after(), WORKFLOWS);
    return new Reply.Workflows(
        groups().filter(it -> WorkflowFilter.isPhase(it.label())).toList(),
        page.rows().stream().map(this::entry).toList(),
        page.next(),
        StoredLimit.all(admin()));
  }

  Reply count(Question.CountMatches ask) {
    WorkflowFilter.Page page = ask.filter().page(admin(), ask.after(), MOST_ROWS);
    long count = page.rows().stream().filter(row -> ask.remedy().includes(admin(), row)).count();
    return new Reply.Mended((int) count, List.of(), page.next());
  }

  Reply parkedIds(Question.ParkedIds ask) {
    return new Reply.ParkedIds(
        admin().parkedAfter(ask.after(), MOST_ROWS).stream()
            .map(
                it ->
                    new ParkedId(
                        it.id(),
                        it.owner().type(),
                        it.receiver().type(),
                        it.status() == StoredFailure.Status.PARTLY_DONE))
            .toList());
  }

  Mender mender(Optional<String> by) {
    return new Mender(system, admin(), by.orElse("the observer"));
  }

  Reply intervene(Question.Intervene ask) {
    Mender mender = mender(ask.by());
    return mender.one(new Intervention(ask.action(), ask.actorType(), ask.name(), mender.by()));
  }

  // --- one actor

  /// {@return what the store keeps for the actor of a path; empty if it keeps nothing}
  Optional<Stored> stored(String path) {
    Store store = system.settings().store().orElse(null);
    ActorId actor = named(path).orElse(null);
    if (store == null || actor == null) {
      return Optional.empty();
    }
    try {
      return ForeignCode.call(
          store, () -> store.read(actor).map(data -> stored(store, actor, data)));
    } catch (ExecutionException e) {
      return Optional.of(unreadable("The store cannot be read: " + e.getMessage()));
    } catch (TimeoutException e) {
      return Optional.of(unreadable("The store does not answer"));
    }
  }

  private static Stored unreadable(String why) {
    return new Stored(
        Optional.empty(), 0, List.of(), 0, Optional.empty(), Optional.of(why), Optional.empty());
  }

  /// {@return the type and the name in the path of a named actor} A path contains some characters
  /// of the name as in a URL.
  private static Optional<ActorId> named(String path) {
    int colon = path.indexOf(':');
    if (path.lastIndexOf('/') != 0 || colon < 0) {
      return Optional.empty();
    }
    try {
      String name = URLDecoder.decode(path.substring(colon + 1).replace("+", "%2B"), UTF_8);
      return Optional.of(new ActorId(path.substring(1, colon), name));
    } catch (IllegalArgumentException e) { // somebody has changed the path
      return Optional.empty();
    }
  }

  private Stored stored(Store store, ActorId actor, Loaded data) {
    Optional<Reply.Workflow> workflow =
        data.state()
            .flatMap(StoredWorkflow.Status::of)
            .flatMap(_ -> store.admin())
            .flatMap(admin -> StoredWorkflow.read(admin, actor, EVENTS))
            .map(
                read ->
                    new Reply.Workflow(
                        actor.type(),
                        actor.name(),
                        shortened(read),
                        Optional.of(Timeline.read(admin(), actor, EVENTS, SHORT)),
                        Optional.of(system.settings().timeSource().now())));
    return new Stored(
        data.state().map(state -> Texts.cut(state, LONGEST_STATE)),
        data.revision(),
        data.timers().stream().map(this::reminder).toList(),
        data.outbox().size(),
        workflow,
        Optional.empty(),
        store
            .admin()
            .map(
                admin ->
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
            .map(it -> new RowStore.Row(map, it.key(), Texts.cut(it.json(), SHORT)))
            .toList(),
        rows.size() > MAP_ROWS);
  }

  private static StoredWorkflow shortened(StoredWorkflow whole) {
    return new StoredWorkflow(
        whole.status(),
        whole.timeline().stream()
            .map(
                it ->
                    new StoredWorkflow.Event(
                        it.number(),
                        it.kind(),
                        it.name(),
                        it.outcome(),
                        Texts.cut(it.value(), SHORT)))
            .toList(),
        whole.hasMore(),
        whole.result().map(result -> Texts.cut(result, LONG)));
  }

  private Alarm reminder(StoredTimer timer) {
    return new Alarm(
        timer.key(),
        Texts.cut(timer.message(), SHORT),
        until(timer.due()),
        timer.period().map(Duration::toMillis));
  }
}
