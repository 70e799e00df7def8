package dev.talma.cli;

import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "projections", description = "Skips the failing event of a projection.")
final class ProjectionsCommand {

  @Command(description = "Skips the event at which a projection fails.")
  int skip(
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "POSITION", description = "The problem in the log names it.")
          long position,
      @Mixin StoreOptions database,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    try (StoreAdmin store = database.open()) {
      var change =
          new InterventionClient.Change(
              Intervention.skipEvent(name, position, InterventionClient.BY), name);
      return requests.make(List.of(change), store, output);
    }
  }
}
