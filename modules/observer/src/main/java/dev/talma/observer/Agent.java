package dev.talma.observer;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.admin.Release;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.observation.ActorInspection;
import dev.talma.observation.ActorInspection.Handled;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.LoadRecording;
import dev.talma.observation.RecentCrash;
import dev.talma.observation.SystemEvent;
import dev.talma.observer.ActorsSnapshot.Busy;
import dev.talma.observer.Reply.Alarm;
import dev.talma.observer.Reply.Ask;
import dev.talma.observer.Reply.Row;
import dev.talma.observer.Reply.Work;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the questions of pages about the node on which it runs. The first question starts the
/// agent. If nobody asks for half a minute, the agent ends. So a node does no work while nobody
/// looks.
final class Agent implements Handler<Question> {
  /// The type of the agents. Each node of a cluster knows this type, see [ObserverProtocol].
  static final ActorType<Question> TYPE =
      ActorType.of("talma-observer", Question.class, name -> create(Optional.of(nodeOf(name))))
          .withConstantInitialState();

  /// The name of the agent of the node to which a page belongs.
  static final String OWN = TYPE.name() + "-page";

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.observer");
  private static final String HIDDEN = "/" + TYPE.name();

  /// Each open stream has such an actor. The page shows their number under the watched type.
  private static final String STREAM_READERS = "/talma-stream-";

  private static final Duration QUIET = Duration.ofSeconds(30);

  /// The agent takes at most one snapshot of all actors in this time, however many pages are open.
  private static final long PAUSE = Duration.ofMillis(900).toNanos();

  private static final int MOST = 20;

  private final RecentFailures failures = new RecentFailures();
  private final SystemDiagnostics diagnostics = new SystemDiagnostics();

  /// The node that the page asks; empty if it is the node of the page.
  private final Optional<String> node;

  /// Limits the threads that wait for a store that does not answer.
  private final Semaphore storeCalls = new Semaphore(4);

  private @Nullable ActorsSnapshot last;
  private @Nullable Rates rates;

  private Agent(Optional<String> node) {
    this.node = node;
  }

  /// {@return the agent of the node to which a page belongs}
  static Actor<Question> create() {
    return create(Optional.empty());
  }

  private static Actor<Question> create(Optional<String> node) {
    return Actor.handler(() -> new Agent(node));
  }

  /// {@return a name for the agent of another node}
  ///
  /// @param node the name of the node
  /// @param number a number that makes the name different from other names
  static String nameOn(String node, int number) {
    return node + "-" + number;
  }

