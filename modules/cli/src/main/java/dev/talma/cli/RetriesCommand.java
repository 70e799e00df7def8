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
      int exitCode = requests.make(List.of(change), store, output);
      if (exitCode == 0) {
        output.remark(
            "The release is stored, and each node follows it within about 5 s. It is unknown whether any retry was waiting.");
      }
      return exitCode;
    }
  }
}
