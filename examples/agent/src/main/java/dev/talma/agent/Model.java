package dev.talma.agent;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.exception.NonRetriableException;
import dev.langchain4j.model.chat.StreamingChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.chat.response.PartialResponse;
import dev.langchain4j.model.chat.response.PartialResponseContext;
import dev.langchain4j.model.chat.response.PartialToolCall;
import dev.langchain4j.model.chat.response.PartialToolCallContext;
import dev.langchain4j.model.chat.response.StreamingChatResponseHandler;
import dev.talma.agent.Session.Entry;
import dev.talma.spring.ActorRefs;
import dev.talma.workflow.WorkflowFailedException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Component;

/// Makes one attempt of a model call: reads the history, and streams the answer.
@Component
record Model(ActorRefs<Session> sessions, StreamingChatModel provider) {
  /// How many entries of earlier turns the model gets.
  private static final int WINDOW = 200;

  AiMessage answer(Turn.Input turn) throws Exception {
    var session = sessions.get(turn.session());
    int from = Math.max(0, turn.position() - WINDOW);
    List<Entry> history = session.ask(new Session.Read(from, Integer.MAX_VALUE));
    var tokens = new TokenFeed.Writer(session, from + history.size());
    var answer = new CompletableFuture<AiMessage>();
    var request = ChatRequest.builder().messages(prompt(history)).toolSpecifications(Shop.TOOLS);
    var handler =
        new StreamingChatResponseHandler() {
          @Override
          public void onPartialResponse(PartialResponse token, PartialResponseContext context) {
            tokens.append(token.text());
            if (answer.isCancelled()) {
              context.streamingHandle().cancel(); // closes the connection to the provider
            }
          }

          @Override
          public void onPartialToolCall(PartialToolCall part, PartialToolCallContext context) {
            if (answer.isCancelled()) {
              context.streamingHandle().cancel();
            }
          }

          @Override
          public void onCompleteResponse(ChatResponse response) {
            if (response.finishReason() == null) { // for example, a proxy has ended the stream
              answer.completeExceptionally(new IOException("No known finish_reason has come"));
            }
            answer.complete(response.aiMessage()); // has no effect after a failure
          }

          @Override
          public void onError(Throwable e) {
            boolean isFinal = e instanceof NonRetriableException; // such as a wrong key
            answer.completeExceptionally(isFinal ? new WorkflowFailedException(e.toString()) : e);
          }
        };
    // If the response begins at once, chat reads all of it on the calling thread.
    CompletableFuture<Boolean> _ =
        CompletableFuture.runAsync(
                () -> provider.chat(request.build(), handler), Thread::startVirtualThread)
            .handle((_, thrown) -> thrown != null && answer.completeExceptionally(thrown));
    return tokens.publishUntil(answer);
  }

  /// Providers reject a result without its tool call, so the prompt begins at a question. They also
  /// reject a tool call without a result, which a stopped turn leaves behind, and an answer that has
  /// neither text nor a tool call.
  private static List<ChatMessage> prompt(List<Entry> history) {
    var prompt = new ArrayList<ChatMessage>(List.of(SystemMessage.from(Shop.INSTRUCTIONS)));
    var open = new ArrayDeque<ToolExecutionRequest>();
    for (Entry entry : history.stream().dropWhile(it -> !it.kind().equals("user")).toList()) {
      if (entry.message() instanceof AiMessage answer) {
        open.addAll(answer.toolExecutionRequests());
      } else if (entry.message() instanceof ToolExecutionResultMessage) {
        open.poll();
      }
      while (entry.kind().equals("end") && !open.isEmpty()) {
        prompt.add(ToolExecutionResultMessage.from(open.remove(), "No result: the turn ended."));
      }
      boolean lacksText = entry.message() instanceof AiMessage && entry.text().isBlank();
      if (entry.message() != null && (!lacksText || !open.isEmpty())) {
        prompt.add(entry.message());
      }
    }
    return prompt;
  }
}
