package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.MailboxFullException;
import dev.talma.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// The actor of a registry: monitors the members, removes the registrations of members that have
/// ended, and manages the locks. The [Registry] keeps the registrations. So a lookup needs no
/// message, and no registration is lost when this actor restarts.
final class RegistryServer<K, M> extends GenServer<RegistryMessage, Registry<K, M>> {
  private final Registry<K, M> registry;
  private final Map<ActorRef<?>, Cancellable> monitors = new HashMap<>();

  /// The actors that pass events on to listeners. The key is the listener.
  private final Map<ActorRef<?>, ActorRef<Object>> outlets = new HashMap<>();

  RegistryServer(Registry<K, M> registry) {
    this.registry = registry;
  }

  @Override
  protected InitResult<Registry<K, M>> init() {
    RegistryTable<K, M> table = registry.begin(self(), ctx().system());
    table.members().forEach(this::monitor);
    table.locks.begin(ctx());
    return ok(registry);
  }

  @Override
  protected CallResult<Registry<K, M>> handleCall(
      Request<RegistryMessage, ?> request, Registry<K, M> sameRegistry) {
    return switch (request) {
      case RegistryMessage.Confirm confirm -> reply(confirm, true, sameRegistry);
      case RegistryMessage.Resolve asked -> reply(asked, resolve(asked.reference()), sameRegistry);
      case RegistryMessage.Lock wanted -> {
        registry.locks().lock(wanted, ctx());
        yield noReply(sameRegistry);
      }
      default -> unexpected(request);
    };
  }

  @Override
  protected CastResult<Registry<K, M>> handleInfo(
      RegistryMessage message, Registry<K, M> sameRegistry) {
    switch (message) {
      case RegistryMessage.Monitor(ActorRef<?> member) -> monitor(member);
      case RegistryMessage.Demonitor(ActorRef<?> member) -> {
        if (monitors.containsKey(member) && !registry.hasMember(member)) {
          Objects.requireNonNull(monitors.remove(member)).cancel();
        }
      }
      case RegistryMessage.MemberEnded(ActorRef<?> member) -> {
        registry.removeAll(member);
        monitors.remove(member);
      }
      case RegistryMessage.Unlock(RegistryLock lock) -> registry.locks().release(lock);

      case RegistryMessage.LockOwnerEnded(RegistryLock lock) -> registry.locks().release(lock);
      case RegistryMessage.Publish<?, ?> event -> publish(event);
      case RegistryMessage.ListenerEnded(ActorRef<?> listener) ->
          Objects.requireNonNull(outlets.remove(listener)).stop();
      case RegistryMessage.Resolve _, RegistryMessage.Lock _, RegistryMessage.Confirm _ ->
          unexpected(message);
    }
    return noReply(sameRegistry);
  }

  private <L, N> void publish(RegistryMessage.Publish<L, N> message) {
    for (ActorRef<? super RegistryEvent<L, N>> listener : message.listeners()) {
      outlets.computeIfAbsent(listener, _ -> outlet(listener)).send(message.event());
    }
  }

  /// {@return an actor that passes events on to one listener} If the listener's mailbox is full,
  /// only the returned actor waits, and not the registry or the other listeners.
  @SuppressWarnings("unchecked") // the listener gets only events of this registry
  private ActorRef<Object> outlet(ActorRef<?> listener) {
    var _ = ctx().monitor(listener, _ -> new RegistryMessage.ListenerEnded(listener));
    return ctx().spawn(Actor.handler(() -> (event, _) -> pass(event, (ActorRef<Object>) listener)));
  }

  private static void pass(Object event, ActorRef<Object> listener) {
    try {
      listener.send(event);
    } catch (MailboxFullException full) {
      ServerLog.listenerFull(listener, event);
    } catch (RuntimeException e) {
      ServerLog.listenerFailed(listener, e);
    }
  }

  private void monitor(ActorRef<?> member) {
    monitors.computeIfAbsent(
        member, _ -> ctx().monitor(member, _ -> new RegistryMessage.MemberEnded(member)));
  }
}
