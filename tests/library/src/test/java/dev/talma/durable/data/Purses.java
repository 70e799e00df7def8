package dev.talma.durable.data;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Durable purses that begin with 100 coins, in each style. A test gives a purse its code.
final class Purses {
  enum Style {
    FUNCTION,
    LOOP,
    SERVER
  }

  /// Adds coins, unless the purse has a [Script]. The reply is the new balance.
  record Add(int coins) implements Request<Add, Integer> {}

  /// Handles each [Add] with coins. A script replies itself.
  interface Script {
    /// {@return the new balance}
    int run(int balance, Add add, Context<Add> ctx) throws Exception;
  }

  final ActorType<Add> type;

  /// By the name of the purse.
  final Map<String, Script> scripts = new ConcurrentHashMap<>();

  /// Whether a script may set up what a move would end.
  volatile boolean hasRestoreHook;

  Purses(Style style) {
    type =
        ActorType.of("purse", Add.class, () -> actor(style).supervised(Restart.always()))
            .withState(Integer.class)
            .durable();
  }

  ActorRef<Add> of(Context<?> ctx, String name) {
    return ctx.system().actor(type, name);
  }

  int balance(ActorSystem system, String name) {
    return system.actor(type, name).ask(new Add(0));
  }

  private Actor<Add> actor(Style style) {
    return switch (style) {
      case FUNCTION ->
          hasRestoreHook
              ? Actor.stateful(Add.class, this::start, this::next)
              : Actor.stateful(() -> 100, this::next);
      case SERVER -> GenServer.actor(Server::new);
      case LOOP ->
          (mailbox, ctx) -> {
            int first = start(ctx);
            int balance = ctx.saved(Integer.class).orElse(first);
            for (Add add : mailbox) {
              int next = next(balance, add, ctx);
              if (next != balance) {
                ctx.save(next);
              }
              balance = next;
            }
          };
    };
  }

  private Integer start(Context<Add> ctx) {
    if (hasRestoreHook) {
      ctx.onRestore(Integer.class, (Integer balance) -> balance);
    }
    return 100;
  }

  /// Returns the same object if the balance stays, because a new one counts as a change.
  private Integer next(Integer balance, Add add, Context<Add> ctx) throws Exception {
    Script script = add.coins() == 0 ? null : scripts.get(ctx.self().name());
    int next = script == null ? balance + add.coins() : script.run(balance, add, ctx);
    if (script == null) {
      ctx.reply(add, next);
    }
    return next == balance ? balance : Integer.valueOf(next);
  }

  private final class Server extends GenServer<Add, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(Purses.this.start(ctx()));
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Add, ?> request, Integer balance)
        throws Exception {
      return noReply(next(balance, (Add) request, ctx()));
    }

    @Override
    protected CastResult<Integer> handleInfo(Add add, Integer balance) throws Exception {
      return noReply(next(balance, add, ctx()));
    }
  }
}
