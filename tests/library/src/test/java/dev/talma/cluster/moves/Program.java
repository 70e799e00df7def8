package dev.talma.cluster.moves;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/// A generated actor program: a style, and the features that its callers may use.
///
/// @param hasHook whether its start code calls `onRestore`
record Program(
    String name, Style style, boolean isDurable, boolean hasHook, Set<Feature> features) {
  enum Style {
    STATEFUL,
    HANDLER,
    LOOP,
    TAKING_LOOP,
    SERVER,
    MACHINE
  }

  enum Feature {
    ADD,
    KEYED_TIMER,
    PERIODIC_TIMER,
    CANCEL,
    ASK,
    MONITOR,
    CHILD,
    TIMER_WITHOUT_KEY,
    TIMER_WITH_IDENTITY_KEY,
    TREE_MAP_IN_MAP,
    SET_IN_COLLECTION
  }

  sealed interface Message {}

  /// @param other an actor for [Feature#ASK] and [Feature#MONITOR]
  record Use(Feature feature, int number, ActorRef<Echo> other)
      implements Message, Request<Message, String> {}

  record Show() implements Message, Request<Message, String> {}

  record Happened(String what) implements Message {}

  record Down(ActorRef<Echo> other) implements Message {}

  record Echo(int number) implements Request<Echo, Integer> {}

  record Key(int number) {}

  record State(
      List<String> events,
      List<ActorRef<Echo>> watched,
      List<Integer> children,
      Map<Integer, Integer> map,
      Collection<Integer> all) {}

  private static final Object IDENTITY_KEY = new Object();

  static final ActorType<Echo> ECHO =
      ActorType.of("echo", Echo.class, Program::echo).withConstantInitialState().withRole("caller");

  private static Actor<Echo> echo() {
    return Actor.handler(() -> (echo, ctx) -> ctx.reply(echo, echo.number()));
  }

  static Program random(String name, Random random) {
    Style style = Style.values()[random.nextInt(Style.values().length)];
    Set<Feature> features = EnumSet.of(Feature.ADD);
    for (Feature each : Feature.values()) {
      if (random.nextInt(each.compareTo(Feature.CHILD) > 0 ? 10 : 2) == 0) {
        features.add(each);
      }
    }
    // A cluster sends no generic state, so a machine moves only through the store.
    boolean isDurable = style == Style.MACHINE || random.nextBoolean();
    if (isDurable) { // a durable actor cannot store these collections at all
      features.removeAll(Set.of(Feature.TREE_MAP_IN_MAP, Feature.SET_IN_COLLECTION));
    }
    boolean hasHook = random.nextInt(4) > 0;
    if (hasHook) { // Talma trusts the hook, which does not set these timers again
      features.removeAll(Set.of(Feature.TIMER_WITHOUT_KEY, Feature.TIMER_WITH_IDENTITY_KEY));
    }
    return new Program(name, style, isDurable, hasHook, features);
  }

  /// Whether the manual says that a move loses a feature of this program.
  boolean losesByTheManual(Feature feature) {
    return feature.compareTo(Feature.CHILD) > 0
        || (!hasHook && (feature == Feature.MONITOR || feature == Feature.CHILD));
  }

  ActorType<Message> type() {
    ActorType<Message> type = ActorType.of(name, Message.class, this::actor);
    type =
        style == Style.MACHINE
            ? type.withGenericState(StateAndData.class, String.class, State.class)
            : type.withState(State.class);
    return isDurable ? type.durable() : type;
  }

  private State start(Context<Message> ctx) {
    if (hasHook) {
      ctx.onRestore(
          Object.class,
          saved -> {
            State state = (State) (saved instanceof StateAndData<?, ?> both ? both.data() : saved);
            state.watched.forEach(other -> ctx.monitor(other, _ -> new Down(other)));
            state.children.forEach(_ -> ctx.spawn(echo()));
            return saved;
          });
    }
    return new State(
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new LinkedHashMap<>(),
        new ArrayList<>());
  }

  private static State step(State state, Message message, Context<Message> ctx) {
    switch (message) {
      case Happened(String what) -> state.events.add(what);
      case Down(ActorRef<Echo> other) -> {
        state.watched.remove(other);
        state.events.add("down " + other.name());
      }
      case Show show ->
          ctx.reply(
              show,
              "%s %s %s %d children"
                  .formatted(
                      state.events.stream().sorted().toList(),
                      state.map,
                      state.all.size(),
                      ctx.children().size()));
      case Use use -> {
        ctx.reply(use, "");
        return use(state, use, ctx);
      }
    }
    return state;
  }

  private static State use(State state, Use use, Context<Message> ctx) {
    var happened = new Happened(use.feature + " " + use.number);
    Duration delay = Duration.ofMinutes(5L * use.number + 7);
    switch (use.feature) {
      case ADD -> state.events.add(happened.what);
      case KEYED_TIMER -> ctx.timers().start(new Key(use.number % 3), happened, delay);
      case PERIODIC_TIMER ->
          ctx.timers().startAtFixedRate(use.number % 2, happened, delay.plusMinutes(10));
      case CANCEL -> List.of(new Key(use.number % 3), use.number % 2).forEach(ctx.timers()::cancel);
      case ASK -> ctx.ask(use.other, new Echo(use.number), _ -> happened);
      case MONITOR -> {
        state.watched.add(use.other);
        ctx.monitor(use.other, _ -> new Down(use.other));
      }
      case CHILD -> {
        state.children.add(use.number);
        ctx.spawn(echo());
      }
      case TIMER_WITHOUT_KEY -> ctx.schedule(happened, delay);
      case TIMER_WITH_IDENTITY_KEY -> ctx.timers().start(IDENTITY_KEY, happened, delay);
      case TREE_MAP_IN_MAP -> {
        Map<Integer, Integer> map = state.map.isEmpty() ? new TreeMap<>() : state.map;
        map.put(use.number, 1);
        return new State(state.events, state.watched, state.children, map, state.all);
      }
      case SET_IN_COLLECTION -> {
        Collection<Integer> all = state.all.isEmpty() ? new HashSet<>() : state.all;
        all.add(use.number % 2);
        return new State(state.events, state.watched, state.children, state.map, all);
      }
    }
    return state;
  }

  private Actor<Message> actor() {
    return switch (style) {
      case STATEFUL -> Actor.stateful(Message.class, this::start, Program::step);
      case HANDLER -> Actor.handler(Fields::new);
      case LOOP ->
          (mailbox, ctx) -> {
            State first = start(ctx);
            State state = ctx.saved(State.class).orElse(first);
            for (Message message : mailbox) {
              state = step(state, message, ctx);
              ctx.save(state);
            }
          };
      case TAKING_LOOP ->
          (mailbox, ctx) -> {
            State first = start(ctx);
            State state = ctx.saved(State.class).orElse(first);
            while (true) {
              state = step(state, mailbox.take(), ctx);
              ctx.save(state);
            }
          };
      case SERVER -> GenServer.actor(Server::new);
      case MACHINE -> GenServer.actor(Machine::new);
    };
  }

  private final class Fields implements Handler<Message> {
    private State state;

    @Override
    public void init(Context<Message> ctx) {
      State first = start(ctx);
      state = ctx.saved(State.class).orElse(first);
    }

    @Override
    public void handle(Message message, Context<Message> ctx) {
      state = step(state, message, ctx);
      ctx.save(state);
    }
  }

  private final class Server extends GenServer<Message, State> {
    @Override
    protected InitResult<State> init() {
      return ok(Program.this.start(ctx()));
    }

    @Override
    protected CallResult<State> handleCall(Request<Message, ?> request, State state) {
      return noReply(step(state, (Message) request, ctx()));
    }

    @Override
    protected CastResult<State> handleInfo(Message message, State state) {
      return noReply(step(state, message, ctx()));
    }
  }

  private final class Machine extends GenStateMachine<Message, String, State> {
    @Override
    protected MachineInit<String, State> init() {
      return ok("open", Program.this.start(ctx()));
    }

    @Override
    protected Transition<String, State> handleEvent(
        Event<Message> event, String phase, State state) {
      return switch (event) {
        case Event.Call<Message>(var request) -> keepState(step(state, (Message) request, ctx()));
        case Event.Info<Message>(Message message) -> keepState(step(state, message, ctx()));
        default -> keepStateAndData();
      };
    }
  }
}
