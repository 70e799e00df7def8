package dev.talma.examples.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The options and the other arguments of a command line. An option has the form `--option VALUE`
/// or `--option=VALUE`, may come several times, and may stand anywhere. After `--`, all arguments
/// are words and not options. An argument with only one dash is not an option, because a message
/// may contain negative numbers.
///
/// @param options the values of each given option; an empty list if the option takes no value
/// @param rest the arguments that are not options, in their order
record CommandLine(Map<String, List<String>> options, List<String> rest) {

  /// {@return the given arguments, separated into options and other arguments}
  ///
  /// @param arguments the arguments
  /// @param valued the options that take a value, without the dashes
  /// @param flags the options that take no value, without the dashes
  /// @throws UsageException if an option is unknown, or if an option that needs a value has none
  static CommandLine parse(List<String> arguments, Set<String> valued, Set<String> flags)
      throws UsageException {
    Map<String, List<String>> options = new HashMap<>();
    List<String> rest = new ArrayList<>();
    Deque<String> left = new ArrayDeque<>(arguments);
    while (!left.isEmpty()) {
      String argument = left.pop();
      if (argument.equals("--")) {
        rest.addAll(left);
        break;
      }
      if (!argument.startsWith("--")) {
        rest.add(argument);
        continue;
      }
      int equals = argument.indexOf('=');
      String name = equals < 0 ? argument.substring(2) : argument.substring(2, equals);
      if (flags.contains(name)) {
        if (equals >= 0) {
          throw new UsageException("--" + name + " takes no value");
        }
        List<String> _ = options.computeIfAbsent(name, _ -> new ArrayList<>());
      } else if (valued.contains(name)) {
        if (equals < 0 && (left.isEmpty() || left.peek().startsWith("--"))) {
          throw new UsageException("--" + name + " needs a value");
        }
        String value = equals < 0 ? left.pop() : argument.substring(equals + 1);
        options.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
      } else {
        throw new UsageException("unknown option --" + name);
      }
    }
    return new CommandLine(Map.copyOf(options), List.copyOf(rest));
  }

  /// {@return whether an option was given}
  boolean has(String name) {
    return options.containsKey(name);
  }

  /// {@return the values of an option, in the order of the arguments}
  List<String> all(String name) {
    return options.getOrDefault(name, List.of());
  }

  /// {@return the value of an option that may be given at most once}
  Optional<String> find(String name) throws UsageException {
    List<String> values = all(name);
    if (values.size() > 1) {
      throw new UsageException("--" + name + " is given " + values.size() + " times");
    }
    return values.stream().findFirst();
  }

  /// {@return the value of an option that must be given exactly once}
  String get(String name) throws UsageException {
    return find(name).orElseThrow(() -> new UsageException("--" + name + " is missing"));
  }

  /// Throws an exception if there are arguments besides the options.
  void noRest() throws UsageException {
    if (!rest.isEmpty()) {
      throw new UsageException("what is '" + rest.getFirst() + "' for?");
    }
  }
}
