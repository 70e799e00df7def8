package dev.talma.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.model.chat.StreamingChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.chat.response.StreamingChatResponseHandler;
import dev.langchain4j.model.output.FinishReason;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.testkit.Await;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ModelTest {
  /// LangChain4j's client does so if the headers of the response arrive early.
  @Test
  void draftsLeaveWhileProviderBlocksItsCaller() throws Exception {
    var hasDraft = new AtomicBoolean();
    var blocking =
        new StreamingChatModel() {
          @Override
          public void doChat(ChatRequest request, StreamingChatResponseHandler handler) {
            Await.until("the session has a draft", hasDraft::get);
            handler.onCompleteResponse(
                ChatResponse.builder()
                    .aiMessage(AiMessage.from("Hello"))
                    .finishReason(FinishReason.STOP)
                    .build());
          }
        };
    Actor<Session> session =
        (mailbox, ctx) -> {
          for (Session message : mailbox) {
            if (message instanceof Session.Read read) {
              ctx.reply(read, List.of());
            } else if (message instanceof Session.Draft) {
              hasDraft.set(true);
            }
          }
        };
    try (var system = ActorSystem.create("agent")) {
      var model = new Model(new OneSession(system.spawn(session)), blocking);
      assertEquals("Hello", model.answer(new Turn.Input("chat", 0)).text());
    }
  }

  record OneSession(ActorRef<Session> session) implements ActorRefs<Session> {
    @Override
    public ActorRef<Session> get(String name) {
      return session;
    }

    @Override
    public <E> ActorStream<E> stream(
        String name, Function<? super ActorRef<E>, ? extends Subscribe<Session, E>> message) {
      throw new UnsupportedOperationException();
    }
  }
}
