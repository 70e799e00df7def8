package dev.talma.internal.work;

import dev.talma.remote.AskFailure;

/// A task of the runtime that runs when a unit of work is stored, or is lost.
///
/// @param task it must not wait
public record AfterCommit(Runnable task) implements OutputAwaitingCommit {
  @Override
  public void release() {
    task.run();
  }

  @Override
  public boolean tryRelease() {
    task.run();
    return true;
  }

  @Override
  public void discard(AskFailure failure) {
    task.run();
  }
}
