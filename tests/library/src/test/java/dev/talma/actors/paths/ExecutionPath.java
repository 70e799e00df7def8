package dev.talma.actors.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One way to run a case.
record ExecutionPath(ActorStyle style, ActorPlace place, ValueKind kind, Caller caller) {
  /// Who makes the asks of the client.
  enum Caller {
    THREAD,
    /// Each ask is the `flow.ask` of a new workflow.
    WORKFLOW
  }

  /// {@return all paths, the plainest first}
  static List<ExecutionPath> all() {
    List<ExecutionPath> all = new ArrayList<>();
    for (Caller caller : Caller.values()) {
      for (ActorPlace place : ActorPlace.values()) {
        for (ActorStyle style : ActorStyle.values()) {
          for (ValueKind kind : ValueKind.values()) {
            all.add(new ExecutionPath(style, place, kind, caller));
          }
        }
      }
    }
    return all.stream().filter(it -> it.caller == Caller.THREAD || it.suitsWorkflow()).toList();
  }

  /// `flow.ask` needs a durable actor. A workflow costs more than the actor that it asks, so it meets
  /// each style at one place, and one style at each place.
  private boolean suitsWorkflow() {
    return isDurable() && is(ActorPlace.DURABLE, ActorStyle.STATEFUL);
  }

  /// Whether this path has at least one of these styles, places, kinds or callers.
  boolean is(Enum<?>... some) {
    return Stream.of(some).anyMatch(it -> it == style || it == place || it == kind || it == caller);
  }

  boolean isNamed() {
    return place != ActorPlace.SPAWNED;
  }

  boolean isDurable() {
    return place.isDurable;
  }

  boolean isOtp() {
    return is(ActorStyle.SERVER, ActorStyle.MACHINE);
  }

  /// Whether the actor keeps its state in a variable, and calls `ctx.save`.
  boolean savesItself() {
    return is(ActorStyle.LOOP, ActorStyle.HANDLER);
  }

  boolean isMoved() {
    return place.topology == ActorPlace.Topology.DEPLOYS;
  }

  boolean isInCluster() {
    return place.topology.isCluster();
  }

  /// Whether Talma checks what a move would lose.
  boolean canMove() {
    return isInCluster() || is(ActorPlace.TRIAL);
  }

  /// Whether the initialization code runs again between the steps of the client.
  boolean startsAgain() {
    return isMoved() || is(ActorPlace.TRIAL, ActorPlace.PASSIVATED, ActorPlace.RESTARTED);
  }

  boolean hasMutableState() {
    return is(ValueKind.MUTABLE, ValueKind.BEAN);
  }

  boolean hasMutableValues() {
    return kind != ValueKind.IMMUTABLE;
  }

  @Override
  public String toString() {
    return style + "/" + place + "/" + kind + "/" + caller;
  }
}
