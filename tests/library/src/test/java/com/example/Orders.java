package com.example;

import dev.talma.Done;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// The workflow of the tutorial. A folder stands for the service of a warehouse.
record Orders(Path warehouse) {
  WorkflowType<String, Done> type() {
    return WorkflowType.resilient("order", String.class, Done.class, this::order);
  }

  private Done order(String item, Workflow flow) {
    flow.ask(
        "reserve",
        Stock.TYPE,
        item,
        new Stock.Take(),
        StepOptions.undo((_, _) -> flow.ask("put back", Stock.TYPE, item, new Stock.Add(1))));
    flow.sleep("time to cancel", Duration.ofSeconds(1)); // or days
    flow.run("ship", Retry.upTo(2), key -> Files.writeString(warehouse.resolve(key), item));
    return Done.DONE;
  }
}
