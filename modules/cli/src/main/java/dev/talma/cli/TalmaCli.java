package dev.talma.cli;

import dev.talma.TalmaException;
import dev.talma.admin.Release;
import dev.talma.plumbing.ConfiguredPath;
import dev.talma.spi.PlainText;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/// The main class of `talma-cli.jar`. The commands work on the cluster and the database of any
/// program, and need none of its classes.
@Command(
    name = "talma",
    description = "Inspects and repairs a Talma cluster and its stored work.",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    versionProvider = TalmaCli.Version.class,
    usageHelpWidth = 100,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:the command has failed",
      "2:the command line is wrong",
      "3:there is no such actor, workflow, limit, job or parked work"
    })
public final class TalmaCli {
  private static final List<Class<?>> COMMANDS =
      List.of(
          MembersCommand.class,
          ActorsCommand.class,
          ObserveCommand.class,
          CertCommand.class,
          StateCommand.class,
          ParkedCommand.class,
          WorkflowsCommand.class,
          LimitsCommand.class,
          RetriesCommand.class,
          JobsCommand.class,
          ActionsCommand.class,
          ProjectionsCommand.class,
          MessagesCommand.class,
          SqlCommand.class,
          NewCommand.class);

  /// A loop over pages begins with an empty position, and a reason selects nothing.
  private static final List<String> MAY_BE_EMPTY = List.of("--after", "--reason");

  private TalmaCli() {}

  /// Runs a command, and ends the JVM with its exit code.
  ///
  /// @param args the command line
  public static void main(String[] args) {
    CommandLine command = commandLine(args);
    // Without a locale, Java would print a question mark for each other character.
    if (System.out.charset().equals(StandardCharsets.US_ASCII)) {
      command.setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
      command.setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    }
    try {
      System.exit(command.execute(ArgumentEncodingRepair.of(args, Path.of("/proc/self/cmdline"))));
    } catch (CommandFailure unreadable) {
      say(command, String.valueOf(unreadable.getMessage()));
      System.exit(unreadable.exitCode);
    }
  }

  /// Picocli needs longer to build all commands than most commands need to run. So if the arguments
  /// begin with a command, only that command is built. The help and the suggestions need all.
  static CommandLine commandLine(String... args) {
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(it -> args.length > 0 && it.getAnnotation(Command.class).name().equals(args[0]))
            .toList();
    var all = new CommandLine(new TalmaCli());
    for (Class<?> type : named.isEmpty() ? COMMANDS : named) {
      var command = new CommandLine(type);
      all.addSubcommand(command.setOverwrittenOptionsAllowed(type == NewCommand.class));
    }
    return all.setExpandAtFiles(false) // a name may begin with @
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Path.class, text -> ConfiguredPath.of(Path.of(text)))
        .setExecutionStrategy(parsed -> {
          parsed.asCommandLineList().forEach(TalmaCli::requireValues);
          return new CommandLine.RunLast().execute(parsed);
        })
        .setParameterExceptionHandler((wrong, _) -> refuse(wrong))
        .setExecutionExceptionHandler((failure, command, _) -> fail(failure, command));
  }

  /// An unset variable of a script must not widen a selection, as in `--name "$TENANT"`.
  private static void requireValues(CommandLine command) {
    for (OptionSpec option : command.getParseResult().matchedOptions()) {
      if (!MAY_BE_EMPTY.contains(option.longestName())
          && option.originalStringValues().stream().anyMatch(String::isBlank)) {
        throw new ParameterException(
            command,
            "The value of %s is empty, perhaps because a variable is not set. Give it a value, or leave the option out"
                .formatted(option.longestName()));
      }
    }
  }

  private static int refuse(ParameterException wrong) {
    CommandLine command = wrong.getCommandLine();
    PrintWriter err = command.getErr();
    say(command, String.valueOf(wrong.getMessage()));
    if (!UnmatchedArgumentException.printSuggestions(wrong, err)) {
      command.usage(err);
    }
    return ExitCode.USAGE;
  }

  /// Other exceptions are bugs, and picocli prints their stacks.
  private static int fail(Exception failure, CommandLine command) throws Exception {
    switch (failure) {
      case CommandFailure _, TalmaException _, IllegalArgumentException _ ->
          say(command, String.valueOf(failure.getMessage()));
      case UncheckedIOException e -> say(command, e.getMessage() + ": " + e.getCause());
      default -> throw failure;
    }
    return failure instanceof CommandFailure known ? known.exitCode : ExitCode.SOFTWARE;
  }

  private static void say(CommandLine command, String text) {
    command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + PlainText.of(text));
    command.getErr().flush();
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = TalmaCli.class.getPackage().getImplementationVersion();
      return new String[] {
        "talma-cli " + Objects.requireNonNullElse(version, "(not from a jar)"),
        "Talma release " + Release.CURRENT
      };
    }
  }
}
