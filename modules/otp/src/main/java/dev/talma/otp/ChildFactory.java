package dev.talma.otp;

import dev.talma.Actor;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Makes the actor for each start of a supervisor's child.
///
/// @param <M> the type of the child's messages
final class ChildFactory<M> {
  private final String kind;
  private final ChildType type;
  private final boolean hasInit;
  private final Function<Start.Report, Actor<M>> make;

  private ChildFactory(
      String kind, ChildType type, boolean hasInit, Function<Start.Report, Actor<M>> make) {
    this.kind = kind;
    this.type = type;
    this.hasInit = hasInit;
    this.make = make;
  }

  /// A child that is not a supervisor, and reports when its `init` has returned.
  static <M> ChildFactory<M> worker(String kind, Function<Start.Report, Actor<M>> make) {
    return new ChildFactory<>(kind, ChildType.WORKER, /* hasInit= */ true, make);
  }

  /// A child that is a supervisor, and reports when all its own children have started.
  static <M> ChildFactory<M> supervisor(String kind, Function<Start.Report, Actor<M>> make) {
    return new ChildFactory<>(kind, ChildType.SUPERVISOR, /* hasInit= */ true, make);
  }

  /// A child that does not report when its initialization has ended.
  static <M> ChildFactory<M> loop(Actor<M> actor) {
    return new ChildFactory<>("actor", ChildType.WORKER, /* hasInit= */ false, _ -> actor);
  }

  ChildFactory<M> changed(UnaryOperator<Actor<M>> change) {
    return new ChildFactory<>(kind, type, hasInit, report -> change.apply(make.apply(report)));
  }

  ChildType type() {
    return type;
  }

  boolean hasInit() {
    return hasInit;
  }

  Actor<M> actor(Start.Report report) {
    return make.apply(report);
  }

  /// {@return the kind of the child, such as `server`}
  @Override
  public String toString() {
    return kind;
  }
}
