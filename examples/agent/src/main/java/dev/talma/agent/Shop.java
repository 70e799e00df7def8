package dev.talma.agent;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.model.chat.request.json.JsonObjectSchema;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The tools of the agent. They only write to the log, where a real shop would call its services.
@Component
record Shop(JsonMapper json) {
  static final String INSTRUCTIONS = "You work at a shop's support desk. Answer briefly.";
  static final List<ToolSpecification> TOOLS =
      List.of(tool("find_order", "Looks up an order"), tool("refund", "Refunds an order"));

  private static ToolSpecification tool(String name, String purpose) {
    var order = JsonObjectSchema.builder().addStringProperty("order").required("order").build();
    return ToolSpecification.builder().name(name).description(purpose).parameters(order).build();
  }

  boolean needsApproval(ToolExecutionRequest call) {
    return "refund".equals(call.name());
  }

  /// {@return the text for the model, which also tells the model about its own mistakes}
  ///
  /// @param key the idempotency key. A crash can repeat the call, so pass the key to the service
  String run(ToolExecutionRequest call, String key) {
    String order;
    try {
      order = json.readTree(call.arguments()).required("order").asString();
    } catch (JacksonException _) {
      return "The arguments must be JSON with the property \"order\".";
    }
    LoggerFactory.getLogger("shop").info("{} of order {}, key {}", call.name(), order, key);
    return switch (call.name()) {
      case "find_order" -> "Order " + order + ": one teapot, 24.90 EUR, delivered on Monday.";
      case "refund" -> "Order " + order + ": 24.90 EUR refunded.";
      default -> "There is no tool " + call.name() + ".";
    };
  }
}
