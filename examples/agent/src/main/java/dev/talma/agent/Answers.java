package dev.talma.agent;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.openai.OpenAiChatResponseMetadata;
import dev.langchain4j.model.output.FinishReason;
import dev.talma.workflow.WorkflowFailedException;
import java.io.IOException;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Checks that a response of the model is complete.
final class Answers {
  /// The finish reasons with which servers end an incomplete answer. The first one is empty.
  private static final String BROKEN_OFF =
      "|abort|aborted|error|insufficient_system_resource|model_length";

  private Answers() {}

  /// {@return the answer, or the text with which the model has refused one}
  ///
  /// @throws IOException if the stream has ended early, so that another attempt can help
  static AiMessage complete(ChatResponse response) throws IOException {
    FinishReason reason = response.finishReason();
    if (reason == null && raw(response, "/choices/0/finish_reason").matches(BROKEN_OFF)) {
      LoggerFactory.getLogger("model")
          .warn("A stream has ended early. {}", raw(response, "/error/message"));
      throw new IOException("The model's answer has broken off, and is incomplete");
    }
    String refusal = raw(response, "/choices/0/delta/refusal");
    if (!refusal.isBlank()) {
      return AiMessage.from(refusal);
    }
    if (reason == FinishReason.LENGTH || reason == FinishReason.CONTENT_FILTER) {
      String cause = reason == FinishReason.LENGTH ? "its length limit" : "its content filter";
      throw new WorkflowFailedException(
          "The answer is incomplete: the model has stopped at " + cause);
    }
    for (var call : response.aiMessage().toolExecutionRequests()) {
      try {
        var _ = JsonMapper.shared().readTree(call.arguments());
      } catch (JacksonException _) {
        throw new IOException("A tool call of the model is incomplete");
      }
    }
    return response.aiMessage();
  }

  /// {@return one field of all events, joined} LangChain4j drops refusals, and reasons such as `eos`.
  private static String raw(ChatResponse response, String field) {
    return response.metadata() instanceof OpenAiChatResponseMetadata metadata
        ? metadata.rawServerSentEvents().stream()
            .map(event -> JsonMapper.shared().readTree(event.data()).at(field).stringValue(""))
            .collect(Collectors.joining())
        : "";
  }
}
