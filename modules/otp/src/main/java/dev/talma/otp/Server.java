package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemMessages;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The common part of [GenServer] and [GenStateMachine]: the methods that callbacks can use, and
/// the methods that start, call and stop a server.
///
/// @param <M> the type of the server's messages
public abstract sealed class Server<M> permits GenServer, GenStateMachine {
  private @Nullable BehaviourContext<M> context;
  private @Nullable ServerTasks<M> tasks;

  Server() {}

  void bind(BehaviourContext<M> ctx, ServerTasks<M> itsTasks) {
    if (context != null) {
      throw new IllegalStateException(
          "One instance of "
              + getClass().getName()
              + " was used for two servers or two runs; the factory has to make a new one each"
              + " time");
    }
    context = ctx;
    tasks = itsTasks;
  }

  // --- for callbacks

  /// Crashes the server with an exception that names the class of the message. Call this method in the `default`
  /// case of a `switch` over messages.
  ///
  /// @param message the message for which the `switch` has no case
  /// @param <T> any type, so that the call fits every `switch`
  /// @return never
  /// @throws UnexpectedMessageException always
  @SuppressWarnings("TypeParameterUnusedInFormals") // T stands for any result
  protected final <T> T unexpected(Object message) {
    throw new UnexpectedMessageException(self() + " has no case for " + kindOf(message));
  }

  /// {@return the class of a message, an event or a state} Its contents must not reach the log.
  static String kindOf(Object message) {
    return switch (message) {
      case Event.Call<?>(Object request) -> "the call " + kindOf(request);
      case Event.Cast<?>(Object cast) -> "the cast " + kindOf(cast);
      case Event.Info<?>(Object info) -> "the info " + kindOf(info);
      case Event.Internal<?>(Object internal) -> "the internal event " + kindOf(internal);
      case Enum<?> constant -> constant.getDeclaringClass().getName() + "." + constant.name();
      default -> message.getClass().getName();
    };
  }

  /// {@return the context of the server's actor}
  ///
  /// @throws IllegalStateException if a constructor calls this method, because the actor does not
  ///   exist yet
  protected final Context<M> ctx() {
    return behaviourContext();
  }

  private BehaviourContext<M> behaviourContext() {
    BehaviourContext<M> bound = context;
    if (bound == null) {
      throw new IllegalStateException(
          getClass().getName()
              + " does not run yet; code that needs the context belongs in init()");
    }
    return bound;
  }

  /// {@return the actor that a reference leads to now}
  final <T> ActorRef<T> resolve(ActorRef<T> reference) {
    return behaviourContext().resolve(reference);
  }

  /// {@return the reference to this server}
  protected final ActorRef<M> self() {
    return ctx().self();
  }

  /// Lets the server reply to a request after the callback has returned. The callback itself must
  /// then not return a reply for this request. To reply, call [ReplyTo#reply(Object)] on the result
  /// of this method. The result corresponds to `from` in OTP.
  ///
  /// @param request the request that the server is handling
  /// @param <R> the type of the reply
  /// @return the object that sends the reply
  protected final <R> ReplyTo<R> deferReply(Request<M, R> request) {
    return ctx().deferReply(request);
  }

  /// Runs work on a separate thread, while the server handles other messages. When the work has
  /// ended, the server gets the result: a [GenServer] in `handleTaskEnd`, a [GenStateMachine] as an
  /// [Event.TaskEnd]. When the server ends, the work is interrupted.
  ///
  /// @param work the work; it may block. If it returns null, the task fails
  /// @return the task. [ActorRef#kill()] cancels the task
  protected final ActorRef<?> startTask(Callable<?> work) {
    ctx().self(); // throws a clear error if there is no actor yet
    return Objects.requireNonNull(tasks).start(work);
  }

  // --- starting

  /// {@return an actor that runs the server} Spawn this actor yourself if it needs settings, such
  /// as a supervision or a bounded mailbox. In contrast to [#start(ActorOwner, String, Supplier)],
  /// spawning this actor does not wait for `init`.
  ///
  /// @param factory makes the server; called at each start and restart
  /// @param <M> the type of the server's messages
  public static <M> Actor<M> actor(Supplier<? extends Server<M>> factory) {
    return Start.actor(factory, new Start.Report());
  }

  /// Starts a server and waits until its `init` has returned.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param factory makes the server
  /// @param <M> the type of the server's messages
  /// @return the reference to the server
  /// @throws StartFailedException if `init` throws, or returns `stopInit` or `ignore`; the name is
  ///   then free again
  public static <M> ActorRef<M> start(
      ActorOwner owner, String name, Supplier<? extends Server<M>> factory) {
    return Start.orThrow(name, tryStart(owner, name, factory));
  }

  /// As [#start(ActorOwner, String, Supplier)], with a limit for the time that `init` may take. If
  /// `init` takes longer, the server is killed.
  ///
  /// {@snippet :
  /// var prices = GenServer.start(system, "prices", Prices::new, Duration.ofSeconds(10));
  /// }
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param factory makes the server
  /// @param initTimeout the time that `init` may take; positive
  /// @param <M> the type of the server's messages
  /// @return the reference to the server
  /// @throws StartFailedException if `init` throws, returns `stopInit` or `ignore`, or takes too
  ///   long. If `init` took too long, the cause is a
  ///   [TimeoutException][java.util.concurrent.TimeoutException]
  /// @throws IllegalArgumentException if the limit is not positive
  public static <M> ActorRef<M> start(
      ActorOwner owner, String name, Supplier<? extends Server<M>> factory, Duration initTimeout) {
    return Start.orThrow(name, tryStart(owner, name, factory, initTimeout));
  }

