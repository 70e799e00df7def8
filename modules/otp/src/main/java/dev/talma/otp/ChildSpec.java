package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.Backoff;
import dev.talma.Handler;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Declares a child of a supervisor: what the child runs, when it is restarted, and how it is
/// stopped.
///
/// {@snippet :
/// static final ChildSpec<Counter.Message> COUNTER = ChildSpec.server("counter", Counter::new);
///
/// static final ChildSpec<Cart> CARTS =
///     ChildSpec.actor("carts", carts())
///         .withRestart(RestartType.TRANSIENT)
///         .withShutdown(Shutdown.within(Duration.ofSeconds(2)));
/// }
///
/// *Defaults*: a child is [always restarted][RestartType#PERMANENT], without a wait, and is not
/// [significant][#withSignificant(boolean)]. A child has 5 s to stop; for supervisors, there is no
/// limit.
///
/// A spec is immutable. Each `with` method returns a changed copy of this object.
///
/// @param <M> the type of the child's messages
public final class ChildSpec<M> {
  private static final Duration DEFAULT_SHUTDOWN = Duration.ofSeconds(5);
  private static final int MAX_LENGTH = 255;

  private final String id;
  private final ChildFactory<M> childFactory;
  private final RestartType restart;
  private final Shutdown shutdown;
  private final boolean significant;
  private final Optional<Backoff> backoff;
  private final Optional<Duration> initTimeout;

  private ChildSpec(
      String id,
      ChildFactory<M> childFactory,
      RestartType restart,
      Shutdown shutdown,
      boolean significant,
      Optional<Backoff> backoff,
      Optional<Duration> initTimeout) {
    this.id = id;
    this.childFactory = childFactory;
    this.restart = Objects.requireNonNull(restart, "restart");
    this.shutdown = Objects.requireNonNull(shutdown, "shutdown");
    this.significant = significant;
    this.backoff = backoff;
    this.initTimeout = initTimeout;
  }

  private static <M> ChildSpec<M> of(String id, ChildFactory<M> childFactory) {
    checkId(id);
    return new ChildSpec<>(
        id,
        childFactory,
        RestartType.PERMANENT,
        childFactory.type() == ChildType.SUPERVISOR
            ? Shutdown.infinity()
            : Shutdown.within(DEFAULT_SHUTDOWN),
        /* significant= */ false,
        Optional.empty(),
        Optional.empty());
  }

  /// {@return a child that is a [GenServer] or a [GenStateMachine]} The child has started when its
  /// `init` has returned.
  ///
  /// @param id the id of the child, and the name of its actor: any string of 1 to 255 characters
  /// @param factory makes the server; called at each start and restart
  /// @param <M> the type of the child's messages
  /// @throws IllegalArgumentException if the id is empty or too long
  public static <M> ChildSpec<M> server(String id, Supplier<? extends Server<M>> factory) {
    Objects.requireNonNull(factory, "factory");
    return of(id, ChildFactory.worker("server", report -> Start.actor(factory, report)));
  }

  /// {@return a child that is an actor of the handler style} The child has started when its
  /// `init` has returned.
  ///
  /// @param id the id, as for [#server(String, Supplier)]
  /// @param factory makes the handler; called at each start and restart
  /// @param <M> the type of the child's messages
  /// @throws IllegalArgumentException if the id is empty or too long
  public static <M> ChildSpec<M> handler(String id, Supplier<? extends Handler<M>> factory) {
    Objects.requireNonNull(factory, "factory");
    return of(
        id,
        ChildFactory.worker(
            "handler",
            report ->
                BehaviourContext.handler(
                    () ->
                        new ReadyHandler<M>(
                            Objects.requireNonNull(
                                factory.get(), "the factory of the handler returned null"),
                            report),
                    factory)));
  }

