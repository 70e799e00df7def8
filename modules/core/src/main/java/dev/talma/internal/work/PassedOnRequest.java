package dev.talma.internal.work;

import org.jspecify.annotations.Nullable;

/// A stored request that its durable receiver has deferred, or has forwarded to an actor without a name.
public interface PassedOnRequest {
  Object request();

  /// Whether the receiver has a `ReplyTo` for it, which it may never use.
  boolean isDeferred();

  /// {@return the reply, or an `AskFailure`; null while there is none} Any thread may call this.
  @Nullable Object outcome();
}
