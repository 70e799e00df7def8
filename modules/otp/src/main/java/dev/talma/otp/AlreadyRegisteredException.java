package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An actor could not be registered, because another living actor has the key. Nothing was
/// registered or started.
public final class AlreadyRegisteredException extends TalmaException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable ActorRef<?> holder;

  AlreadyRegisteredException(String message, @Nullable ActorRef<?> holder) {
    super(message);
    this.holder = holder;
  }

  /// {@return the actor that has the key; empty while [UniqueRegistry#start] is still starting this
  /// actor}
  public Optional<ActorRef<?>> holder() {
    return Optional.ofNullable(holder);
  }
}
