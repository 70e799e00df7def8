package dev.talma.workflow.internal.type;

import dev.talma.admin.LogSubject;
import dev.talma.durable.Index;
import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Encoded;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.MDC;

/// The name of one workflow in log lines, and its entries in the MDC. The workflow's actor shares this
/// object with its runners. Without `withLogContext(true)`, there are no entries.
///
/// *Threading*: the actor calls [#identify]; any thread may call the other methods.
public final class WorkflowLogContext implements LogSubject {
  private final String type;
  private final String name;
  private volatile Map<String, String> entries = Map.of();

  public WorkflowLogContext(String type, String name) {
    this.type = type;
    this.name = name;
  }

  /// Computes the entries, and puts them into the MDC of the calling actor.
  ///
  /// @param input returns the input, if the workflow has started. Only a type with an index calls it
  public void identify(WorkflowRef<?, ?> workflow, Supplier<Optional<Encoded>> input) {
    if (!workflow.system().settings().logContext()) {
      return;
    }
    Map<String, String> all = new HashMap<>();
    all.put("workflowType", type);
    all.put("workflowName", PlainText.of(name));
    if (!workflow.type().indexes().isEmpty()) {
      input.get().ifPresent(it -> addKeys(workflow, it, all));
    }
    entries.keySet().forEach(MDC::remove);
    entries = Map.copyOf(all);
    enter();
  }

  private static void addKeys(WorkflowRef<?, ?> workflow, Encoded stored, Map<String, String> all) {
    for (Index<?> index : workflow.type().indexes()) {
      try {
        var keys =
            new TreeSet<>(index.keysOf(workflow.codecs().read(workflow.type().input(), stored)));
        if (!keys.isEmpty()) {
          all.put("workflowKey." + index.name(), PlainText.of(String.join(",", keys)));
        }
      } catch (RuntimeException _) {
        // the run reports an unreadable input, and the index a failing function
      }
    }
  }

  /// Puts the entries into the MDC of the calling actor. The runtime clears that MDC.
  public void enter() {
    if (!entries.isEmpty()) {
      entries.forEach(MDC::put);
    }
  }

  @Override
  public String label() {
    return type + ":" + PlainText.of(name);
  }

  @Override
  public void during(Runnable line) {
    if (entries.isEmpty()) {
      line.run();
      return;
    }
    Map<String, String> before = MDC.getCopyOfContextMap();
    enter();
    try {
      line.run();
    } finally {
      MDC.setContextMap(before == null ? Map.of() : before);
    }
  }
}