  private static String nodeOf(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('-')));
  }

  @Override
  public void init(Context<Question> ctx) {
    BehaviourContext.of(ctx).managesMoves();
    ActorSystem system = ctx.system(); // these subscriptions end together with this actor
    var _ = system.onEvent(SystemEvent.Crashed.class, failures::crashed);
    var _ = system.onEvent(SystemEvent.DeadLettered.class, failures::deadLettered);
    var _ = system.onEvent(SystemEvent.Deadlocked.class, failures::deadlocked);
    var _ = system.recordHistory();
    RecentCrash.of(system).reversed().forEach(crash -> failures.crashedBefore(crash, system));
    rates = new Rates(LoadRecording.start(system), system.settings().timeSource().nanoTime());
    wait(ctx);
  }

  @Override
  public void terminate(ExitReason reason, Context<Question> ctx) {
    if (rates != null) {
      rates.close();
    }
  }

  private static void wait(Context<Question> ctx) {
    ctx.timers().start("quiet", new Question.Quiet(), QUIET);
  }

  @Override
  public void handle(Question question, Context<Question> ctx) {
    switch (question) {
      case Question.Quiet() -> ctx.stop();
      case Question.Pulse ask ->
          reply(ask, ctx, () -> pulse(recentSnapshot(ctx), ctx.system(), ask.listed()));
      case Question.Children ask -> reply(ask, ctx, () -> children(recentSnapshot(ctx), ask));
      case Question.Search ask -> reply(ask, ctx, () -> search(recentSnapshot(ctx), ask));
      case Question.Details ask ->
          reply(ask, ctx, () -> details(recentSnapshot(ctx), ctx.system(), ask.path()));
      case Question.Stop ask -> reply(ask, ctx, () -> stop(ctx.system(), ask));
      case Question.Inventory ask -> askStore(ask, ctx, store -> store.inventory(ask));
      case Question.StoredActors ask -> askStore(ask, ctx, store -> store.entries(ask));
      case Question.Intervene ask -> askStore(ask, ctx, store -> store.intervene(ask));
      case Question.Workflows ask -> askStore(ask, ctx, store -> store.workflows(ask));
      case Question.Value ask ->
          askStore(ask, ctx, store -> WorkflowReader.value(store.admin(), ask));
      case Question.CountMatches ask -> askStore(ask, ctx, store -> store.count(ask));
      case Question.WorkflowsByKey ask ->
          askStore(ask, ctx, store -> store.workflows(ask.question()));
      case Question.CountMatchesByKey ask ->
          askStore(ask, ctx, store -> store.count(ask.question()));
      case Question.WorkflowsByPosition ask ->
          askStore(ask, ctx, store -> store.workflows(ask.question()));
      case Question.CountMatchesByPosition ask ->
          askStore(ask, ctx, store -> store.count(ask.question()));
      case Question.CountByAction ask -> askStore(ask, ctx, store -> store.count(ask));
      case Question.Summarize ask -> askStore(ask, ctx, StoreReader::summary);
      case Question.SearchWorkflows ask -> askStore(ask, ctx, store -> store.search(ask.text()));
      case Question.ParkedIds ask -> askStore(ask, ctx, store -> store.parkedIds(ask));
      case Question.Mend ask ->
          askStore(ask, ctx, store -> store.changeExecutor(ask.by()).make(ask.change()));
    }
  }

  /// Answers on another thread, because the page must show the other problems while the store is
  /// slow.
  private void askStore(
      Request<Question, Reply> ask, Context<Question> ctx, Function<StoreReader, Reply> answer) {
    if (isOnOtherNode(ctx) || !storeCalls.tryAcquire()) {
      reply(ask, ctx, () -> new Reply.Failed("The store does not answer"));
      return;
    }
    ReplyTo<Reply> asker = ctx.deferReply(ask);
    StoreReader store = new StoreReader(ctx.system());
    Runnable call =
        () -> {
          try {
            asker.reply(answer(() -> answer.apply(store)));
          } finally {
            storeCalls.release();
          }
        };
    Thread _ = Thread.ofVirtual().name("talma-observer-store").start(call);
    wait(ctx);
  }

  private void reply(Request<Question, Reply> ask, Context<Question> ctx, Supplier<Reply> answer) {
    ctx.reply(ask, isOnOtherNode(ctx) ? new Reply.Failed("This node was lost") : answer(answer));
    wait(ctx);
  }

  /// When a node is lost, its names move to other nodes, and the name of its agent moves with them.
  /// Then the answers would be about another node than the page says.
  private boolean isOnOtherNode(Context<Question> ctx) {
    return node.isPresent() && !node.get().equals(ctx.system().name());
  }

  /// A question that cannot be answered, such as one with a malformed path, must not crash the
  /// agent: it would forget everything that it has seen.
  private static Reply answer(Supplier<Reply> answer) {
    try {
      return answer.get();
    } catch (StoreException | IllegalArgumentException e) {
      return new Reply.Failed(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      return new Reply.Failed(PageStrings.of(e));
    }
  }

  private ActorsSnapshot recentSnapshot(Context<Question> ctx) {
    ActorSystem system = ctx.system();
    long now = system.settings().timeSource().nanoTime();
    ActorsSnapshot known = last;
    if (known == null || now - known.nanos() >= PAUSE) {
      known = ActorsSnapshot.at(system.snapshot(), now, known, Agent::isHidden);
      last = known;
    }
    return known;
  }

  private static boolean isHidden(ActorRef<?> actor) {
    String path = actor.path();
    return path.startsWith(HIDDEN) || path.startsWith(STREAM_READERS);
  }

  // --- the load

  private Reply pulse(ActorsSnapshot snapshot, ActorSystem system, List<String> listed) {
    StepDiagnostics steps = StepDiagnostics.of(system);
    Counters counters = system.counters();
    Map<String, Long> letters = new HashMap<>();
    for (DeadLetter.Reason reason : DeadLetter.Reason.values()) {
      letters.put(reason.name(), counters.deadLetters(reason));
    }
    Runtime runtime = Runtime.getRuntime();
    ProcessHandle.Info process = ProcessHandle.current().info();
    return new Reply.Pulse(
        system.name(),
        Optional.of(Release.CURRENT.toString()),
        System.currentTimeMillis(),
        snapshot.actors(),
        snapshot.running(),
        snapshot.waiting(),
        counters.handled(),
        counters.crashes(),
        counters.restarts(),
        letters,
        counters.rejected(),
        runtime.totalMemory() - runtime.freeMemory(),
        runtime.maxMemory(),
        process.totalCpuDuration().orElse(Duration.ZERO).toMillis(),
        runtime.availableProcessors(),
        diagnostics.after(snapshot, failures, system, steps),
        most(
            snapshot,
            Comparator.comparing((Busy each) -> each.age(snapshot)),
            each -> isLong(each, snapshot)),
        most(snapshot, Comparator.comparingInt(Busy::waiting), each -> each.waiting() > 0),
        failures.crashes(),
        failures.letters(),
        Objects.requireNonNull(rates).at(snapshot.nanos()),
        system.settings().store().flatMap(Store::admin).isPresent(),
        system.settings().types().stream()
            .filter(ActorType::isDurable)
            .map(ActorType::name)
            .toList(),
        steps.stepsOf(listed),
        TypeBound.in(system),
        process.startInstant());
  }

  private static boolean isLong(Busy actor, ActorsSnapshot snapshot) {
    return actor.age(snapshot).toSeconds() > 0;
  }

  private static List<Work> most(
      ActorsSnapshot snapshot, Comparator<Busy> order, Predicate<Busy> isShown) {
    return snapshot.busy().values().stream()
        .filter(isShown)
        .sorted(order.reversed())
        .limit(MOST)
        .map(each -> work(each, snapshot))
        .toList();
  }

  private static Work work(Busy actor, ActorsSnapshot snapshot) {
    boolean isLong = isLong(actor, snapshot);
    return new Work(
        actor.actor().path(),
        actor.handled().map(PageStrings::classOf),
        actor.age(snapshot).toMillis(),
        isLong ? PageStrings.place(actor.actor()) : "",
        actor.awaits().map(ask -> PageStrings.name(ask.target())),
        actor.waiting(),
        actor.growth());
  }

  // --- lists of actors

  private static Reply children(ActorsSnapshot snapshot, Question.Children ask) {
    Optional<ActorSnapshot> parent = snapshot.find(ask.path());
    if (parent.isEmpty()) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    List<ActorSnapshot> all = shown(parent.get()).toList();
    return new Reply.Rows(
        all.stream().skip(ask.from()).limit(ask.count()).map(Agent::row).toList(), all.size());
  }

  private static Stream<ActorSnapshot> shown(ActorSnapshot parent) {
    return parent.children().stream().filter(each -> !each.ref().map(Agent::isHidden).orElse(true));
  }

  private static Row row(ActorSnapshot actor) {
    int below = -1;
    var left = new ArrayDeque<ActorSnapshot>();
    for (ActorSnapshot each = actor; each != null; each = left.poll()) {
      left.addAll(each.children());
      below++;
    }
    return new Row(
        actor.path(),
        actor.ref().flatMap(ActorInspection::of).map(ActorInspection::type).orElse(""),
        actor.style().name(),
        actor.state().name(),
        actor.waiting(),
        actor.restarts(),
        actor.children().size(),
        below);
  }

  private static Reply search(ActorsSnapshot snapshot, Question.Search ask) {
    String text = ask.text().toLowerCase(Locale.ROOT);
    List<Row> rows = new ArrayList<>();
    int total = 0;
    var left = new ArrayDeque<ActorSnapshot>();
    for (ActorSnapshot each = snapshot.top(); each != null; each = left.poll()) {
      shown(each).forEach(left::add);
      String path = each.path().toLowerCase(Locale.ROOT);
      if (each != snapshot.top()
          && (path.contains(text) || path.replace("%2f", "/").contains(text))) {
        total++;
        if (rows.size() < ask.count()) {
          rows.add(row(each));
        }
      }
    }
    return new Reply.Rows(rows, total);
  }

  // --- one actor

  /// An actor that does not run has details, too: a link may lead to it after its crash, and the
  /// store may have its data.
  private static Reply details(ActorsSnapshot snapshot, ActorSystem system, String path) {
    ActorInspection inspection = system.find(path).flatMap(ActorInspection::of).orElse(null);
    StoreReader.Found found = new StoreReader(system).stored(path);
    if (inspection == null) {
      return new Reply.Details(
          Optional.empty(),
          Optional.empty(),
          "",
          Optional.empty(),
          List.of(),
          Map.of(),
          List.of(),
          List.of(),
          List.of(),
          found.stored(),
          found.actions());
    }
    Optional<ActorSnapshot> seen =
        snapshot
            .find(path)
            .or(() -> ActorsSnapshot.find(system.snapshot(), path)); // it may have just started
    Optional<Handled> handled = inspection.handling();
    return new Reply.Details(
        seen.map(Agent::row),
        Optional.ofNullable(snapshot.busy().get(path)).map(each -> work(each, snapshot)),
        handled.map(each -> PageStrings.of(each.message())).orElse(""),
        handled.flatMap(Handled::sender).map(PageStrings::name),
        inspection.stack().stream().map(StackTraceElement::toString).toList(),
        inspection.waiting(ActorsSnapshot.COUNTED),
        Stream.concat(inspection.awaits().stream(), inspection.asks().stream())
            .map(Agent::ask)
            .toList(),
        inspection.deferred().stream().map(Agent::ask).toList(),
        inspection.timers().stream().map(Agent::alarm).toList(),
        found.stored(),
        found.actions());
  }

  private static Ask ask(ActorInspection.Ask ask) {
    return new Ask(
        PageStrings.name(ask.target()),
        ask.request().getClass().getName(),
        ask.age().toMillis(),
        ask.timeout().toMillis());
  }

  private static Alarm alarm(ActorInspection.PendingTimer timer) {
    return new Alarm(
        timer.key().map(PageStrings::of).orElse(""),
        PageStrings.of(timer.message()),
        timer.left().toMillis(),
        timer.period().map(Duration::toMillis));
  }

  private static Reply stop(ActorSystem system, Question.Stop ask) {
    Optional<ActorRef<?>> actor = system.find(ask.path());
    if (actor.isEmpty()) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    LOG.info(
        "An operator ({}) has asked to {} {}",
        PlainText.of(ask.by().orElse("the observer")),
        ask.kill() ? "kill" : "stop",
        actor.get());
    if (ask.kill()) {
      actor.get().kill();
    } else {
      actor.get().stop();
    }
    return new Reply.Done();
  }
}
