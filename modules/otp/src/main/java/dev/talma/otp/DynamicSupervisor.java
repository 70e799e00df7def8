package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import java.util.List;
import java.util.Objects;

/// A supervisor for children that are started and ended at any time, such as sessions, connections
/// and jobs. A dynamic supervisor starts without children, and can have very many children. This
/// class corresponds to `DynamicSupervisor` in Elixir and to the strategy `simple_one_for_one` in
/// Erlang/OTP.
///
/// {@snippet :
/// var sessions =
///     DynamicSupervisor.start(
///         system, "sessions", DynamicSupervisor.spec().withMaxChildren(10_000));
/// ActorRef<Counter.Message> session =
///     DynamicSupervisor.startChild(sessions, COUNTER.withRestart(RestartType.TEMPORARY));
/// DynamicSupervisor.terminateChild(sessions, session);
/// }
///
/// Make children that come and go [RestartType#TEMPORARY], or [RestartType#TRANSIENT] with a higher
/// [intensity][DynamicSupervisorSpec#withIntensity]. By default, a child is [RestartType#PERMANENT],
/// and its normal end counts as a restart. Two idle sessions would then end all sessions.
///
/// Differences from a [Supervisor]:
///
/// - If a child crashes, only this child is restarted.
/// - Several children may have the same id. The actor of the first such child has the id as its
///   name. The actors of the other children get generated names.
/// - If a child has ended and is not restarted, the supervisor forgets the child.
/// - If a restart fails in `init` because a sibling holds the child's key in a registry, the repeats
///   do not count for the limit. After as many attempts as the limit allows, the child is dropped.
/// - When the supervisor ends, all children stop at the same time, each as its [Shutdown] says.
///
/// *Threading*: any thread may call these methods. The supervisor handles one call at a time, and
/// waits for the `init` of each child. So the `init` of a child should be short. Do long work in
/// `handleContinue`.
///
/// Source: the documentation of `DynamicSupervisor` (Elixir).
public final class DynamicSupervisor {

  /// The messages of a dynamic supervisor, which the methods of [DynamicSupervisor] send.
  public sealed interface Message permits DynamicSupervisorMessage {}

  private DynamicSupervisor() {}

  // --- specs and starts

  /// {@return the spec of a dynamic supervisor}
  public static DynamicSupervisorSpec spec() {
    return DynamicSupervisorSpec.DEFAULT;
  }

  /// Starts a dynamic supervisor.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param spec the limits
  /// @return the reference to the supervisor
  public static ActorRef<Message> start(ActorOwner owner, String name, DynamicSupervisorSpec spec) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(spec, "spec");
    return Start.orThrow(
        name,
        Start.start(
            new Start.Report(), report -> actor(spec, report), actor -> owner.spawn(name, actor)));
  }

  /// {@return an actor that runs the dynamic supervisor} Spawn this actor to start the supervisor.
  ///
  /// @param spec the limits
  public static Actor<Message> actor(DynamicSupervisorSpec spec) {
    Objects.requireNonNull(spec, "spec");
    return actor(spec, new Start.Report());
  }

  static Actor<Message> actor(DynamicSupervisorSpec spec, Start.Report report) {
    return Start.<Message>actor(() -> new DynamicSupervisorServer(spec), report)
        .stopTimeout(Start.FOREVER)
        .stopsChildrenTogether();
  }

  // --- at run time

  /// Starts a child and waits until it has started.
  ///
  /// @param supervisor the supervisor
  /// @param child the child
  /// @param <M> the type of the child's messages
  /// @return the reference to the child
  /// @throws StartFailedException if the child does not start, or its `init` returned `ignore()`
  /// @throws ChildException if the supervisor has its maximum number of children
  /// @throws IllegalArgumentException if the spec declares the child as
  ///   [significant][ChildSpec#withSignificant(boolean)]
  public static <M> ActorRef<M> startChild(ActorRef<Message> supervisor, ChildSpec<M> child) {
    return Start.orThrow(child.id(), tryStartChild(supervisor, child));
  }

  /// As [#startChild(ActorRef, ChildSpec)], but returns a [StartResult] instead of throwing a
  /// [StartFailedException].
  ///
  /// @param supervisor the supervisor
  /// @param child the child
  /// @param <M> the type of the child's messages
  /// @return the result of the start
  /// @throws ChildException if the supervisor has its maximum number of children
  /// @throws IllegalArgumentException if the spec declares the child as
  ///   [significant][ChildSpec#withSignificant(boolean)]
  public static <M> StartResult<M> tryStartChild(ActorRef<Message> supervisor, ChildSpec<M> child) {
    return AskWithoutDeadline.ask(supervisor, new DynamicSupervisorMessage.StartChild(child))
        .started();
  }

  /// Stops a child as its [Shutdown] says, and waits for its end. The supervisor forgets the child.
  ///
  /// @param supervisor the supervisor
  /// @param child the reference to the child. If the child waits for its restart, pass the
  ///   reference that the child had before its crash; the restart is then cancelled
  /// @throws ChildException if the supervisor has no such child
  public static void terminateChild(ActorRef<Message> supervisor, ActorRef<?> child) {
    AskWithoutDeadline.ask(supervisor, new DynamicSupervisorMessage.TerminateChild(child)).done();
  }

  /// {@return the children, in the order of their first start}
  ///
  /// @param supervisor the supervisor
  /// @throws dev.talma.AskException if the supervisor does not reply within the ask timeout of the
  ///   system, or has ended
  public static List<ChildInfo> whichChildren(ActorRef<Message> supervisor) {
    return supervisor.ask(new DynamicSupervisorMessage.WhichChildren());
  }

  /// {@return the number of all children, of running children, and of children of each type}
  ///
  /// @param supervisor the supervisor
  /// @throws dev.talma.AskException as for [#whichChildren(ActorRef)]
  public static ChildCounts countChildren(ActorRef<Message> supervisor) {
    return supervisor.ask(new DynamicSupervisorMessage.CountChildren());
  }
}
