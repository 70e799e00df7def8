package dev.talma.agent;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.model.chat.StreamingChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.chat.response.PartialResponse;
import dev.langchain4j.model.chat.response.PartialResponseContext;
import dev.langchain4j.model.chat.response.PartialToolCall;
import dev.langchain4j.model.chat.response.PartialToolCallContext;
import dev.langchain4j.model.chat.response.StreamingChatResponseHandler;
import dev.talma.agent.ProviderClient.StatusException;
import dev.talma.agent.Session.Entry;
import dev.talma.spring.ActorRefs;
import dev.talma.workflow.WorkflowFailedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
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
    for (Prompt prompt = Prompt.of(history); ; prompt = prompt.newerHalf()) {
      try {
        return Answers.complete(call(prompt, tokens));
      } catch (StatusException e) {
        if (!e.mayBeTooLong() || !prompt.hasEarlierTurns()) {
          throw e.isFinal() ? new WorkflowFailedException(String.valueOf(e.getMessage())) : e;
        }
      }
    }
  }

  private ChatResponse call(Prompt prompt, TokenFeed.Writer tokens) throws Exception {
    var answer = new CompletableFuture<ChatResponse>();
    var request = ChatRequest.builder().messages(prompt.messages()).toolSpecifications(Shop.TOOLS);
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
            answer.complete(response);
          }

          @Override
          public void onError(Throwable e) {
            if (!answer.isDone()) {
              answer.completeExceptionally(withoutDetails(e));
            }
          }
        };
    // chat reads the whole response on the calling thread.
    Thread.ofVirtual()
        .uncaughtExceptionHandler((_, thrown) -> handler.onError(thrown))
        .start(() -> provider.chat(request.build(), handler));
    return tokens.publishUntil(answer);
  }

  /// The browser shows why a turn has failed, so the provider's own words go only to the log.
  private static Throwable withoutDetails(Throwable failure) {
    if (failure instanceof StatusException) {
      return failure;
    }
    LoggerFactory.getLogger("model").warn("A call has failed", failure);
    return new IOException("The model's server has given no answer");
  }
}
