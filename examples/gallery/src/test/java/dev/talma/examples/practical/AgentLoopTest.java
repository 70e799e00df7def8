package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.examples.practical.AgentLoop.Approved;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.workflow.WorkflowHandle;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AgentLoopTest {
  private final Map<String, String> calls = new ConcurrentHashMap<>();
  private final MemoryStore store = new MemoryStore();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime()
              .withSystem(s -> s.withStore(store).withTypes(AgentLoop.MODEL.actors())));

  static String bookOnce(List<String> talk) {
    return talk.size() == 1 ? "book" : "answer: booked";
  }

  private String call(String key, String tool) {
    calls.put(key, tool);
    return "done";
  }

  private WorkflowHandle<String, String> start(TestSystem system, AgentLoop.Model model) {
    return AgentLoop.type(model, this::call).on(system, "task").start("plan a trip");
  }

  @Test
  void agentBooksOnceAlthoughItCrashesAtEachStep(TestSystem system) {
    var type = TestWorkflows.crashing(AgentLoop.type(AgentLoopTest::bookOnce, this::call));
    var task = type.on(system, "task").start("plan a trip");
    task.deliver("click", new Approved("Ada"));
    assertEquals("answer: booked", TestWorkflows.finish(system, task));
    assertEquals(1, calls.size());
  }

  @Test
  void agentBooksNothingWithoutAnApproval(TestSystem system) {
    var task = start(system, AgentLoopTest::bookOnce);
    assertEquals("nobody has approved the booking", TestWorkflows.finish(system, task));
    assertEquals(Map.of(), calls);
  }

  @Test
  void agentOutlastsErrorsAndUntidyReplies(TestSystem system) {
    var turns = new AtomicInteger();
    var task =
        start(
            system,
            _ ->
                switch (turns.incrementAndGet()) {
                  case 1 -> throw new IOException("503");
                  case 2 -> "";
                  case 3 -> "weather\n\nweather\n" + "Let me think. ".repeat(100);
                  default -> "answer: sunny";
                });
    assertEquals("answer: sunny", TestWorkflows.finish(system, task));
    assertEquals(1, Collections.frequency(calls.values(), "weather"));
  }

  @Test
  @Tag("long")
  void agentGivesUpIfTheModelNeverAnswers(TestSystem system) {
    var task = start(system, _ -> "weather");
    assertEquals("no answer after 20 turns", TestWorkflows.finish(system, task));
    assertEquals(AgentLoop.MAX_TURNS, calls.size());
  }
}