  /// {@return a child that runs the given actor} The supervisor does not wait for the
  /// initialization of this actor, because it cannot know where the initialization of a loop ends.
  /// If the next children need this child to be ready, use a [server][#server(String, Supplier)] or
  /// a [handler][#handler(String, Supplier)].
  ///
  /// @param id the id, as for [#server(String, Supplier)]
  /// @param actor the actor
  /// @param <M> the type of the child's messages
  /// @throws IllegalArgumentException if the id is empty or too long
  public static <M> ChildSpec<M> actor(String id, Actor<M> actor) {
    return of(id, ChildFactory.loop(Objects.requireNonNull(actor, "actor")));
  }

  /// {@return a child that is a supervisor} The child has started when all its children have
  /// started.
  ///
  /// @param id the id, as for [#server(String, Supplier)]
  /// @param spec the supervisor
  /// @throws IllegalArgumentException if the id is empty or too long, or the settings of the spec
  ///   contradict each other
  public static ChildSpec<Supervisor.Message> supervisor(String id, SupervisorSpec spec) {
    spec.check();
    return of(id, ChildFactory.supervisor("supervisor", report -> Supervisor.actor(spec, report)));
  }

  /// {@return a child that is a dynamic supervisor}
  ///
  /// @param id the id, as for [#server(String, Supplier)]
  /// @param spec the dynamic supervisor
  /// @throws IllegalArgumentException if the id is empty or too long
  public static ChildSpec<DynamicSupervisor.Message> supervisor(
      String id, DynamicSupervisorSpec spec) {
    Objects.requireNonNull(spec, "spec");
    return of(
        id,
        ChildFactory.supervisor(
            "dynamic supervisor", report -> DynamicSupervisor.actor(spec, report)));
  }

  // --- changed copies

  /// {@return this spec with the id by which the supervisor knows the child} It replaces the id
  /// with which the spec was made, so that one spec can serve several children.
  ///
  /// @param value the id, as for [#server(String, Supplier)]
  /// @throws IllegalArgumentException if the id is empty or too long
  public ChildSpec<M> withId(String value) {
    checkId(value);
    return new ChildSpec<>(
        value, childFactory, restart, shutdown, significant, backoff, initTimeout);
  }

  /// {@return this spec with the rule for when the supervisor restarts the child} The default is
  /// [RestartType#PERMANENT]. A second call replaces the first.
  ///
  /// @param value when the child is restarted
  public ChildSpec<M> withRestart(RestartType value) {
    return new ChildSpec<>(id, childFactory, value, shutdown, significant, backoff, initTimeout);
  }

  /// {@return this spec with the way in which the supervisor stops the child} By default, a child
  /// has 5 s to stop, and a child that is a supervisor has no limit. A second call replaces the
  /// first.
  ///
  /// @param value how the supervisor stops the child
  public ChildSpec<M> withShutdown(Shutdown value) {
    return new ChildSpec<>(id, childFactory, restart, value, significant, backoff, initTimeout);
  }

  /// {@return this spec, with the child declared as significant or as not significant} The end of a
  /// significant child may end its supervisor: see [AutoShutdown]. A permanent child cannot be
  /// significant, because it is always restarted. The default is false. A second call replaces the
  /// first.
  ///
  /// @param value whether the child is significant
  public ChildSpec<M> withSignificant(boolean value) {
    return new ChildSpec<>(id, childFactory, restart, shutdown, value, backoff, initTimeout);
  }

  /// {@return this spec with a back-off for this child} A child without its own back-off has the
  /// back-off of the supervisor. A second call replaces the first.
  ///
  /// @param value the wait before each restart
  public ChildSpec<M> withBackoff(Backoff value) {
    Optional<Backoff> given = Optional.of(Objects.requireNonNull(value, "backoff"));
    return new ChildSpec<>(id, childFactory, restart, shutdown, significant, given, initTimeout);
  }