  /// As [#start(ActorOwner, String, Supplier)], with a generated name.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param factory makes the server
  /// @param <M> the type of the server's messages
  /// @return the reference to the server
  /// @throws StartFailedException if `init` throws, or returns `stopInit` or `ignore`
  public static <M> ActorRef<M> start(ActorOwner owner, Supplier<? extends Server<M>> factory) {
    return Start.orThrow("a server", Start.start(factory, Optional.empty(), owner::spawn));
  }

  /// As [#start(ActorOwner, String, Supplier)], but returns a [StartResult] instead of throwing a
  /// [StartFailedException].
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param factory makes the server
  /// @param <M> the type of the server's messages
  /// @return the result of the start
  public static <M> StartResult<M> tryStart(
      ActorOwner owner, String name, Supplier<? extends Server<M>> factory) {
    Objects.requireNonNull(name, "name");
    return Start.start(factory, Optional.empty(), actor -> owner.spawn(name, actor));
  }

  /// As [#tryStart(ActorOwner, String, Supplier)], with a limit for the time that `init` may take.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param factory makes the server
  /// @param initTimeout the time that `init` may take; positive
  /// @param <M> the type of the server's messages
  /// @return the result of the start
  /// @throws IllegalArgumentException if the limit is not positive
  public static <M> StartResult<M> tryStart(
      ActorOwner owner, String name, Supplier<? extends Server<M>> factory, Duration initTimeout) {
    Objects.requireNonNull(name, "name");
    Optional<Duration> limit = Optional.of(Start.checkInitTimeout(initTimeout));
    return Start.start(factory, limit, actor -> owner.spawn(name, actor));
  }

  /// As [#start(ActorOwner, String, Supplier)], and links the server to the actor that starts it.
  ///
  /// @param owner the context of the actor that starts the server
  /// @param name the name of the new actor, unique among the children of its owner
  /// @param factory makes the server
  /// @param <M> the type of the server's messages
  /// @return the reference to the server
  /// @throws StartFailedException if `init` throws, or returns `stopInit` or `ignore`. After a
  ///   failure, the actor that has called this method ends, too, unless it traps exits. If `init`
  ///   returned `ignore`, that actor continues
  public static <M> ActorRef<M> startLink(
      Context<?> owner, String name, Supplier<? extends Server<M>> factory) {
    Objects.requireNonNull(name, "name");
    return Start.orThrow(
        name, Start.start(factory, Optional.empty(), actor -> owner.spawnLinked(name, actor)));
  }

  // --- calling

  /// Asks a server and waits for the reply. The same as [ActorRef#ask(Request)].
  ///
  /// @param server the server
  /// @param request the request
  /// @param <M> the type of the server's messages
  /// @param <R> the type of the reply
  /// @return the reply
  /// @throws dev.talma.AskException as soon as it is certain that the server will not reply, at the
  ///   latest after the ask timeout of the system, which is 5 s by default
  public static <M, R> R call(ActorRef<M> server, Request<M, R> request) {
    return server.ask(request);
  }

  /// As [#call(ActorRef, Request)], with its own timeout.
  ///
  /// @param server the server
  /// @param request the request
  /// @param timeout the longest wait; positive
  /// @param <M> the type of the server's messages
  /// @param <R> the type of the reply
  /// @return the reply
  /// @throws dev.talma.AskException as for [#call(ActorRef, Request)]
  public static <M, R> R call(ActorRef<M> server, Request<M, R> request, Duration timeout) {
    return server.ask(request, timeout);
  }

  /// Asks several servers at the same time, and waits until each has replied or failed.
  ///
  /// {@snippet :
  /// MultiReply<Counter.Message, Integer> counts =
  ///     GenServer.multiCall(counters, new Counter.Message.Get(), Duration.ofSeconds(1));
  /// int sum = counts.replies().values().stream().mapToInt(count -> count).sum();
  /// }
  ///
  /// @param servers the servers
  /// @param request the request, which all servers get
  /// @param timeout the longest wait, for all servers together; positive
  /// @param <M> the type of the servers' messages
  /// @param <R> the type of the replies
  /// @return the replies and the failures, by server
  /// @throws dev.talma.AskInterruptedException if the waiting thread is interrupted
  /// @throws IllegalArgumentException if the timeout is not positive
  public static <M, R> MultiReply<M, R> multiCall(
      Collection<? extends ActorRef<M>> servers, Request<M, R> request, Duration timeout) {
    return MultiReply.of(servers, request, timeout);
  }

  /// Sends a message to the `handleCast` of a server, and does not wait. The sender does not learn
  /// whether the message was handled.
  ///
  /// @param server the server
  /// @param message the message
  /// @param <M> the type of the server's messages
  public static <M> void cast(ActorRef<M> server, M message) {
    SystemMessages.send(server, new ServerMessage.Cast<>(message));
  }

  // --- stopping

  /// Stops a server with the reason `normal` and waits until it has ended, however long its
  /// `terminate` takes. See [Sys#terminate(ActorRef, ExitReason)] for details and exceptions.
  ///
  /// @param server the server
  public static void stop(ActorRef<?> server) {
    stop(server, ExitReason.normal());
  }

  /// As [#stop(ActorRef)], with an exit reason.
  ///
  /// @param server the server
  /// @param reason the exit reason; [ExitReason.Crashed] is logged as an error
  public static void stop(ActorRef<?> server, ExitReason reason) {
    Sys.terminate(server, reason);
  }
}
