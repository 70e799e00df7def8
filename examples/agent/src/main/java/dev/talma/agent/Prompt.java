package dev.talma.agent;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.ChatMessageSerializer;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.talma.agent.Session.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// What the model gets: the current turn, and as many whole earlier turns as fit.
///
/// @param turns the messages of each turn, the oldest first
record Prompt(List<List<ChatMessage>> turns) {
  /// The size of all turns as JSON. The current turn is sent even if it is larger.
  static final int MAX_CHARACTERS = 60_000;

  /// Providers reject a result without its tool call, so each turn begins at its question.
  static Prompt of(List<Entry> history) {
    var turns = new ArrayList<List<ChatMessage>>();
    int end = history.size();
    int size = 0;
    for (int begin = end - 1; begin >= 0; begin--) {
      if (history.get(begin).kind().equals("user")) {
        List<ChatMessage> turn = messagesOf(history.subList(begin, end));
        size += ChatMessageSerializer.messagesToJson(turn).length();
        if (size > MAX_CHARACTERS && !turns.isEmpty()) {
          break;
        }
        turns.addFirst(turn);
        end = begin;
      }
    }
    turns.removeIf(List::isEmpty);
    return new Prompt(turns);
  }

  boolean hasEarlierTurns() {
    return turns.size() > 1;
  }

  Prompt newerHalf() {
    return new Prompt(turns.subList(turns.size() / 2, turns.size()));
  }

  List<ChatMessage> messages() {
    var messages = new ArrayList<ChatMessage>(List.of(SystemMessage.from(Shop.INSTRUCTIONS)));
    turns.forEach(messages::addAll);
    return messages;
  }

  /// Providers reject a tool call without a result, which a stopped turn leaves behind, and an answer
  /// that has neither text nor a tool call.
  private static List<ChatMessage> messagesOf(List<Entry> turn) {
    if (turn.getLast().kind().equals("end") && turn.getLast().text().startsWith("FAILED")) {
      return toolResultsOf(turn);
    }
    var messages = new ArrayList<ChatMessage>();
    var open = new ArrayDeque<ToolExecutionRequest>();
    for (Entry entry : turn) {
      if (entry.message() instanceof AiMessage answer) {
        open.addAll(answer.toolExecutionRequests());
      } else if (entry.message() instanceof ToolExecutionResultMessage) {
        open.poll();
      }
      while (entry.kind().equals("end") && !open.isEmpty()) {
        messages.add(ToolExecutionResultMessage.from(open.remove(), "No result: the turn ended."));
      }
      boolean lacksText = entry.message() instanceof AiMessage && entry.text().isBlank();
      if (entry.message() != null && (!lacksText || !open.isEmpty())) {
        messages.add(entry.message());
      }
    }
    return messages;
  }

  /// A failed turn is left out, but the model has to know of a refund that the turn has made.
  private static List<ChatMessage> toolResultsOf(List<Entry> failed) {
    List<String> results =
        failed.stream().filter(it -> it.kind().equals("tool")).map(Entry::text).toList();
    return results.isEmpty()
        ? List.of()
        : List.of(
            UserMessage.from("A request has failed. What had the tools returned by then?"),
            AiMessage.from(String.join("\n", results)));
  }
}
