package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoredTimer;
import dev.talma.observation.ActorInspection;
import dev.talma.observation.ActorInspection.Handled;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.SystemEvent;
import dev.talma.observer.Look.Busy;
import dev.talma.observer.Reply.Alarm;
import dev.talma.observer.Reply.Ask;
import dev.talma.observer.Reply.Row;
import dev.talma.observer.Reply.Stored;
import dev.talma.observer.Reply.Work;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers the questions of pages about the node on which it runs. The first question starts the
/// agent. If nobody asks for half a minute, the agent ends. So a node does no work while nobody
/// looks.
final class Agent implements Handler<Question> {
  /// The type of the agents. Each node of a cluster knows this type, see [ObserverProtocol].
  static final ActorType<Question> TYPE =
      ActorType.of("talma-observer", Question.class, name -> create(Optional.of(nodeOf(name))));

  /// The name of the agent of the node to which a page belongs.
  static final String OWN = TYPE.name() + "-page";

  private static final String HIDDEN = "/" + TYPE.name();
  private static final Duration QUIET = Duration.ofSeconds(30);

  /// The agent looks at all actors at most once in this time, however many pages are open.
  private static final long PAUSE = Duration.ofMillis(900).toNanos();

  private static final int MOST = 20;

  private final Failures failures = new Failures();
  private final Troubles troubles = new Troubles();

  /// The node that the page asks; empty if it is the node of the page.
  private final Optional<String> node;

