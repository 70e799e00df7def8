package dev.talma.workflow.internal.run;

/// Unwinds the function. It is an `Error`, so that `catch (Exception e)` lets it pass.
public final class Unwind extends Error {
  private static final long serialVersionUID = 1L;

  Unwind() {
    super("Talma frees the thread of this workflow; do not catch this", null, false, false);
  }
}
