package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.plumbing.InternalRequest;
import java.util.List;

/// The messages of the actor of a registry.
sealed interface RegistryMessage {

  /// Asks which actor a reference leads to now.
  record Resolve(ActorRef<?> reference)
      implements RegistryMessage, Request<RegistryMessage, ActorRef<?>> {}

  /// Asks for a lock. See [RegistryLocks#lock].
  record Lock(RegistryKey<?> key, RegistryLock lock)
      implements InternalRequest, RegistryMessage, Request<RegistryMessage, Boolean> {}

  /// Releases a lock, or ends the wait for a lock.
  record Unlock(RegistryLock lock) implements RegistryMessage {}

  /// Follows an [Unlock], and fails if that was dropped.
  record Confirm() implements RegistryMessage, Request<RegistryMessage, Boolean> {}

  /// The actor that has a lock has ended.
  record LockOwnerEnded(RegistryLock lock) implements RegistryMessage {}

  /// A member has a new registration. The registry monitors the member from now on.
  record Monitor(ActorRef<?> member) implements RegistryMessage {}

  /// A registration of a member has ended. If the member has no other registration, the registry
  /// stops monitoring the member.
  record Demonitor(ActorRef<?> member) implements RegistryMessage {}

  /// A member has ended.
  record MemberEnded(ActorRef<?> member) implements RegistryMessage {}

  /// Passes an event on to the listeners.
  record Publish<K, M>(
      RegistryEvent<K, M> event, List<ActorRef<? super RegistryEvent<K, M>>> listeners)
      implements RegistryMessage {}

  /// A listener has ended.
  record ListenerEnded(ActorRef<?> listener) implements RegistryMessage {}
}