  private @Nullable Look last;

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
    ActorSystem system = ctx.system(); // these subscriptions end together with this actor
    var _ = system.onEvent(SystemEvent.Crashed.class, failures::crashed);
    var _ = system.onEvent(SystemEvent.DeadLettered.class, failures::deadLettered);
    var _ = system.onEvent(SystemEvent.Deadlocked.class, failures::deadlocked);
    var _ = system.recordHistory();
    wait(ctx);
  }

  private static void wait(Context<Question> ctx) {
    ctx.timers().start("quiet", new Question.Quiet(), QUIET);
  }

  @Override
  public void handle(Question question, Context<Question> ctx) {
    switch (question) {
      case Question.Quiet() -> ctx.stop();
      case Question.Pulse ask -> reply(ask, ctx, () -> pulse(look(ctx), ctx.system()));
      case Question.Children ask -> reply(ask, ctx, () -> children(look(ctx), ask));
      case Question.Search ask -> reply(ask, ctx, () -> search(look(ctx), ask));
      case Question.Details ask ->
          reply(ask, ctx, () -> details(look(ctx), ctx.system(), ask.path()));
      case Question.Stop ask -> reply(ask, ctx, () -> stop(ctx.system(), ask));
    }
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
    } catch (RuntimeException e) {
      return new Reply.Failed(Texts.of(e));
    }
  }

  private Look look(Context<Question> ctx) {
    ActorSystem system = ctx.system();
    long now = system.settings().timeSource().nanoTime();
    Look known = last;
    if (known == null || now - known.nanos() >= PAUSE) {
      known = Look.at(system.snapshot(), now, known, Agent::isHidden);
      last = known;
    }
    return known;
  }

  private static boolean isHidden(ActorRef<?> actor) {
    return actor.path().startsWith(HIDDEN);
  }

  // --- the load

  private Reply pulse(Look look, ActorSystem system) {
    Counters counters = system.counters();
    Map<String, Long> letters = new HashMap<>();
    for (DeadLetter.Reason reason : DeadLetter.Reason.values()) {
      letters.put(reason.name(), counters.deadLetters(reason));
    }
    Runtime runtime = Runtime.getRuntime();
    return new Reply.Pulse(
        system.name(),
        System.currentTimeMillis(),
        look.actors(),
        look.running(),
        look.waiting(),
        counters.handled(),
        counters.crashes(),
        counters.restarts(),
        letters,
        counters.rejected(),
        runtime.totalMemory() - runtime.freeMemory(),
        runtime.maxMemory(),
        ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis(),
        runtime.availableProcessors(),
        troubles.after(look, failures, system.name()),
        most(look, Comparator.comparing((Busy each) -> each.age(look)), each -> isLong(each, look)),
        most(look, Comparator.comparingInt(Busy::waiting), each -> each.waiting() > 0),
        failures.crashes(),
        failures.letters());
  }

  private static boolean isLong(Busy actor, Look look) {
    return actor.age(look).toSeconds() > 0;
  }

  private static List<Work> most(Look look, Comparator<Busy> order, Predicate<Busy> isShown) {
    return look.busy().values().stream()
        .filter(isShown)
        .sorted(order.reversed())
        .limit(MOST)
        .map(each -> work(each, look))
        .toList();
  }

  private static Work work(Busy actor, Look look) {
    boolean isLong = isLong(actor, look);
    return new Work(
        actor.actor().path(),
        actor.handled().map(Texts::classOf),
        actor.age(look).toMillis(),
        isLong ? Texts.place(actor.actor()) : "",
        actor.awaits().map(ask -> Texts.name(ask.target())),
        actor.waiting(),
        actor.growth());
  }

  // --- lists of actors

  private static Reply children(Look look, Question.Children ask) {
    Optional<ActorSnapshot> parent = look.find(ask.path());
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

  private static Reply search(Look look, Question.Search ask) {
    String text = ask.text().toLowerCase(Locale.ROOT);
    List<Row> rows = new ArrayList<>();
    int total = 0;
    var left = new ArrayDeque<ActorSnapshot>();
    for (ActorSnapshot each = look.top(); each != null; each = left.poll()) {
      shown(each).forEach(left::add);
      if (each != look.top() && each.path().toLowerCase(Locale.ROOT).contains(text)) {
        total++;
        if (rows.size() < ask.count()) {
          rows.add(row(each));
        }
      }
    }
    return new Reply.Rows(rows, total);
  }

  // --- one actor

  private static Reply details(Look look, ActorSystem system, String path) {
    ActorRef<?> actor = system.find(path).orElse(null);
    ActorInspection inspection = actor == null ? null : ActorInspection.of(actor).orElse(null);
    Optional<Stored> stored = stored(system, path);
    if (inspection == null) {
      Optional<String> failure = stored.flatMap(Stored::failure);
      return stored.isEmpty() || failure.isPresent()
          ? new Reply.Failed(
              "There is no actor " + path + failure.map(why -> ". " + why).orElse(""))
          : new Reply.Details(
              Optional.empty(),
              Optional.empty(),
              "",
              Optional.empty(),
              List.of(),
              Map.of(),
              List.of(),
              List.of(),
              List.of(),
              stored);
    }
    Optional<Handled> handled = inspection.handling();
    return new Reply.Details(
        look.find(path).map(Agent::row),
        Optional.ofNullable(look.busy().get(actor)).map(each -> work(each, look)),
        handled.map(each -> Texts.of(each.message())).orElse(""),
        handled.flatMap(Handled::sender).map(Texts::name),
        inspection.stack().stream().map(StackTraceElement::toString).toList(),
        inspection.waiting(Look.COUNTED),
        Stream.concat(inspection.awaits().stream(), inspection.asks().stream())
            .map(Agent::ask)
            .toList(),
        inspection.deferred().stream().map(Agent::ask).toList(),
        inspection.timers().stream().map(Agent::alarm).toList(),
        stored);
  }

  private static Ask ask(ActorInspection.Ask ask) {
    return new Ask(
        Texts.name(ask.target()),
        ask.request().getClass().getName(),
        ask.age().toMillis(),
        ask.timeout().toMillis());
  }

  private static Alarm alarm(ActorInspection.PendingTimer timer) {
    return new Alarm(
        timer.key().map(Texts::of).orElse(""),
        Texts.of(timer.message()),
        timer.left().toMillis(),
        timer.period().map(Duration::toMillis));
  }

  private static Optional<Stored> stored(ActorSystem system, String path) {
    Store store = system.settings().store().orElse(null);
    ActorId actor = named(path).orElse(null);
    if (store == null || actor == null) {
      return Optional.empty();
    }
    try {
      return ForeignCode.call(store, () -> store.read(actor)).map(Agent::stored);
    } catch (ExecutionException e) {
      return Optional.of(unreadable("The store cannot be read: " + e.getMessage()));
    } catch (TimeoutException e) {
      return Optional.of(unreadable("The store does not answer"));
    }
  }

  private static Stored unreadable(String why) {
    return new Stored(Optional.empty(), 0, List.of(), 0, Optional.of(why));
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

  private static Stored stored(Loaded data) {
    return new Stored(
        data.state(),
        data.revision(),
        data.timers().stream().map(Agent::reminder).toList(),
        data.outbox().size(),
        Optional.empty());
  }

  private static Alarm reminder(StoredTimer timer) {
    return new Alarm(
        timer.key(),
        timer.message(),
        Math.max(0, Duration.between(Instant.now(), timer.due()).toMillis()),
        timer.period().map(Duration::toMillis));
  }

  private static Reply stop(ActorSystem system, Question.Stop ask) {
    Optional<ActorRef<?>> actor = system.find(ask.path());
    if (actor.isEmpty()) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    if (ask.kill()) {
      actor.get().kill();
    } else {
      actor.get().stop();
    }
    return new Reply.Done();
  }
}
