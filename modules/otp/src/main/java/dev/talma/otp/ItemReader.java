package dev.talma.otp;

import dev.talma.plumbing.SneakyThrow;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Takes the items of a [ParallelRun]. While tasks run, another thread waits for a source that may
/// block, so the caller can get their results.
///
/// *Threading*: the caller of the run. Only one thread at a time uses the source.
final class ItemReader<T> {
  private Iterator<? extends T> items;
  private final Runnable onAnswer;

  /// Gives the next item, or none at the end; null while no other thread is asked.
  private @Nullable CompletableFuture<List<T>> answer;

  private @Nullable Thread reader;

  /// @param onAnswer runs in the other thread, when it has its answer
  ItemReader(Iterator<? extends T> items, Runnable onAnswer) {
    this.items = items;
    this.onAnswer = onAnswer;
  }

  boolean isAsked() {
    return answer != null;
  }

  boolean isWaiting() {
    return answer != null && !answer.isDone();
  }

  /// Lets another thread read the next item, and waits a little for it.
  void ask(long nanos) throws InterruptedException {
    var next = new CompletableFuture<List<T>>();
    Iterator<? extends T> source = items;
    answer = next;
    reader =
        Thread.ofVirtual()
            .name("talma-items")
            .start(() -> {
              try {
                next.complete(read(source));
              } catch (Throwable failure) {
                next.completeExceptionally(failure);
              }
              onAnswer.run();
            });
    boolean _ = reader.join(Duration.ofNanos(nanos));
  }

  /// {@return the next item, or none at the end} Reads it in this thread, unless another was asked.
  List<T> take() {
    CompletableFuture<List<T>> given = answer;
    answer = null;
    if (given == null) {
      return read(items);
    }
    if (given.isCompletedExceptionally() && !given.isCancelled()) {
      throw SneakyThrow.of(given.exceptionNow());
    }
    return given.join();
  }

  /// Whether there is an item, or a failure for [#take()]. Waits for the source.
  boolean hasNext() throws InterruptedException {
    if (answer == null) {
      return items.hasNext();
    }
    Objects.requireNonNull(reader).join();
    if (answer.isCompletedExceptionally() || !answer.join().isEmpty()) {
      return true;
    }
    answer = null;
    return items.hasNext(); // the caller may have added items since
  }

  private List<T> read(Iterator<? extends T> source) {
    return source.hasNext() ? Collections.singletonList(source.next()) : List.of();
  }

  void close() {
    if (reader != null && isWaiting()) {
      reader.interrupt();
    }
    items = Collections.emptyIterator();
    answer = null;
  }
}
