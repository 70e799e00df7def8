package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.AskInterruptedException;
import dev.talma.Request;
import dev.talma.plumbing.SneakyThrow;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// The replies of several servers to one request, and the failures of the servers that gave no
/// reply. Each server is a key in either [#replies()] or [#failures()]. Immutable.
///
/// @param <M> the type of the servers' messages
/// @param <R> the type of the replies
/// @see Server#multiCall
public final class MultiReply<M, R> {
  private final Map<ActorRef<M>, R> replies;
  private final Map<ActorRef<M>, AskException> failures;

  private MultiReply(Map<ActorRef<M>, R> replies, Map<ActorRef<M>, AskException> failures) {
    this.replies = Collections.unmodifiableMap(replies);
    this.failures = Collections.unmodifiableMap(failures);
  }

  static <M, R> MultiReply<M, R> of(
      Collection<? extends ActorRef<M>> servers, Request<M, R> request, Duration timeout) {
    Map<ActorRef<M>, CompletableFuture<R>> asks = new LinkedHashMap<>();
    Map<ActorRef<M>, R> replies = new LinkedHashMap<>();
    Map<ActorRef<M>, AskException> failures = new LinkedHashMap<>();
    for (ActorRef<M> server : servers) {
      asks.computeIfAbsent(server, each -> each.askAsync(request, timeout));
    }
    try {
      for (var ask : asks.entrySet()) {
        try {
          replies.put(ask.getKey(), ask.getValue().get());
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof AskException failure)) {
            throw SneakyThrow.of(e.getCause());
          }
          failures.put(ask.getKey(), failure);
        }
      }
    } catch (InterruptedException e) {
      asks.values().forEach(ask -> ask.cancel(true));
      Thread.currentThread().interrupt();
      throw new AskInterruptedException(
          "The thread was interrupted while it waited for the replies of "
              + asks.size()
              + " servers");
    }
    return new MultiReply<>(replies, failures);
  }

  /// {@return the reply of each server that gave a reply, in the order of the servers in the call}
  public Map<ActorRef<M>, R> replies() {
    return replies;
  }

  /// {@return the failure of each server that gave no reply, in the order of the servers in the
  /// call}
  public Map<ActorRef<M>, AskException> failures() {
    return failures;
  }

  /// {@return the replies and the failures, for logs}
  @Override
  public String toString() {
    return "MultiReply[replies=" + replies + ", failures=" + failures + "]";
  }
}
