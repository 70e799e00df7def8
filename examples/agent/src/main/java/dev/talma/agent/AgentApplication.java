package dev.talma.agent;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.ChatMessageDeserializer;
import dev.langchain4j.data.message.ChatMessageSerializer;
import dev.langchain4j.model.chat.StreamingChatModel;
import dev.langchain4j.model.openai.OpenAiStreamingChatModel;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.codec.Converters;
import dev.talma.spring.WorkflowRefs;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/// Declares the model, its rate limit, the sessions and the turns.
@SpringBootApplication
public class AgentApplication {
  static {
    storeAsJson(ChatMessage.class);
    storeAsJson(AiMessage.class); // a converter does not apply to subclasses
  }

  static <T extends ChatMessage> void storeAsJson(Class<T> type) {
    Converters.register(
        type,
        String.class,
        ChatMessageSerializer::messageToJson,
        json -> type.cast(ChatMessageDeserializer.messageFromJson(json)));
  }

  public static void main(String[] args) {
    SpringApplication.run(AgentApplication.class, args);
  }

  @Bean
  StreamingChatModel provider(
      @Value("${agent.url}") String url,
      @Value("${agent.model}") String model,
      @Value("${agent.key:none}") String key) {
    return OpenAiStreamingChatModel.builder()
        .httpClientBuilder(new ProviderClient.Factory())
        .baseUrl(url)
        .modelName(model)
        .apiKey(key)
        .build();
  }

  @Bean
  Limit modelCalls(@Value("${agent.calls-per-second:10}") int calls) {
    return Limit.of("model").withRate(calls, Duration.ofSeconds(1));
  }

  @Bean
  ActorType<Session> session(WorkflowRefs<Turn.Input, Done> turns) {
    return ActorType.of("session", Session.class, name -> Session.actor(name, turns))
        .withState(Session.State.class)
        .durable()
        .withRows(Session.ENTRIES)
        .withIdleTimeout(Duration.ofMinutes(10));
  }

  @Bean
  WorkflowType<Turn.Input, Done> turns(Turn turn) {
    return WorkflowType.resilient("turn", Turn.Input.class, Done.class, turn::run)
        .withMessages(Turn.Approval.class)
        .withExpendableMessages(Turn.Approval.class) // a click may come too late
        .withStopTimeout(Turn.MODEL_TIMEOUT) // a deploy lets running model calls finish
        .withKeepTrying(Duration.ofMinutes(1));
  }
}
