package dev.talma.cli;

import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Intervention.Action;
import dev.talma.durable.StoreAdmin;
import dev.talma.observer.StoredWorkflow;
import dev.talma.observer.StoredWorkflow.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "workflows",
    description = "Lists, shows and ends workflows, and skips a stuck undo.")
final class WorkflowsCommand {
  private static final int ALL_EVENTS = Integer.MAX_VALUE - 1;

  /// The labels of stored workflows.
  enum Phase {
    RUNNING,
    WAITING,
    STUCK,
    DONE,
    FAILED,
    CANCELLED,
    ABANDONED
  }

  @Command(description = "Lists workflows by type and name.")
  void list(
      @Parameters(paramLabel = "TYPE", arity = "0..1", description = "By default, all types.")
          Optional<String> type,
      @Mixin Database database,
      @Option(
              names = "--phase",
              paramLabel = "PHASE",
              description = "One of ${COMPLETION-CANDIDATES}.")
          Optional<Phase> phase,
      @Option(
              names = "--after",
              paramLabel = "NAME",
              defaultValue = "",
              description = "Begins after this name.")
          String after,
      @Mixin Limit limit,
      @Mixin Output output) {
    if (type.isEmpty() && !after.isEmpty()) {
      throw CommandFailure.wrongUse("--after needs a TYPE");
    }
    try (StoreAdmin store = database.open()) {
      List<String> known = types(store);
      if (type.isPresent() && !known.contains(type.get())) {
        throw CommandFailure.notFound(
            "The store has no workflow of the type %s. Its types are %s"
                .formatted(type.get(), known));
      }
      List<String> types = type.map(List::of).orElse(known);
      Optional<String> label = phase.map(Phase::name);
      output.table(
          limit.read(n -> rows(store, types, label, after, n), output, "TYPE and --after"),
          "There is no such workflow.",
          "type",
          "name",
          "phase",
          "changed",
          "detail");
    }
  }

  private static List<String> types(StoreAdmin store) {
    List<String> phases = Stream.of(Phase.values()).map(Phase::name).toList();
    return store.groups(1).stream()
        .filter(group -> group.label().filter(phases::contains).isPresent())
        .map(StoreAdmin.Group::type)
        .distinct()
        .toList();
  }

  private static List<Fields> rows(
      StoreAdmin store, List<String> types, Optional<String> label, String after, int limit) {
    List<Fields> rows = new ArrayList<>();
    for (String type : types) {
      for (StoreAdmin.Row row : store.actors(type, label, after, limit - rows.size())) {
        rows.add(
            new Fields()
                .and("type", type)
                .and("name", row.actor().name())
                .and("phase", row.label())
                .and("changed", row.changed())
                .and("detail", row.state().flatMap(Status::of).map(Status::detail)));
      }
    }
    return rows;
  }

  @Command(description = "Shows where a workflow stands, and its timeline.")
  void show(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Mixin Database database,
      @Mixin Output output) {
    try (StoreAdmin store = database.open()) {
      StoredWorkflow workflow = find(store, new ActorId(type, name), ALL_EVENTS);
      Status status = workflow.status();
      output.details(
          new Fields()
              .and("type", type)
              .and("name", name)
              .and("phase", status.phase())
              .and("detail", status.detail())
              .and("until", status.until())
              .and("cancelled", status.isCancelled())
              .and("result", workflow.result().map(Fields.Json::new))
              .and(
                  "timeline", workflow.timeline().stream().map(WorkflowsCommand::fields).toList()));
    }
  }

  private static Fields fields(StoredWorkflow.Event event) {
    Object value = event.outcome().equals("ok") ? new Fields.Json(event.value()) : event.value();
    return new Fields()
        .and("number", event.number())
        .and("kind", event.kind())
        .and("name", event.name())
        .and("outcome", event.outcome())
        .and("value", Optional.of(value).filter(_ -> !event.value().isEmpty()));
  }

