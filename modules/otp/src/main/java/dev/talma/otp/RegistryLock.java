package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.plumbing.SafeToString;

/// A lock on a key of a [Registry]. See [Registry#lock(Object)].
///
/// *Threading*: any thread may close the lock.
public final class RegistryLock implements AutoCloseable {
  private final ActorRef<RegistryMessage> server;
  private final Object key;

  /// The thread that called [Registry#lock(Object)]. If the caller is not an actor, the registry
  /// identifies the caller by its thread.
  final Thread thread = Thread.currentThread();

  RegistryLock(ActorRef<RegistryMessage> server, Object key) {
    this.server = server;
    this.key = key;
  }

  /// Releases the lock, and does not wait. A second call has no effect.
  @Override
  public void close() {
    unlock();
    // A durable actor that crashes drops its messages. Actors run on virtual threads only.
    if (Thread.currentThread().isVirtual() && !server.isEnding()) {
      var _ =
          server
              .askAsync(new RegistryMessage.Confirm(), Start.FOREVER)
              .exceptionallyAsync(
                  _ -> {
                    unlock();
                    return false;
                  },
                  Thread::startVirtualThread);
    }
  }

  private void unlock() {
    if (!server.isEnding()) {
      server.send(new RegistryMessage.Unlock(this));
    }
  }

  /// {@return the key and the registry}
  @Override
  public String toString() {
    return "lock on " + SafeToString.of(key) + " in " + server;
  }
}
