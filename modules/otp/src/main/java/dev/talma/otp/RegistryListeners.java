package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Cancellable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The actors that get the events of one registry. A listener may subscribe again at each restart,
/// and still gets each event only once.
final class RegistryListeners<K, M> {
  private final Mutex mutex;

  /// The last subscription of each listener; guarded by the mutex.
  private final Map<ActorRef<? super RegistryEvent<K, M>>, Object> listeners =
      new LinkedHashMap<>();

  /// @param mutex the mutex of the registry
  RegistryListeners(Mutex mutex) {
    this.mutex = mutex;
  }

  /// {@return an object that ends the subscription; it has no effect after the listener has
  /// subscribed again}
  Cancellable add(ActorRef<? super RegistryEvent<K, M>> listener) {
    Object subscription = new Object();
    mutex.run(() -> listeners.put(listener, subscription));
    return () -> mutex.run(() -> listeners.remove(listener, subscription));
  }

  /// Sends an event to all listeners. The caller must hold the mutex. The registry's actor passes
  /// the event on, so the caller does not wait if the mailbox of a listener is full.
  void publish(ActorRef<RegistryMessage> server, RegistryEvent<K, M> event) {
    listeners.keySet().removeIf(ActorRef::isEnding);
    if (!listeners.isEmpty()) {
      server.send(new RegistryMessage.Publish<>(event, List.copyOf(listeners.keySet())));
    }
  }
}
