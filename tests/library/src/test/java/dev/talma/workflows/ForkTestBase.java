package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Services that remember the keys of their calls, and that a test can let fail or reject.
public abstract class ForkTestBase extends WorkflowTestBase {
  public static final Retry ONCE = Retry.upTo(1);

  public final Set<String> down = ConcurrentHashMap.newKeySet();
  public final Set<String> rejecting = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<String>> keys = new ConcurrentHashMap<>();

  public String call(String service, String key) throws IOException {
    keys.computeIfAbsent(service, _ -> ConcurrentHashMap.newKeySet()).add(key);
    effect(service);
    if (down.contains(service)) {
      throw new IOException(service + " is down");
    } else if (rejecting.contains(service)) {
      throw new StepRejectedException(service + " says no");
    }
    return service;
  }

  public String use(Workflow flow, String service) {
    return use(flow, service, StepOptions.retry(ONCE));
  }

  public String use(Workflow flow, String service, StepOptions<Object> options) {
    return flow.step(service, String.class, key -> call(service, key), options);
  }

  public String charge(Workflow flow) {
    return use(flow, "charge", StepOptions.retry(ONCE).withUndo((key, _) -> call("refund", key)));
  }

  /// Its calls are the entries 3 to 6.
  public String order(String input, Workflow flow) {
    use(flow, "quote");
    charge(flow);
    use(flow, "address");
    return use(flow, "ship");
  }

  public WorkflowHandle<String, String> fork(String origin, String name, String step) {
    return job(origin).withOverride().fork(name, step);
  }

  public void assertNoFork(String origin, String step, String why) {
    assertContains(why, assertThrows(IllegalStateException.class, () -> fork(origin, "no", step)));
    assertEquals(Phase.NOT_STARTED, job("no").status().phase());
  }

  /// Checks how many different keys each service has got.
  public void assertKeys(List<Integer> counts, String... services) {
    assertEquals(counts, Stream.of(services).map(it -> keys.get(it).size()).toList());
  }
}
