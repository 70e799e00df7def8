package dev.talma.workflows.laws;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A statement of a generated workflow. Its text is the Java that makes it.
sealed interface Op {

  /// A step, an ask or a parallel step.
  ///
  /// @param base the earlier step on which this one rests, and whose undo takes both back; else
  ///   the empty text
  record Step(String name, Set<Trait> traits, String base) implements Op {
    boolean is(Trait trait) {
      return traits.contains(trait);
    }

    boolean hasFreeUndo() {
      return is(Trait.UNDO_BEFORE) || is(Trait.UNDO_AFTER);
    }

    boolean hasUndo() {
      return is(Trait.UNDO) || hasFreeUndo();
    }

    Step restingOn(String step) {
      return new Step(name, traits, step);
    }

    Step toggling(Trait trait) {
      Set<Trait> other = EnumSet.noneOf(Trait.class);
      other.addAll(traits);
      boolean _ = other.remove(trait) || other.add(trait);
      return new Step(name, other, base);
    }

    @Override
    public String toString() {
      return call("step", Stream.concat(Stream.of(name), traits.stream().sorted()).toList())
          + (base.isEmpty() ? "" : "." + call("restingOn", List.of(base)));
    }
  }

  record Child(String name, List<Op> body) implements Op {
    @Override
    public String toString() {
      return call("child", Stream.concat(Stream.of(name), body.stream()).toList());
    }
  }

  enum Way {
    ALL,
    ANY,
    /// The race includes a timer of 3 s.
    ANY_OR_TIMER,
    ANY_OR_MESSAGE,
    CANCEL
  }

  /// Waits for promises, or cancels them. Names without a promise are left out.
  record Join(Way way, List<String> promises) implements Op {
    @Override
    public String toString() {
      return call("join", Stream.concat(Stream.of(way), promises.stream()).toList());
    }
  }

  record Pivot(String name) implements Op {
    @Override
    public String toString() {
      return call("pivot", List.of(name));
    }
  }

  record Sleep(int seconds) implements Op {
    @Override
    public String toString() {
      return call("sleep", List.of(seconds));
    }
  }

  /// Calls `askOnce` outside of a step.
  record Once(String name) implements Op {
    @Override
    public String toString() {
      return call("once", List.of(name));
    }
  }

  /// Runs steps in this order until the deploy, and then gives them to `flow.inOrder` in any order.
  record Loop(List<Step> steps) implements Op {
    @Override
    public String toString() {
      return call("loop", steps);
    }
  }

  enum Plain implements Op {
    RECEIVE,
    /// Sends a message outside of a step until the repair.
    SEND,
    /// Erases an actor outside of a step until the repair.
    ERASE,
    /// Throws a `WorkflowFailedException` in the first run.
    FAIL
  }

  /// A block whose exceptions the function swallows.
  ///
  /// @param isGreedy whether it catches `Exception`, and not only `StepFailedException`
  record Catch(boolean isGreedy, List<Op> body) implements Op {
    @Override
    public String toString() {
      return call(isGreedy ? "catchAll" : "catchFailure", body);
    }
  }

  /// Code that the deploy replaces.
  ///
  /// @param isGuarded whether the new code keeps the old one behind `flow.changed`
  record Deploy(boolean isGuarded, List<Op> before, List<Op> after) implements Op {
    @Override
    public String toString() {
      return "%s(%s, %s)"
          .formatted(
              isGuarded ? "changed" : "replaced", call("List.of", before), call("List.of", after));
    }
  }

  static Step step(String name, Trait... traits) {
    return new Step(name, Set.of(traits), "");
  }

  static Op child(String name, Op... body) {
    return new Child(name, List.of(body));
  }

  static Op join(Way way, String... promises) {
    return new Join(way, List.of(promises));
  }

  static Op pivot(String name) {
    return new Pivot(name);
  }

  static Op once(String name) {
    return new Once(name);
  }

  static Op loop(Step... steps) {
    return new Loop(List.of(steps));
  }

  static Op sleep(int seconds) {
    return new Sleep(seconds);
  }

  static Op catchAll(Op... body) {
    return new Catch(true, List.of(body));
  }

  static Op catchFailure(Op... body) {
    return new Catch(false, List.of(body));
  }

  static Op changed(List<Op> before, List<Op> after) {
    return new Deploy(true, before, after);
  }

  static Op replaced(List<Op> before, List<Op> after) {
    return new Deploy(false, before, after);
  }

  /// {@return the statements, and all statements inside of them}
  static Stream<Op> all(List<Op> body) {
    return body.stream().flatMap(op -> Stream.concat(Stream.of(op), all(inside(op))));
  }

  private static List<Op> inside(Op op) {
    return switch (op) {
      case Child child -> child.body;
      case Catch block -> block.body;
      case Loop loop -> List.copyOf(loop.steps);
      case Deploy deploy -> Stream.concat(deploy.before.stream(), deploy.after.stream()).toList();
      default -> List.of();
    };
  }

  static String call(String method, Collection<?> arguments) {
    return arguments.stream()
        .map(it -> it instanceof String ? "\"" + it + "\"" : it.toString())
        .collect(Collectors.joining(", ", method + "(", ")"));
  }
}
