package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.StoreAgreement;
import dev.talma.cluster.internal.agreement.TableCommand;
import dev.talma.cluster.internal.agreement.ViewStore;
import dev.talma.codec.format.types.MalformedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the calls of a [StoreAgreement] on a thread of its own, because they block.
final class ViewStoreCaller implements StoreAgreement.Calls {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  /// A single failed call is not logged, because a pool or a pooler may just have closed the
  /// connection.
  private static final int LOGGED_FAILURES = 2;

  private final ViewStore store;
  private final Consumer<Consumer<StoreAgreement>> results;
  private final ExecutorService thread;

  /// How many calls in a row have failed. Only the thread of this class uses it.
  private int failures;

  private volatile Optional<String> failure = Optional.empty();

  /// @param results runs code with the agreement, on its thread
  ViewStoreCaller(NodeId self, ViewStore store, Consumer<Consumer<StoreAgreement>> results) {
    this.store = store;
    this.results = results;
    this.thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("talma-view-store-" + self.name()).factory());
  }

  @Override
  public void begin(List<TableCommand> commands) {
    try {
      thread.execute(() -> call(commands));
    } catch (RejectedExecutionException _) {
      // the node is closed
    }
  }

  private void call(List<TableCommand> commands) {
    try {
      MembershipTable table = store.apply(commands);
      results.accept(agreement -> agreement.onCallSucceeded(table, System.nanoTime()));
      if (failures >= LOGGED_FAILURES) {
        LOG.info("The database of the cluster works again");
      }
      failures = 0;
      failure = Optional.empty();
    } catch (MalformedException e) {
      String why =
          ("The view or a row in the database of the cluster cannot be read: %s. Use the newest"
                  + " release of Talma that has run with this database")
              .formatted(e.getMessage());
      results.accept(agreement -> agreement.end(why, System.nanoTime()));
    } catch (IOException | RuntimeException | Error e) { // the agreement waits for an answer
      failure = Optional.of(String.valueOf(e.getMessage()));
      results.accept(StoreAgreement::onCallFailed);
      if (++failures == LOGGED_FAILURES) {
        LOG.warn(
            "The database of the cluster fails, and is tried again: {}",
            String.valueOf(e.getMessage()));
      }
    }
  }

  Optional<String> failure() {
    return failure;
  }

  /// Ends the thread after the present call.
  void close() {
    if (!thread.isShutdown()) {
      thread.execute(store::close);
      thread.shutdown();
    }
  }

  boolean isOver() {
    return thread.isTerminated();
  }
}