  @Command(description = "Lets the running program cancel a workflow, whose undos then run.")
  int cancel(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Mixin Database database,
      @Mixin Requests requests,
      @Mixin Output output)
      throws InterruptedException {
    ActorId workflow = new ActorId(type, name);
    try (StoreAdmin store = database.open()) {
      StoredWorkflow before = findOpen(store, workflow);
      if (before.timeline().stream().anyMatch(event -> event.kind().equals("pivot"))) {
        throw CommandFailure.failed(
            "The workflow " + workflow + " has passed its point of no return, and goes on");
      }
      if (before.timeline().getLast().outcome().equals("stuck")) {
        throw CommandFailure.failed(
            "The workflow %s runs its undos already, and is stuck at the undo \"%s\". Repair its cause, or call skip-undo"
                .formatted(workflow, before.timeline().getLast().name()));
      }
      // A stuck workflow may be cancelled a second time, so the mark alone says nothing.
      BooleanSupplier isDone =
          () ->
              find(store, workflow, 1).status().isCancelled()
                  && store.requested().stream()
                      .noneMatch(it -> it.type().equals(type) && it.name().equals(name));
      var change = new Requests.Change(Action.CANCEL, type, name, isDone);
      int exit = requests.make(List.of(change), store, output);
      if (exit == 0 && find(store, workflow, 1).status().phase().equals("STUCK")) {
        output.remark(
            "The workflow is still stuck. Its undos run unless its code differs from its journal; abandon ends it at once.");
      }
      return exit;
    }
  }

  @Command(description = "Lets the running program end a workflow at once, without its undos.")
  int abandon(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Mixin Database database,
      @Mixin Requests requests,
      @Mixin Output output)
      throws InterruptedException {
    ActorId workflow = new ActorId(type, name);
    try (StoreAdmin store = database.open()) {
      StoredWorkflow _ = findOpen(store, workflow);
      BooleanSupplier isDone = () -> find(store, workflow, 1).status().phase().equals("ABANDONED");
      var change = new Requests.Change(Action.ABANDON, type, name, isDone);
      return requests.make(List.of(change), store, output);
    }
  }

  @Command(
      name = "skip-undo",
      description = "Lets the running program skip the undo at which a workflow is stuck.")
  int skipUndo(
      @Parameters(paramLabel = "TYPE") String type,
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "UNDO") String undo,
      @Mixin Database database,
      @Mixin Requests requests,
      @Mixin Output output)
      throws InterruptedException {
    ActorId workflow = new ActorId(type, name);
    try (StoreAdmin store = database.open()) {
      StoredWorkflow before = findOpen(store, workflow);
      StoredWorkflow.Event last = before.timeline().getLast();
      if (!last.outcome().equals("stuck") || !last.name().equals(undo)) {
        throw CommandFailure.failed(
            "The workflow %s is not stuck at the undo \"%s\". It is %s: %s"
                .formatted(workflow, undo, before.status().phase(), before.status().detail()));
      }
      BooleanSupplier isDone =
          () ->
              find(store, workflow, ALL_EVENTS).timeline().stream()
                  .anyMatch(it -> it.number() >= last.number() && it.outcome().equals("skipped"));
      Intervention skip = Intervention.skipUndo(type, name, undo, "");
      var change = new Requests.Change(skip.action(), type, skip.name(), isDone);
      return requests.make(List.of(change), store, output);
    }
  }

  private static StoredWorkflow findOpen(StoreAdmin store, ActorId workflow) {
    StoredWorkflow found = find(store, workflow, ALL_EVENTS);
    if (!found.status().isOpen()) {
      throw CommandFailure.failed(
          "The workflow " + workflow + " has ended as " + found.status().phase());
    }
    return found;
  }

  private static StoredWorkflow find(StoreAdmin store, ActorId workflow, int events) {
    return StoredWorkflow.read(store, workflow, events)
        .orElseThrow(() -> CommandFailure.notFound("The store has no workflow " + workflow));
  }
}
