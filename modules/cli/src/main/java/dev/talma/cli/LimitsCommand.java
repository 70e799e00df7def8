package dev.talma.cli;

import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.inspect.StoredLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "limits", description = "Lists and changes the limits of workflows.")
final class LimitsCommand {

  @Command(description = "Lists the limits with their bounds, permits and backlogs.")
  void list(@Mixin StoreOptions database, @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      output.table(
          StoredLimit.all(store).stream().map(LimitsCommand::fields).toList(),
          "The store has no limits.",
          "name",
          "permits",
          "waiting",
          "running",
          "runningPerKey",
          "rate",
          "ratePerKey",
          "asInCode");
    }
  }

  private static ResultFields fields(StoredLimit limit) {
    ResultFields fields =
        new ResultFields()
            .and("name", limit.name())
            .and("permits", limit.permits())
            .and("waiting", limit.waiting());
    fields.values().putAll(limit.bounds());
    return fields.and("asInCode", limit.bounds().equals(limit.declared()));
  }

  @Command(description = "Changes the bounds of a limit. The value none removes one.")
  int set(
      @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--running", paramLabel = "N", description = "Concurrency limit; 0 pauses.")
          Optional<String> running,
      @Option(names = "--running-per-key", paramLabel = "N", description = "The same for each key.")
          Optional<String> runningPerKey,
      @Option(names = "--rate", paramLabel = "N/TIME", description = "Rate limit, such as 100/1m.")
          Optional<String> rate,
      @Option(
              names = "--rate-per-key",
              paramLabel = "N/TIME",
              description = "The same for each key.")
          Optional<String> ratePerKey,
      @Mixin StoreOptions database,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    Map<String, String> bounds = new HashMap<>();
    running.ifPresent(it -> bounds.put("running", it));
    runningPerKey.ifPresent(it -> bounds.put("runningPerKey", it));
    rate.ifPresent(it -> bounds.put("rate", it));
    ratePerKey.ifPresent(it -> bounds.put("ratePerKey", it));
    if (bounds.isEmpty()) {
      throw CommandFailure.wrongUse("Name a bound, such as --running 10 or --rate 100/1m");
    }
    try (StoreAdmin store = database.open()) {
      StoredLimit limit = StoredLimit.read(store, name).orElseThrow(() -> unknown(store, name));
      return requests.make(
          List.of(new InterventionClient.Change(limit.change(bounds, InterventionClient.BY), name)),
          store,
          output);
    } catch (IllegalArgumentException wrong) {
      throw CommandFailure.wrongUse(String.valueOf(wrong.getMessage()));
    }
  }

  private static CommandFailure unknown(StoreAdmin store, String name) {
    return CommandFailure.notFound(
        "The store has no limit %s. Its limits are %s"
            .formatted(name, StoredLimit.all(store).stream().map(StoredLimit::name).toList()));
  }
}
