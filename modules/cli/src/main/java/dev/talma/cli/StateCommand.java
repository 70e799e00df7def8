package dev.talma.cli;

import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Loaded;
import dev.talma.durable.RowStore;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import dev.talma.observer.stored.StoredMaps;
import dev.talma.observer.stored.StoredNames;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "state", description = "Shows or erases the stored data of durable actors.")
final class StateCommand {

  @Command(description = "Counts the stored actors of each type.")
  void types(@Mixin StoreOptions database, @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      output.table(
          store.groups(Integer.MAX_VALUE).stream()
              .map(it ->
                  new ResultFields()
                      .and("type", it.type())
                      .and("label", it.label())
                      .and("count", it.count()))
              .toList(),
          "The store has no actors.",
          "type",
          "label",
          "count");
    }
  }

  @Command(description = "Lists the stored actors of a type, with the beginning of their states.")
  void list(
      @Parameters(paramLabel = "TYPE") String type,
      @Mixin StoreOptions database,
      @Option(
              names = "--name",
              paramLabel = "TEXT",
              defaultValue = "",
              description = "Only the names that begin with this string.")
          String prefix,
      @Option(
              names = "--after",
              paramLabel = "NAME",
              defaultValue = "",
              description = "Begins after this name.")
          String after,
      @Mixin ListLimitOption limit,
      @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      List<StoreAdmin.Row> rows =
          limit.read(
              n -> StoredNames.page(store, type, prefix, after, n),
              output,
              "--after with the last name");
      if (rows.isEmpty() && after.isEmpty() && !prefix.isEmpty()) {
        throw CommandFailure.notFound(
            "No stored actor of the type %s has a name that begins with \"%s\""
                .formatted(type, prefix));
      }
      if (rows.isEmpty() && after.isEmpty()) {
        throw CommandFailure.notFound(
            "No actor of the type %s has stored data yet. The types with data are %s"
                .formatted(
                    type,
                    store.groups(1).stream().map(StoreAdmin.Group::type).distinct().toList()));
      }
      output.table(
          rows.stream().map(StateCommand::fields).toList(),
          "There are no further actors.",
          "name",
          "changed",
          "state");
    }
  }

  @Command(
      description =
          "Shows the state, the maps, the reminders and the unconfirmed messages of an actor.")
  void show(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Mixin StoreOptions database,
      @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      ActorId actor = new ActorId(type, name);
      Loaded data =
          store
              .read(actor)
              .orElseThrow(() -> CommandFailure.notFound("The store has no actor " + actor));
      output.details(
          new ResultFields()
              .and("type", type)
              .and("name", name)
              .and("revision", data.revision())
              .and("state", data.state().map(ResultFields.Json::new))
              .and("rows", StoredMaps.names(store, actor))
              .and(
                  "reminders",
                  data.timers().stream().map(it -> with(it, new ResultFields())).toList())
              .and("outbox", data.outbox().stream().map(StateCommand::fields).toList()));
    }
  }

  @Command(description = "Lists the rows in a stored map of an actor.")
  void rows(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "MAP") String map,
      @Mixin StoreOptions database,
      @Option(
              names = "--after",
              paramLabel = "KEY",
              defaultValue = "",
              description = "Begins after this key.")
          String after,
      @Mixin ListLimitOption limit,
      @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      ActorId actor = new ActorId(type, name);
      List<String> known = StoredMaps.names(store, actor);
      if (!known.contains(map)) {
        throw CommandFailure.notFound(
            "%s has no rows in the map %s. Its maps with rows are %s".formatted(actor, map, known));
      }
      var place = new RowStore.Key(actor, map, after);
      output.table(
          limit
              .read(n -> StoredMaps.page(store, place, n), output, "--after with the last key")
              .stream()
              .map(it ->
                  new ResultFields()
                      .and("key", it.key())
                      .and("value", new ResultFields.Json(it.json())))
              .toList(),
          "There are no further rows.",
          "key",
          "value");
    }
  }

  @Command(description = "Deletes all data of an actor or a workflow permanently.")
  int erase(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Mixin StoreOptions database,
      @Option(
              names = "--drop-messages",
              description =
                  "Also deletes the actor's messages that have not reached their receivers.")
          boolean dropsMessages,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    try (StoreAdmin store = database.open()) {
      ActorId actor = new ActorId(type, name);
      if (!store.hasData(actor)) {
        throw CommandFailure.notFound("The store has no data of " + actor);
      }
      Intervention erasure = Intervention.erase(actor, InterventionClient.BY);
      var change =
          new InterventionClient.Change(dropsMessages ? erasure.withOverride() : erasure, name);
      return requests.make(List.of(change), store, output);
    }
  }

  @Command(description = "Lists the next reminders of all actors.")
  void reminders(
      @Mixin StoreOptions database, @Mixin ListLimitOption limit, @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      output.table(
          limit.read(store::reminders, output, "--limit").stream()
              .map(it -> with(it.timer(), new ResultFields().and("actor", it.actor())))
              .toList(),
          "No actor has a reminder.",
          "actor",
          "key",
          "due",
          "period",
          "message");
    }
  }

  private static ResultFields fields(StoreAdmin.Row row) {
    return new ResultFields()
        .and("name", row.actor().name())
        .and("changed", row.changed())
        .and("state", row.state().map(ResultFields.Json::new));
  }

  private static ResultFields fields(StoredMessage message) {
    return new ResultFields()
        .and("receiver", message.target())
        .and("sent", message.sent())
        .and("message", new ResultFields.Json(message.message()));
  }

  private static ResultFields with(StoredTimer timer, ResultFields fields) {
    return fields
        .and("key", timer.key())
        .and("due", timer.due())
        .and("period", timer.period())
        .and("message", new ResultFields.Json(timer.message()));
  }
}
