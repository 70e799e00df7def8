package dev.talma.codec.format.types;

import dev.talma.TalmaException;
import dev.talma.codec.RemoteCause;
import dev.talma.spi.PlainText;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives a [RemoteCause] its class back, if the program has registered that class. The name from
/// the other node is only the key of a map, so it never loads a class.
///
/// *Threading*: any thread.
public final class RegisteredExceptions {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final Map<String, Factory> BY_NAME = new ConcurrentHashMap<>();

  /// Shows where a function puts its argument. This character is for private use, so it is in no
  /// ordinary text, and neither `strip` nor a change of case alters it.
  private static final String PLACEHOLDER = "\uE000";

  private RegisteredExceptions() {}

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
              "%s cannot be registered, because its field %s would be lost between nodes. To give the asker data, reply with a record"
                  .formatted(type.getName(), field.getName()));
        }
      }
    }
    BY_NAME.put(type.getName(), new Factory(type, fromMessage, new AtomicBoolean()));
  }

  /// {@return the exception, in which each registered class takes the place of its [RemoteCause]}
  /// [ThrowableCodec] limits the depth of what it reads.
  public static Throwable restore(Throwable read) {
    if (BY_NAME.isEmpty() || !(read instanceof RemoteCause remote)) {
      return read;
    }
    Factory factory = BY_NAME.get(remote.type());
    Throwable restored = factory == null ? null : factory.restore(remote);
    if (restored != null) {
      return restored;
    }
    String message = remote.getMessage();
    var copy =
        new RemoteCause(
            remote.type(), String.valueOf(message), message != null, remote.getStackTrace());
    return withCausesOf(remote, copy);
  }

  private static Throwable withCausesOf(RemoteCause remote, Throwable made) {
    Throwable remoteCause = remote.getCause();
    if (remoteCause != null) {
      Throwable cause = restore(remoteCause);
      try {
        made.initCause(cause);
      } catch (IllegalStateException setByConstructor) {
        made.addSuppressed(cause); // Java sets a cause only once, even if that cause was null
      }
    }
    for (Throwable each : remote.getSuppressed()) {
      made.addSuppressed(restore(each));
    }
    return made;
  }

  /// The result of one call of a registered function: an exception, or else the words for a warning.
  private record Attempt(@Nullable Throwable restored, String fault) {
    static Attempt failed(String fault) {
      return new Attempt(null, fault);
    }
  }

  private record Factory(
      Class<?> type, Function<String, ? extends Exception> fromMessage, AtomicBoolean hasWarned) {

    /// {@return null if the function of the program does not give an equal exception} The caller
    /// reads a connection, which no fault of that function may break.
    @Nullable Throwable restore(RemoteCause remote) {
      String message = remote.getMessage();
      Attempt whole = attempt(message, remote);
      if (whole.restored != null) {
        return whole.restored;
      }
      String argument = message == null ? null : argumentIn(message);
      Throwable restored = argument == null ? null : attempt(argument, remote).restored;
      if (restored == null) {
        reportFault(whole.fault);
      }
      return restored;
    }

    @SuppressWarnings("NullAway") // the message is null only if the class allows that
    private Attempt attempt(@Nullable String argument, RemoteCause remote) {
      try {
        Exception made = fromMessage.apply(argument);
        if (made == null || made.getClass() != type) {
          return Attempt.failed(
              "has returned " + (made == null ? null : "a " + made.getClass().getName()));
        }
        if (!Objects.equals(made.getMessage(), remote.getMessage())) {
          return Attempt.failed("has changed the message");
        }
        made.setStackTrace(remote.getStackTrace());
        return new Attempt(withCausesOf(remote, made), "");
      } catch (Throwable thrown) {
        return Attempt.failed(
            "has thrown "
                + PlainText.of(String.valueOf(ThrowableCodec.said(thrown, thrown::toString))));
      }
    }

    /// {@return the message without the text that the function adds; null if the message lacks that
    /// text} If the function turns the placeholder into "Cart … is empty", the argument in "Cart 7 is
    /// empty" is "7".
    private @Nullable String argumentIn(String message) {
      String template;
      try {
        template = String.valueOf(fromMessage.apply(PLACEHOLDER).getMessage());
      } catch (Throwable _) {
        return null; // the warning describes the attempt with the real message
      }
      int begin = template.indexOf(PLACEHOLDER);
      int end = begin + message.length() - (template.length() - PLACEHOLDER.length());
      if (begin < 0 || begin != template.lastIndexOf(PLACEHOLDER) || end < begin) {
        return null;
      }
      String argument = message.substring(begin, end);
      return template.replace(PLACEHOLDER, argument).equals(message) ? argument : null;
    }

    private void reportFault(String fault) {
      if (!hasWarned.getAndSet(true)) {
        LOG.warn(
            "A {} from another node stays a RemoteCause, because its function {}. Give"
                + " Converters.registerException a function that returns a new exception of this"
                + " class with exactly the given message",
            type.getName(),
            fault);
      }
    }
  }
}
