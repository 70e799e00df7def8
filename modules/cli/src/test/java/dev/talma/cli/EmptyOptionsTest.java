package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.OptionSpec;

/// A script passes `--name "$TENANT"`, and the variable is not set.
class EmptyOptionsTest {
  private static Stream<CommandLine> commands(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command)
        : command.getSubcommands().values().stream().flatMap(EmptyOptionsTest::commands);
  }

  @Test
  void eachCommandRejectsEachOptionWithoutAValueBeforeItRuns() {
    List<String> rejected = new ArrayList<>();
    for (CommandLine command : commands(TalmaCli.commandLine()).toList()) {
      for (OptionSpec option : command.getCommandSpec().options()) {
        if (option.arity().max() == 0
            || List.of("--after", "--reason").contains(option.longestName())) {
          continue;
        }
        for (String empty : List.of("", " ")) {
          Run run = Run.of(arguments(command, option, empty).toArray());
          run.fails(ExitCode.USAGE, option.longestName());
          if (run.err().contains("The value of " + option.longestName() + " is empty")) {
            rejected.add(command.getCommandName() + " " + option.longestName());
          }
        }
      }
    }
    assertTrue(
        rejected.containsAll(List.of("all --name", "all --cause", "retry-all --error")),
        rejected::toString);
  }

  private static List<String> arguments(CommandLine command, OptionSpec option, String value) {
    var arguments = new ArrayList<>(List.of(command.getCommandSpec().qualifiedName().split(" ")));
    arguments.removeFirst();
    for (var parameter : command.getCommandSpec().positionalParameters()) {
      Object[] constants = parameter.type().getEnumConstants();
      arguments.add(constants == null ? "1" : constants[0].toString());
    }
    for (OptionSpec other : command.getCommandSpec().options()) {
      if (other.required() && !other.equals(option)) {
        arguments.addAll(List.of(other.longestName(), "1"));
      }
    }
    arguments.addAll(List.of(option.longestName(), value));
    return arguments;
  }

  @Test
  void callWithoutItsNameIsRejected() {
    var options = new WorkflowFilterOptions();
    new CommandLine(options).parseArgs("--not-at", "step ");
    assertThrows(CommandFailure.class, options::position);
  }
}
