package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Request;
import java.util.List;
import java.util.Objects;

/// Starts children, restarts children that crash, and stops children: the behaviour `supervisor` of
/// Erlang/OTP. A program is a tree of supervisors. Each failure is handled at the lowest level that
/// can recover from it.
///
/// {@snippet :
/// var shop =
///     Supervisor.start(
///         system,
///         "shop",
///         Supervisor.spec(Strategy.ONE_FOR_ONE)
///             .withIntensity(3, Duration.ofSeconds(5))
///             .withChild(COUNTER)
///             .withChild(CARTS)
///             .withChild(DB));
/// }
///
/// *Start*: the children start in the order of their specs. Each child starts when the child before
/// it has started. If a child does not start, the supervisor stops the other children in reverse
/// order, and the start fails with a [StartFailedException] that names the child.
///
/// *Restart*: [RestartType] says whether a child is restarted, and [Strategy] says which siblings
/// are restarted with this child. The supervisor first stops all children that it has to restart,
/// in reverse order, and then starts them in the order of their specs. If the start of a child
/// fails during a restart, the supervisor handles the waiting messages and then tries again. The
/// new attempt counts as one more restart. If more restarts are needed than the
/// [limit][SupervisorSpec#withIntensity] allows, the supervisor stops its children and ends with
/// the reason `shutdown`.
///
/// *Stop*: the children stop in reverse order, each as its [Shutdown] says. The owner of the
/// supervisor waits for the end of the children without a limit, unless the actor system closes.
///
/// *References*: a restart makes a new actor with a new reference. [#child] returns a reference
/// that always leads to the current actor of a child.
///
/// *Threading*: any thread may call these methods. The supervisor handles one call at a time, and
/// waits while a child starts or stops. So a child that is in its `init` or its clean-up cannot
/// call the supervisor. A change such as [#startChild] fails with an [IllegalStateException]. A question
/// such as [#whichChildren] times out, and does so at once in a clean-up.
///
/// Source: the reference manual of `supervisor` (Erlang/OTP).
public final class Supervisor {

  /// The messages of a supervisor, which the methods of [Supervisor] send.
  public sealed interface Message permits SupervisorMessage {}

  private Supervisor() {}

  // --- specs and starts

  /// {@return the spec of a supervisor without children}
  ///
  /// @param strategy decides which children are restarted after the crash of a child
  public static SupervisorSpec spec(Strategy strategy) {
    return SupervisorSpec.of(strategy);
  }

  /// Starts a supervisor and waits until all its children have started.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param spec the strategy, the limits and the children
  /// @return the reference to the supervisor
  /// @throws StartFailedException if a child does not start; the supervisor and all its children
  ///   have then ended
  /// @throws IllegalArgumentException if the settings of the spec contradict each other; nothing
  ///   was started
  public static ActorRef<Message> start(ActorOwner owner, String name, SupervisorSpec spec) {
    return Start.orThrow(name, tryStart(owner, name, spec));
  }

  /// As [#start(ActorOwner, String, SupervisorSpec)], but returns a [StartResult] instead of
  /// throwing a [StartFailedException].
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the new actor, unique among the actors of the owner
  /// @param spec the strategy, the limits and the children
  /// @return the result of the start
  /// @throws IllegalArgumentException if the settings of the spec contradict each other; nothing
  ///   was started
  public static StartResult<Message> tryStart(ActorOwner owner, String name, SupervisorSpec spec) {
    Objects.requireNonNull(name, "name");
    spec.check();
    return Start.start(
        new Start.Report(), report -> actor(spec, report), actor -> owner.spawn(name, actor));
  }

  /// {@return an actor that runs the supervisor} Spawn this actor to start the supervisor. In
  /// contrast to [#start(ActorOwner, String, SupervisorSpec)], spawning this actor does not wait
  /// for the start of the children.
  ///
  /// @param spec the strategy, the limits and the children
  /// @throws IllegalArgumentException if the settings of the spec contradict each other
  public static Actor<Message> actor(SupervisorSpec spec) {
    spec.check();
    return actor(spec, new Start.Report());
  }

  static Actor<Message> actor(SupervisorSpec spec, Start.Report report) {
    return Start.<Message>actor(() -> new SupervisorServer(spec), report)
        .stopTimeout(Start.FOREVER);
  }

  // --- references to children

  /// {@return a reference that always leads to the current actor of a child} The reference stays
  /// valid when the child is restarted. The reference looks up the child at each use, and does not
  /// wait for the child. You can call this method before the child runs. While the child does not
  /// run, the reference behaves like a reference to an actor that has ended. See
  /// [ActorSystem#via(String, java.util.function.Supplier)].
  ///
  /// {@snippet :
  /// ActorRef<Counter.Message> counter = Supervisor.child(system, shop, COUNTER);
  /// }
  ///
  /// @param system the system of the supervisor
  /// @param supervisor the reference to the supervisor. If the supervisor is the child of another
  ///   supervisor, you can also pass a reference that this method has returned
  /// @param child the spec of the child, for its id and its type of messages
  /// @param <M> the type of the child's messages
  public static <M> ActorRef<M> child(
      ActorSystem system, ActorRef<?> supervisor, ChildSpec<M> child) {
    return ChildLookupRefs.below(system, supervisor.path(), child);
  }

