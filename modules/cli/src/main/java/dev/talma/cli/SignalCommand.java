package dev.talma.cli;

import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.workflow.inspect.Inspection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "signal", description = "Sends a signal that the workflow's type allows.")
final class SignalCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "TYPE")
  private String type = "";

  @Parameters(index = "1", paramLabel = "NAME")
  private String name = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "MESSAGE",
      description =
          "The simple name of its class. Without it, prints each allowed class with an example.")
  private Optional<String> message = Optional.empty();

  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "JSON",
      description = "The fields of the record; {} by default.")
  private String json = "{}";

  @Option(
      names = "--id",
      paramLabel = "ID",
      description =
          "Makes a repeat harmless, because a workflow takes each id once. By default, a new id.")
  private String id = "operator-" + UUID.randomUUID().toString().substring(0, 8);

  @Mixin private StoreOptions database = new StoreOptions();
  @Mixin private InterventionClient requests = new InterventionClient();
  @Mixin private ResultPrinter output = new ResultPrinter();

  @Override
  public Integer call() throws InterruptedException {
    var workflow = new ActorId(type, name);
    try (StoreAdmin store = database.open()) {
      WorkflowsCommand.require(Inspection.read(store, workflow).flatMap(it -> it.whyRepeated(id)));
      WorkflowsCommand.require(WorkflowsCommand.head(store, workflow).whyNotOpen());
      if (message.isEmpty()) {
        return printExamples(store);
      }
      Intervention signal =
          Intervention.signal(workflow, id, message.get(), json, InterventionClient.BY);
      return send(signal, store);
    }
  }

  /// Withdraws the request at Ctrl-C. Otherwise, the next program that can send signals would take it,
  /// perhaps days after the operator has settled the matter in another way.
  private int send(Intervention signal, StoreAdmin store) throws InterruptedException {
    var withdrawal = new Thread(() -> output.remark(withdraw(signal, store)));
    Runtime.getRuntime().addShutdownHook(withdrawal);
    try {
      var change = new InterventionClient.Change(signal, name, Optional.of(id));
      return requests.make(List.of(change), store, output);
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(withdrawal);
      } catch (IllegalStateException _) {
        withdrawal.join(); // the JVM shuts down, and the hook still needs the store
      }
    }
  }

  private String withdraw(Intervention signal, StoreAdmin store) {
    try {
      if (store.remove(signal)) {
        return "The request is withdrawn, so the signal is not sent.";
      }
    } catch (StoreException _) {
      // The request may still be there.
    }
    return "The program may have sent the signal, or may still send it. A repeat is safe only with --id "
        + id;
  }

  private int printExamples(StoreAdmin store) throws InterruptedException {
    Intervention question = Operation.Verb.LIST_SIGNALS.of(type, InterventionClient.BY, name);
    Optional<List<String>> answer =
        requests.ask(new InterventionClient.Change(question, name), store, output);
    if (answer.isEmpty()) {
      return 1;
    }
    if (!answer.get().getFirst().equals(Operation.SIGNALS)) {
      throw CommandFailure.failed(answer.get().getFirst());
    }
    List<String[]> signals = answer.get().stream().skip(1).map(it -> it.split(" ", 2)).toList();
    output.result(
        signals.stream()
            .map(it ->
                new ResultFields()
                    .and("message", it[0])
                    .and("example", new ResultFields.Json(it[1])))
            .toList(),
        signals.stream().map(it -> it[0] + " '" + it[1] + "'").toList());
    return 0;
  }
}
