package dev.talma.workflow.internal.model;

import dev.talma.plumbing.Causes;

/// A mistake of the program, such as a call of `Workflow` from a thread that may not make it. If it
/// reaches the code of a step, the workflow is stuck, and the step has not failed.
public final class Misuse extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public Misuse(String message) {
    super(message);
  }

  public static boolean hasCaused(Throwable thrown) {
    return Causes.find(thrown, Misuse.class, 20).isPresent();
  }
}
