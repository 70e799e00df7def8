package dev.talma.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.langchain4j.agent.tool.Tool;
import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.model.chat.ChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.service.AiServices;
import dev.langchain4j.service.tool.ToolErrorContext;
import dev.langchain4j.service.tool.ToolErrorHandlerResult;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the guide's code for LangChain4j's `AiServices` inside a workflow.
class AiServicesTest {
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private TestSystem system;
  private WorkflowHandle<String, String> turn;

  /// Asks for a refund, and then repeats the result of that tool.
  private final ChatModel provider =
      new ChatModel() {
        @Override
        public ChatResponse doChat(ChatRequest request) {
          effects.add("model");
          var refund =
              ToolExecutionRequest.builder().id("1").name("refund").arguments("{\"order\":\"7\"}");
          AiMessage answer =
              request.messages().getLast() instanceof ToolExecutionResultMessage result
                  ? AiMessage.from(result.text())
                  : AiMessage.from(refund.build());
          return ChatResponse.builder().aiMessage(answer).build();
        }
      };

  interface Assistant {
    String chat(String question);
  }

  record Approved(String order) {}

  String answer(String question, Workflow flow) {
    return AiServices.builder(Assistant.class)
        .chatModel(new StoredModel(provider, flow))
        .tools(new Tools(flow))
        .toolExecutionErrorHandler(this::reportOnlyFailedSteps)
        .build()
        .chat(question);
  }

  record StoredModel(ChatModel model, Workflow flow) implements ChatModel {
    @Override
    public ChatResponse chat(ChatRequest request) {
      var options = StepOptions.retry(Retry.standard()).interruptible();
      AiMessage answer =
          flow.step("model", AiMessage.class, _ -> model.chat(request).aiMessage(), options);
      return ChatResponse.builder().aiMessage(answer).build();
    }
  }

  class Tools {
    private final Workflow flow;

    Tools(Workflow flow) {
      this.flow = flow;
    }

    @Tool("Refunds an order")
    String refund(String order) {
      while (!flow.receive(Approved.class).order().equals(order)) {
        // skips the approval of another order
      }
      return flow.step("refund", String.class, key -> payBack(order, key));
    }
  }

  ToolErrorHandlerResult reportOnlyFailedSteps(Throwable thrown, ToolErrorContext context) {
    return switch (thrown) {
      case StepFailedException failed -> ToolErrorHandlerResult.text(failed.reason());
      case Error error -> throw error; // a long wait frees its thread
      case RuntimeException other -> throw other; // a cancellation, or a bug
      default -> throw new IllegalStateException(thrown);
    };
  }

  private String payBack(String order, String key) {
    effects.add("refund " + order);
    return "refunded";
  }

  @BeforeEach
  void waitForApproval() {
    AgentApplication.storeAsJson(AiMessage.class);
    var turns =
        WorkflowType.resilient("turn", String.class, String.class, this::answer)
            .withMessages(Approved.class);
    system =
        TestSystem.create(
            "agent",
            t ->
                t.withVirtualTime()
                    .withSystem(s -> s.withStore(new MemoryStore()).withTypes(turns.actors())));
    turn = turns.on(system, "1").start("Refund order 7");
    assertEquals(Phase.WAITING, TestWorkflows.settle(system, turn).phase());
    system.advance(Duration.ofDays(1)); // the function leaves its thread, and is replayed later
  }

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  void replayRepeatsNoModelCall() {
    turn.deliver("1", new Approved("8"));
    assertEquals(Phase.WAITING, TestWorkflows.settle(system, turn).phase());
    turn.deliver("2", new Approved("7"));
    assertEquals(Phase.DONE, TestWorkflows.settle(system, turn).phase());
    assertEquals("refunded", turn.result(Duration.ofSeconds(10)));
    assertEquals(List.of("model", "refund 7", "model"), effects);
  }

  @Test
  void cancellationEndsTheLoopOfTheLibrary() {
    turn.cancel();
    assertEquals(Phase.CANCELLED, TestWorkflows.settle(system, turn).phase());
    assertEquals(List.of("model"), effects);
  }
}
