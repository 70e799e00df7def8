package dev.talma.workflows.laws;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A program, and what happens to it. Its text is the Java that makes it.
///
/// @param seed chooses the faults of the simulation; 0 for none
record History(List<Op> body, Set<Option> options, List<Action> actions, long seed) {
  enum Option {
    /// An order is cancelled after 40 s.
    DEADLINE,
    HELP,
    MAX_RUNNING,
    /// One order at a time has a permit.
    ORDER_LIMIT,
    /// Children have the limit of the orders, too.
    SHARED_LIMIT,
    /// Two more orders run beside the one that the operator works on.
    CROWD,
    /// The deploy adds a field to the class of some results.
    NEW_FIELD,
    /// The deploy renames a field of that class.
    RENAMED_FIELD,
    /// The deploy renames the limit of the bank.
    RENAMED_LIMIT
  }

  enum Verb {
    CANCEL,
    RETRY,
    FORK,
    SKIP,
    DELIVER,
    PAUSE,
    RESUME,
    DEPLOY,
    /// Ends the troubles of the steps.
    REPAIR
  }

  /// @param delay the seconds since the action before
  /// @param child the child that is meant; the empty text for the order
  /// @param step the step of a fork
  record Action(int delay, Verb verb, String child, String step) {
    @Override
    public String toString() {
      Stream<String> names =
          step.isEmpty() ? Stream.of(child).filter(it -> !it.isEmpty()) : Stream.of(child, step);
      return Op.call("after", Stream.concat(Stream.of(delay, verb), names).toList());
    }
  }

  static History order(Op... body) {
    return new History(List.of(body), Set.of(), List.of(), 0);
  }

  History with(Option... values) {
    return new History(body, Set.of(values), actions, seed);
  }

  /// @param names the child, and the step of a fork
  History after(int delay, Verb verb, String... names) {
    var action =
        new Action(delay, verb, names.length > 0 ? names[0] : "", names.length > 1 ? names[1] : "");
    return new History(
        body, options, Stream.concat(actions.stream(), Stream.of(action)).toList(), seed);
  }

  History faults(long value) {
    return new History(body, options, actions, value);
  }

  boolean has(Option option) {
    return options.contains(option);
  }

  /// {@return the code of a child; for the empty text, of the order}
  List<Op> bodyOf(String child) {
    return Op.all(body)
        .flatMap(op ->
            op instanceof Op.Child it && it.name().equals(child) ? Stream.of(it) : Stream.of())
        .findFirst()
        .map(Op.Child::body)
        .orElse(body);
  }

  @Override
  public String toString() {
    return body.stream()
            .map(Op::toString)
            .collect(Collectors.joining(",\n    ", "order(\n    ", ")"))
        + (options.isEmpty() ? "" : "\n  ." + Op.call("with", options.stream().sorted().toList()))
        + actions.stream().map(it -> "\n  ." + it).collect(Collectors.joining())
        + (seed == 0 ? "" : "\n  .faults(" + seed + "L)");
  }
}
