package dev.talma.agent;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.talma.Done;
import dev.talma.agent.Session.Append;
import dev.talma.agent.Session.Entry;
import dev.talma.spring.ActorRefs;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// The workflow of one turn: it calls the model and its tools, until the model has an answer.
@Component
record Turn(ActorRefs<Session> sessions, Model model, Shop shop, Limit modelCalls) {
  static final Duration MODEL_TIMEOUT = Duration.ofMinutes(2);

  /// Names the question by its position in the session. The history is no part of the input.
  record Input(String session, int position) {}

  record Approval(String call, boolean isGranted) {}

  Done run(Input turn, Workflow flow) {
    var retry = Retry.upTo(5).withTimeout(MODEL_TIMEOUT).thenFail().interruptible();
    var options = retry.withLimit(modelCalls).withRetryAfter(ProviderClient::retryAfter);
    int calls = 0;
    for (int round = 1; round <= 10; round++) {
      AiMessage answer = flow.step("model", AiMessage.class, _ -> model.answer(turn), options);
      var entry = new Entry("assistant", "", Objects.toString(answer.text(), ""), answer);
      flow.ask("answer", sessions.type(), turn.session(), new Append(entry));
      if (!answer.hasToolExecutionRequests()) {
        return Done.DONE;
      }
      for (ToolExecutionRequest call : answer.toolExecutionRequests()) {
        String id = flow.id() + "-" + ++calls;
        boolean mayRun = !shop.needsApproval(call) || isApproved(turn, id, call, flow);
        flow.run("tool", key -> runTool(turn, call, mayRun, key), Retry.standard().thenFail());
      }
    }
    throw new WorkflowFailedException("The model has given no answer in 10 calls");
  }

  private boolean isApproved(Input turn, String id, ToolExecutionRequest call, Workflow flow) {
    var question = new Entry("approval", id, call.name() + " " + call.arguments(), null);
    flow.ask("question", sessions.type(), turn.session(), new Append(question));
    Optional<Approval> approval;
    do {
      approval = flow.receive(Approval.class, Duration.ofDays(1));
    } while (approval.isPresent() && !approval.get().call().equals(id));
    return approval.map(Approval::isGranted).orElse(false);
  }

  /// The step itself appends the result, so the transcript has it even if the user stops the turn.
  private void runTool(Input turn, ToolExecutionRequest call, boolean mayRun, String key) {
    String text = mayRun ? shop.run(call, key) : "The call was not approved.";
    var result = new Entry("tool", "", text, ToolExecutionResultMessage.from(call, text));
    sessions.get(turn.session()).askOnce(key, new Append(result));
  }
}
