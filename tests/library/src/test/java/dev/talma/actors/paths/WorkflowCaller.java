package dev.talma.actors.paths;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.WorkflowType;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Makes each ask of a client as the only step of a new workflow.
final class WorkflowCaller {
  private record Call(
      ActorType<Word> type, String actor, Word.Ask request, CompletableFuture<Bag> outcome) {}

  private final Map<String, Call> calls = new ConcurrentHashMap<>();

  final WorkflowType<String, Done> type =
      WorkflowType.resilient(
              "caller",
              String.class,
              Done.class,
              (id, flow) -> {
                Call call = calls.get(id);
                try {
                  call.outcome.complete(flow.ask("ask", call.type, call.actor, call.request));
                } catch (StepFailedException failed) {
                  call.outcome.completeExceptionally(failed);
                }
                return Done.DONE;
              })
          .withRole(PeerTypes.ROLE);

  /// @param id names the workflow
  CompletableFuture<Bag> ask(
      ActorSystem system, String id, ActorType<Word> target, String actor, Word.Ask request) {
    var call = new Call(target, actor, request, new CompletableFuture<>());
    calls.put(id, call);
    var _ = type.on(system, id).start(id);
    return call.outcome;
  }
}