  /// {@return a reference to a sibling: another child of the same supervisor} Only children of a
  /// supervisor can call this method. The reference works like a reference from
  /// [#child(ActorSystem, ActorRef, ChildSpec)].
  ///
  /// {@snippet :
  /// ActorRef<Counter.Message> counter = Supervisor.sibling(ctx, Shop.COUNTER);
  /// }
  ///
  /// @param ctx the context of the child that calls this method
  /// @param sibling the spec of the other child
  /// @param <M> the type of the other child's messages
  public static <M> ActorRef<M> sibling(Context<?> ctx, ChildSpec<M> sibling) {
    String own = ctx.self().path();
    return ChildLookupRefs.below(ctx.system(), own.substring(0, own.lastIndexOf('/')), sibling);
  }

  // --- at run time

  /// {@return the children, in the order of their specs}
  ///
  /// @param supervisor the supervisor
  /// @throws dev.talma.AskException if the supervisor does not reply within the ask timeout of the
  ///   system, or has ended
  public static List<ChildInfo> whichChildren(ActorRef<Message> supervisor) {
    return supervisor.ask(new SupervisorMessage.WhichChildren());
  }

  /// {@return the number of all children, of running children, and of children of each type}
  ///
  /// @param supervisor the supervisor
  /// @throws dev.talma.AskException as for [#whichChildren(ActorRef)]
  public static ChildCounts countChildren(ActorRef<Message> supervisor) {
    return supervisor.ask(new SupervisorMessage.CountChildren());
  }

  /// {@return the spec of a child}
  ///
  /// {@snippet :
  /// ChildSpec<?> carts = Supervisor.getChildSpec(shop, "carts");
  /// }
  ///
  /// @param supervisor the supervisor
  /// @param id the id of the child
  /// @throws ChildException if the supervisor has no such child
  /// @throws dev.talma.AskException as for [#whichChildren(ActorRef)]
  public static ChildSpec<?> getChildSpec(ActorRef<Message> supervisor, String id) {
    return supervisor.ask(new SupervisorMessage.GetChildSpec(id)).spec();
  }

  /// Adds a child after all existing children, starts the new child, and waits until it has
  /// started.
  ///
  /// @param supervisor the supervisor
  /// @param child the child
  /// @param <M> the type of the child's messages
  /// @return the reference to the child
  /// @throws StartFailedException if the child does not start. If the start fails, the supervisor
  ///   does not add the child. If the `init` of the child returned `ignore`, the child is added,
  ///   unless it is temporary
  /// @throws ChildException if the supervisor already has a child with this id
  /// @throws IllegalArgumentException if the settings of the spec contradict each other or the
  ///   settings of the supervisor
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
  /// @throws ChildException if the supervisor already has a child with this id
  /// @throws IllegalArgumentException if the settings of the spec contradict each other or the
  ///   settings of the supervisor
  public static <M> StartResult<M> tryStartChild(ActorRef<Message> supervisor, ChildSpec<M> child) {
    return ask(supervisor, new SupervisorMessage.StartChild(child)).started();
  }

  /// Stops a child as its [Shutdown] says, and waits for its end. If a restart of the child is due,
  /// the restart is cancelled. The supervisor keeps the spec of the child, unless the child is
  /// temporary. A stopped child starts again if you call [#restartChild(ActorRef, String)], or if
  /// the supervisor restarts the child together with a sibling.
  ///
  /// @param supervisor the supervisor
  /// @param id the id of the child
  /// @throws ChildException if the supervisor has no such child
  public static void terminateChild(ActorRef<Message> supervisor, String id) {
    ask(supervisor, new SupervisorMessage.TerminateChild(id)).done();
  }

  /// Starts a child that does not run, and waits until it has started.
  ///
  /// @param supervisor the supervisor
  /// @param id the id of the child
  /// @return the reference to the child
  /// @throws StartFailedException if the child does not start, or its `init` returned `ignore`
  /// @throws ChildException if the supervisor has no such child, or the child runs or waits for its
  ///   restart
  public static ActorRef<?> restartChild(ActorRef<Message> supervisor, String id) {
    return Start.orThrow(id, tryRestartChild(supervisor, id));
  }

  /// As [#restartChild(ActorRef, String)], but returns a [StartResult] instead of throwing a
  /// [StartFailedException].
  ///
  /// @param supervisor the supervisor
  /// @param id the id of the child
  /// @return the result of the start
  /// @throws ChildException if the supervisor has no such child, or the child runs or waits for its
  ///   restart
  public static StartResult<?> tryRestartChild(ActorRef<Message> supervisor, String id) {
    return ask(supervisor, new SupervisorMessage.RestartChild(id)).started();
  }

  /// Removes the spec of a child that does not run.
  ///
  /// @param supervisor the supervisor
  /// @param id the id of the child
  /// @throws ChildException if the supervisor has no such child, or the child runs or waits for its
  ///   restart
  public static void deleteChild(ActorRef<Message> supervisor, String id) {
    ask(supervisor, new SupervisorMessage.DeleteChild(id)).done();
  }

  private static SupervisorReply ask(
      ActorRef<Message> supervisor, Request<Message, SupervisorReply> request) {
    return AskWithoutDeadline.ask(supervisor, request);
  }
}
