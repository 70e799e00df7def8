package com.example;

import dev.talma.Done;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

/// A workflow: it calls other services, and goes on after a crash.
final class Welcome {
  static final WorkflowType<String, Done> TYPE =
      WorkflowType.resilient("welcome", String.class, Done.class, Welcome::welcome);

  private Welcome() {}

  private static Done welcome(String address, Workflow flow) {
    flow.run("greeting", key -> mail(address, "Welcome", key));
    flow.sleep("first day", Duration.ofDays(1));
    flow.run("tips", key -> mail(address, "Three tips", key));
    return Done.DONE;
  }

  /// A step can run twice. A real service uses the key to send the mail once.
  private static void mail(String address, String subject, String key) {
    IO.println("Mail to " + address + ": " + subject + " (key " + key + ")");
  }
}
