package dev.talma.cli;

import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "retries", description = "Releases the retries that wait for a lane.")
final class RetriesCommand {

  @Command(description = "Starts all retries of a type that wait for a lane.")
  int release(
      @Parameters(paramLabel = "TYPE") String type,
      @Mixin StoreOptions database,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    try (StoreAdmin store = database.open()) {
      var change =
          new InterventionClient.Change(
              Intervention.releaseRetries(type, InterventionClient.BY), type);
      return requests.make(List.of(change), store, output);
    }
  }
}
