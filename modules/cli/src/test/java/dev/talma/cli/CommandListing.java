package dev.talma.cli;

import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Lists the commands, options and parameters, as lines of the form `command: fact`. A script can
/// rely on each line, so a later version must have the line, too. Lines with [#NEEDS] are duties of
/// the script instead, so a later version must not add one to a released command.
final class CommandListing {
  static final String NEEDS = ": needs ";

  private final SortedSet<String> lines = new TreeSet<>();

  private CommandListing() {}

  /// Prints the listing. `docs/contributors/releasing.md` has the command.
  public static void main(String[] args) {
    lines().forEach(System.out::println);
  }

  static SortedSet<String> lines() {
    CommandListing listing = new CommandListing();
    listing.list("talma", TalmaCli.commandLine().getCommandSpec());
    return listing.lines;
  }

  private void list(String command, CommandSpec spec) {
    lines.add(command + ": exists");
    for (OptionSpec option : spec.options()) {
      for (String name : option.names()) {
        list(command, name, option);
      }
    }
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      list(command, "parameter " + parameter.index(), parameter);
    }
    spec.subcommands().forEach((name, each) -> list(command + " " + name, each.getCommandSpec()));
  }

  private void list(String command, String name, ArgSpec argument) {
    String takes = command + ": takes " + name;
    lines.add(argument.arity().max() == 0 ? takes : takes + " with a value");
    if (argument.isMultiValue()) {
      lines.add(takes + " many times");
    }
    if (argument.completionCandidates() != null) {
      argument.completionCandidates().forEach(value -> lines.add(takes + " with " + value));
    }
    if (argument.required()) {
      lines.add(command + NEEDS + name);
    }
  }
}
