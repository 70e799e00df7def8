package dev.talma.internal;

import dev.talma.internal.dispatch.Dispatcher;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The future of an ask, or one that depends on it. A handler that waits for such a future first gives
/// up its slot. The asked actor usually waits for that slot, and would otherwise run only after the
/// next look of the dispatcher's monitor.
final class AskFuture<T> extends CompletableFuture<T> {
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new AskFuture<>();
  }

  @Override
  public T join() {
    beforeWait();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    beforeWait();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    beforeWait();
    return super.get(timeout, unit);
  }

  private void beforeWait() {
    if (!isDone()) {
      Dispatcher.prepareToBlock();
    }
  }
}
