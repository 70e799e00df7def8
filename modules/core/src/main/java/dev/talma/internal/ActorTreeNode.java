package dev.talma.internal;

import dev.talma.Supervision;
import dev.talma.admin.LogSubject;
import dev.talma.internal.support.ActorNames;
import dev.talma.observation.SystemEvent;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An actor as a node of its system's tree: its name, its owner and its children.
public abstract sealed class ActorTreeNode<M> extends AbstractActorRef<M> permits ActorCell {
  private static final VarHandle CHILDREN;
  private static final int NAMES_IN_TEXT = 32;

  static {
    try {
      CHILDREN =
          MethodHandles.lookup()
              .findVarHandle(ActorTreeNode.class, "children", ChildrenContainer.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  final @Nullable ActorCell<?> owner;

  /// The [segment][#segment()] of the path, if the user has given a name; otherwise null.
  final @Nullable String givenName;

  final long id;

  /// Loses its code when the actor has ended. Another thread may use either value.
  Blueprint<?> blueprint;

  /// The siblings before and after this actor. The lock of the owner's [ChildrenContainer] guards
  /// both fields.
  @Nullable ActorCell<?> before;

  @Nullable ActorCell<?> after;

  private volatile @Nullable ChildrenContainer children;

  ActorTreeNode(
      LocalSystem system,
      @Nullable ActorCell<?> owner,
      @Nullable String givenName,
      Blueprint<?> blueprint) {
    super(system);
    this.owner = owner;
    this.givenName = givenName;
    this.id = system.nextId();
    this.blueprint = blueprint;
  }

  public final @Nullable ActorCell<?> owner() {
    return owner;
  }

  public final @Nullable String givenName() {
    return givenName;
  }

  public final Blueprint<?> blueprint() {
    return blueprint;
  }

  abstract boolean isKilled();

  // --- children

  public final ChildrenContainer children() {
    ChildrenContainer there = children;
    if (there != null) {
      return there;
    }
    ChildrenContainer made = new ChildrenContainer();
    return CHILDREN.compareAndSet(this, null, made) ? made : Objects.requireNonNull(children);
  }

  final boolean hasChildren() {
    ChildrenContainer there = children;
    return there != null && there != ChildrenContainer.CLOSED_AND_EMPTY && !there.isEmpty();
  }

  /// After this call, the actor cannot start a child.
  public final void closeChildren() {
    if (!CHILDREN.compareAndSet(this, null, ChildrenContainer.CLOSED_AND_EMPTY)
        && children != ChildrenContainer.CLOSED_AND_EMPTY) {
      children().close();
    }
  }

  final void reopenToChildren() {
    if (!CHILDREN.compareAndSet(this, ChildrenContainer.CLOSED_AND_EMPTY, null)) {
      children().reopen();
    }
  }

  /// {@return the actors below this one, level by level} An actor that fails the test is left out with
  /// all actors below it. There is no recursion, because the tree may be deeper than the stack.
  final List<ActorRuntime<?>> descendants(Predicate<ActorRuntime<?>> test) {
    List<ActorRuntime<?>> all = new ArrayList<>();
    for (int i = -1; i < all.size(); i++) {
      for (ActorCell<?> child : (i < 0 ? this : all.get(i)).childList()) {
        if (child instanceof ActorRuntime<?> actor && test.test(actor)) {
          all.add(actor);
        }
      }
    }
    return all;
  }

  public final List<ActorCell<?>> childList() {
    ChildrenContainer there = children;
    return there == null || there == ChildrenContainer.CLOSED_AND_EMPTY ? List.of() : there.list();
  }

  // --- identity

  /// Whether this is a scope, which owns actors and handles no messages.
  abstract boolean isScope();

  final Supervision supervision() {
    return blueprint.supervision();
  }

  /// {@return how long the owner waits for this actor to stop, before it kills this actor}
  final Duration stopTimeout() {
    return blueprint.stopTimeout().orElse(system.settings().stopTimeout());
  }

  @Override
  public final String name() {
    return givenName == null ? segment() : ActorNames.nameIn(givenName);
  }

  /// {@return the part of the path that stands for this actor; see [ActorNames]}
  final String segment() {
    return givenName == null ? "$" + Long.toString(id, Character.MAX_RADIX) : givenName;
  }

  @Override
  public final String path() {
    return path(Integer.MAX_VALUE);
  }

  private String path(int names) {
    var innermost = new ArrayDeque<String>();
    ActorTreeNode<?> cell = this;
    while (cell != null && !system.isGuardian(cell) && innermost.size() < names) {
      innermost.push(cell.segment());
      cell = cell.owner;
    }
    boolean all = cell == null || system.isGuardian(cell);
    return (all ? "/" : "/…/") + String.join("/", innermost);
  }

  /// For logs and exceptions. Shows at most the last 32 names of the path, because the tree may be
  /// deep.
  @Override
  public final String toString() {
    LogSubject subject = blueprint.subject();
    return subject == null ? qualifiedPath() : system.name() + ":/" + subject.label();
  }

  public final String qualifiedPath() {
    return system.name() + ":" + path(NAMES_IN_TEXT);
  }

  final void publish(SystemEvent event) {
    if (!system.isInternal(this)) {
      system.events().publish(event);
    }
  }
}