  /// {@return this spec with a limit for the time that `init` may take} If `init` takes longer, the
  /// child is killed, and the start fails with a
  /// [TimeoutException][java.util.concurrent.TimeoutException]. By default, `init` may take any
  /// time. A second call replaces the first.
  ///
  /// @param value the time that `init` may take; positive. If the child is a supervisor, the time
  ///   includes the start of all its children
  /// @throws IllegalArgumentException if the time is not positive, or the child is made by
  ///   [#actor(String, Actor)], which has no `init`
  public ChildSpec<M> withInitTimeout(Duration value) {
    if (!childFactory.hasInit()) {
      throw new IllegalArgumentException(
          "The child \"" + id + "\" is a plain actor without init, so it has no init timeout");
    }
    Optional<Duration> given = Optional.of(Start.checkInitTimeout(value));
    return new ChildSpec<>(id, childFactory, restart, shutdown, significant, backoff, given);
  }

  /// {@return this spec with a changed actor} For example, the actor can get a bounded mailbox. The
  /// stop timeout of the actor has no effect, because the [Shutdown] of this spec replaces it. By
  /// default, the actor is unchanged. A second call adds its change, which gets the result of the
  /// first.
  ///
  /// {@snippet :
  /// var orders =
  ///     ChildSpec.server("orders", Orders::new)
  ///         .withActor(actor -> actor.bounded(1_000, Overflow.REJECT));
  /// }
  ///
  /// @param change takes the actor and returns the actor to spawn. The function runs in the
  ///   supervisor, at each start and restart. If the function throws, the start of the child has
  ///   failed
  public ChildSpec<M> withActor(UnaryOperator<Actor<M>> change) {
    return new ChildSpec<>(
        id,
        childFactory.changed(Objects.requireNonNull(change, "change")),
        restart,
        shutdown,
        significant,
        backoff,
        initTimeout);
  }

  // --- the settings

  /// {@return the id, which is unique among the children of a supervisor}
  public String id() {
    return id;
  }

  /// {@return whether the child is a supervisor}
  public ChildType type() {
    return childFactory.type();
  }

  /// {@return when the child is restarted}
  public RestartType restart() {
    return restart;
  }

  /// {@return how the supervisor stops the child}
  public Shutdown shutdown() {
    return shutdown;
  }

  /// {@return whether the end of the child may end its supervisor}
  public boolean isSignificant() {
    return significant;
  }

  /// {@return the child's own back-off; empty if the child has the back-off of the supervisor}
  public Optional<Backoff> backoff() {
    return backoff;
  }

  /// {@return the time that `init` may take; empty if there is no limit}
  public Optional<Duration> initTimeout() {
    return initTimeout;
  }

  /// {@return the id and the settings, for logs}
  @Override
  public String toString() {
    return "ChildSpec["
        + id
        + ", "
        + childFactory
        + ", "
        + restart
        + ", "
        + shutdown
        + (significant ? ", significant" : "")
        + backoff.map(value -> ", " + value).orElse("")
        + initTimeout.map(value -> ", init timeout " + SafeToString.of(value)).orElse("")
        + "]";
  }

  // --- for supervisors

  /// {@return whether the child reports the end of its `init`}
  boolean hasInit() {
    return childFactory.hasInit();
  }

  /// {@return the actor to spawn}
  Actor<M> actor(Start.Report report) {
    return Objects.requireNonNull(
            childFactory.actor(report), () -> "withActor of the child \"" + id + "\" returned null")
        .stopTimeout(shutdown.asStopTimeout());
  }

  /// Throws if the settings contradict each other, or contradict the settings of the supervisor.
  void check(AutoShutdown autoShutdown) {
    if (significant && restart == RestartType.PERMANENT) {
      throw new IllegalArgumentException(
          "The child \""
              + id
              + "\" is significant and permanent, but a permanent child is always restarted; make"
              + " it transient or temporary");
    }
    if (significant && autoShutdown == AutoShutdown.NEVER) {
      throw new IllegalArgumentException(
          "The child \""
              + id
              + "\" is significant, but the auto-shutdown of its supervisor is NEVER; set"
              + " withAutoShutdown of the supervisor, or leave withSignificant out");
    }
  }

  private static void checkId(String id) {
    Objects.requireNonNull(id, "id");
    if (id.isEmpty() || id.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "The id of a child is the name of its actor and has 1 to "
              + MAX_LENGTH
              + " characters; this one has "
              + id.length());
    }
  }
}
