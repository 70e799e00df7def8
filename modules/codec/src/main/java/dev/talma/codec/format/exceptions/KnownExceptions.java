package dev.talma.codec.format.exceptions;

import dev.talma.TalmaException;
import dev.talma.codec.RemoteCause;
import dev.talma.codec.format.types.ExceptionMapping;
import dev.talma.durable.RepeatedFailure;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Gives an exception its class back, if the program or a starter has registered that class, or if it is
/// one of the [ApplicationExceptions]. Each name from the network or from a store passes [#make].
///
/// *Threading*: any thread.
public final class KnownExceptions implements ExceptionMapping {
  public static final ExceptionMapping MAPPING = new KnownExceptions();

  private static final Map<String, Registration> REGISTERED = new ConcurrentHashMap<>();
  private static final Map<String, Class<?>> OF_LIBRARIES = new ConcurrentHashMap<>();

  private KnownExceptions() {}

  /// Lets the exceptions of exactly this class travel like those of the application, with their fields.
  public static void addOfLibrary(Class<? extends Exception> type) {
    OF_LIBRARIES.put(type.getName(), type);
  }

  /// See [dev.talma.codec.Converters#registerException].
  public static void register(
      Class<? extends Exception> type, Function<String, ? extends Exception> fromMessage) {
    if (TalmaException.class.isAssignableFrom(type) || type == RemoteCause.class) {
      throw new IllegalArgumentException(
          type.getName()
              + " is an exception of Talma, and cannot be registered. Fail the request with an"
              + " exception of your own");
    }
    if (Modifier.isAbstract(type.getModifiers())) {
      throw new IllegalArgumentException(
          type.getName() + " is abstract. Register each subclass that the program throws");
    }
    for (Class<?> each = type; each != Throwable.class; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
          throw new IllegalArgumentException(
              "%s cannot be registered, because its field %s would be lost between nodes. To give the asker data, use an exception of your own, which needs no registration"
                  .formatted(type.getName(), field.getName()));
        }
      }
    }
    REGISTERED.put(type.getName(), new Registration(type, fromMessage));
  }

  @Override
  public Map<String, String> fieldsOf(Throwable thrown) {
    Class<?> type = thrown.getClass();
    return ApplicationExceptions.has(type)
            || REGISTERED.containsKey(type.getName())
            || OF_LIBRARIES.containsKey(type.getName())
        ? ExceptionShape.of(type).fieldsOf(thrown)
        : Map.of();
  }

  @Override
  public Optional<Throwable> make(Parts parts) {
    if (parts.type().equals(RepeatedFailure.class.getName())) {
      return Optional.of(StoredExceptions.readRepeated(parts));
    }
    Registration registration = REGISTERED.get(parts.type());
    return registration == null
        ? Optional.<Class<?>>ofNullable(OF_LIBRARIES.get(parts.type()))
            .or(() -> ApplicationExceptions.find(parts.type()))
            .flatMap(it -> ExceptionShape.of(it).make(parts))
        : registration.make(parts).or(() -> ExceptionShape.of(registration.type).make(parts));
  }

  private record Registration(Class<?> type, Function<String, ? extends Exception> fromMessage) {
    /// {@return empty if the function of the program does not give an equal exception} The caller
    /// reads a connection, which no fault of that function may break.
    @SuppressWarnings("NullAway") // the message is null only if the class allows that
    Optional<Throwable> make(Parts parts) {
      Exception made;
      try {
        made = fromMessage.apply(parts.message());
        if (made.getClass() != type || !Objects.equals(made.getMessage(), parts.message())) {
          return Optional.empty();
        }
      } catch (Throwable _) {
        return Optional.empty();
      }
      if (parts.cause() != null) {
        try {
          made.initCause(parts.cause());
        } catch (IllegalStateException constructorHasSetCause) {
          made.addSuppressed(parts.cause());
        }
      }
      return Optional.of(made);
    }
  }
}
