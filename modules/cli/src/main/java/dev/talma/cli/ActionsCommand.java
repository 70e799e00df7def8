package dev.talma.cli;

import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.workflow.inspect.CancelOutcome;
import dev.talma.workflow.inspect.Inspection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "actions", description = "Shows what operators have done.")
final class ActionsCommand {
  private static final int MOST_OF_WORKFLOW = 1_000;

  @Command(description = "Lists the actions of operators, the newest first.")
  void list(
      @Mixin StoreOptions database, @Mixin ListLimitOption limit, @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      output.table(
          limit.read(n -> last(store, Optional.empty(), n), output, "--limit").stream()
              .map(ActionsCommand::fields)
              .toList(),
          "No action is recorded.",
          "time",
          "operator",
          "verb",
          "actor",
          "outcome",
          "reason");
    }
  }

  @Command(description = "Shows the actions for an actor or a workflow, also after its deletion.")
  void show(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Mixin StoreOptions database,
      @Mixin ListLimitOption limit,
      @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      var actor = new ActorId(type, name);
      List<ActionLog.Entry> found =
          limit.read(n -> last(store, Optional.of(actor), n), output, "--limit");
      if (found.isEmpty()) {
        throw CommandFailure.notFound("No action is recorded for " + actor);
      }
      output.details(
          new ResultFields().and("type", type).and("name", name).and("actions", blocks(found)));
    }
  }

  /// {@return the actions for a workflow} A role from before their table may still see the workflow.
  static ResultFields.Blocks of(
      Inspection workflow, ActorId id, StoreAdmin store, ResultPrinter output) {
    try {
      List<ActionLog.Entry> found = last(store, Optional.of(id), MOST_OF_WORKFLOW);
      if (found.size() == MOST_OF_WORKFLOW) {
        output.remark("These are the last actions. Use actions show --limit for earlier ones.");
      }
      return blocks(found.stream().filter(workflow::isObjectOf).toList());
    } catch (StoreException refused) {
      output.remark("The actions of operators are not shown. " + refused.getMessage());
      return blocks(List.of());
    }
  }

  private static List<ActionLog.Entry> last(StoreAdmin store, Optional<ActorId> actor, int limit) {
    return store
        .actions()
        .map(it -> CancelOutcome.applyTo(it.last(actor, limit), store))
        .orElse(List.of());
  }

  private static ResultFields.Blocks blocks(List<ActionLog.Entry> newestFirst) {
    return new ResultFields.Blocks(
        newestFirst.reversed().stream().map(ActionsCommand::fields).toList());
  }

  private static ResultFields fields(ActionLog.Entry action) {
    return new ResultFields()
        .and("time", action.time())
        .and("operator", action.operator())
        .and("verb", action.verb())
        .and("actor", action.actor())
        .and("what", action.what())
        .and("reason", action.reason())
        .and("before", action.before())
        .and("outcome", action.outcome().name().toLowerCase(Locale.ROOT))
        .and("refusal", action.refusal())
        .and(
            ResultPrinter.TRACE,
            Optional.of(action.trace()).filter(it -> !it.isEmpty()).map(ResultFields.Lines::new));
  }
}
