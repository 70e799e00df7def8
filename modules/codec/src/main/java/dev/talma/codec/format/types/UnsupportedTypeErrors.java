package dev.talma.codec.format.types;

import dev.talma.ReplyTo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Collectors;

/// Creates the exceptions for types that can neither be sent nor stored. Each message says where
/// the type was found, and what to do.
public final class UnsupportedTypeErrors {
  private static final String OR_JACKSON =
      ". To let Jackson convert it, call Converters.useJackson(), or set talma.jackson=true in Spring";

  private static final String REGISTER =
      "For a class of a library, call Converters.register, for example with the library's own JSON as a String";

  private UnsupportedTypeErrors() {}

  static IllegalArgumentException of(Class<?> type, String where) {
    return new IllegalArgumentException(sentence(type, where));
  }

  static IllegalArgumentException of(String what, String where) {
    return new IllegalArgumentException(atStart(where) + " " + what);
  }

  /// {@return the words with a capital letter at the start}
  public static String atStart(String words) {
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  /// {@return an exception that also names the registered type in which the wrong type was found}
  ///
  /// @param purpose the purpose of the registered type in words, such as "the protocol of …"
  /// @param refusal the exception without the registered type
  public static IllegalArgumentException in(String purpose, IllegalArgumentException refusal) {
    String sentence = String.valueOf(refusal.getMessage());
    boolean named = sentence.contains(purpose.substring(1)); // the first letter may be a capital
    return named
        ? refusal
        : new IllegalArgumentException(sentence + ". It was found in " + purpose, refusal);
  }

  /// {@return one exception with a line for each problem}
  ///
  /// @param problems at least one
  public static IllegalArgumentException together(List<IllegalArgumentException> problems) {
    return problems.size() == 1
        ? problems.getFirst()
        : new IllegalArgumentException(
            problems.stream()
                .map(Throwable::getMessage)
                .distinct()
                .collect(Collectors.joining("\n")),
            problems.getFirst());
  }

  private static String sentence(Class<?> type, String where) {
    String is = atStart(where) + " is of type " + type.getName();
    if (type == Object.class) {
      return is
          + ", which can be anything, so it can neither be sent nor stored. Name a type: a record, an"
          + " enum, or a sealed interface of these";
    }
    if (type == Void.class || type == void.class) {
      return is + ", which has no values. Reply with a Boolean or an Optional";
    }
    if (type == ReplyTo.class) {
      return is
          + ", and a ReplyTo works only on the node that was asked. Send an ActorRef, or make"
          + " the message a Request";
    }
    if (Throwable.class.isAssignableFrom(type)) {
      return is
          + ", and exceptions arrive as a RemoteCause, without their class. Declare the type Throwable";
    }
    if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
      return is
          + ", and collections arrive without their own class. Declare it as "
          + interfaceFor(type);
    }
    if (type.getName().equals("java.util.Date")
        || java.util.Calendar.class.isAssignableFrom(type)) {
      return is + ", which can be changed. Use java.time.Instant";
    }
    Optional<String> inherited = converterOfSupertype(type);
    if (inherited.isPresent()) {
      return is + ", which has no converter. " + inherited.get();
    }
    if (type.isInterface()) {
      return is
          + ", which is not sealed, so its subtypes are not known. Make it a sealed interface of"
          + " records, name a record, or call Converters.register";
    }
    if (KotlinClass.of(type).isPresent()) {
      return is
          + ", which is open, or consists of more than its properties. Make it a data class or a sealed class, or call Converters.register"
          + OR_JACKSON;
    }
    boolean lacksGetters =
        JacksonBridge.isBean(type)
            && OptionalLibraryReflection.fields(type).stream()
                .anyMatch(JacksonReadabilityCheck::isHidden);
    return is
        + ", which is no record. Make it a record, an enum, or a sealed interface of these. "
        + REGISTER
        + (lacksGetters ? "" : OR_JACKSON);
  }

  /// {@return the supported interface that is closest to a class of collections, in words}
  private static String interfaceFor(Class<?> type) {

    if (Map.class.isAssignableFrom(type)) {
      return "Map, SequencedMap or SortedMap";
    }
    if (Set.class.isAssignableFrom(type)) {
      return "Set, SequencedSet or SortedSet";
    }
    if (PriorityQueue.class.isAssignableFrom(type)
        || PriorityBlockingQueue.class.isAssignableFrom(type)) {
      return "List, and keep it sorted, or as SortedSet if no two elements have the same priority";
    }
    return Queue.class.isAssignableFrom(type) ? "Queue or Deque" : "List";
  }

  /// {@return the advice for a class whose superclass or interface has a converter of the program}
  static Optional<String> converterOfSupertype(Class<?> type) {
    return SubstituteConversion.registeredSupertype(type)
        .map(it ->
            "The converter of %1$s applies only where the declared type is %1$s, and not to its subclasses. Declare the type %1$s, or call Converters.register for %2$s, too"
                .formatted(it.getSimpleName(), type.getSimpleName()));
  }

  /// Creates the exception for a class that a sealed type permits, but that is no record or enum.
  static IllegalArgumentException member(Class<?> type, String union) {

    return new IllegalArgumentException(
        type.getName()
            + " is a part of "
            + union
            + " and can neither be sent nor stored: it is neither a record, nor an enum, nor sealed"
            + " and abstract. Make it a record"
            + OR_JACKSON);
  }

  static IllegalArgumentException raw(Class<?> type, String where) {
    if (KotlinClass.of(type).filter(KotlinClass::isValue).isPresent()) {
      return of(
          "is of the generic value class "
              + type.getName()
              + ", whose type argument the JVM does not keep. Make it a data class",
          where);
    }

    int parameters = type.getTypeParameters().length;
    if (where.startsWith("the state")) {
      return of(
          "names %1$s without type arguments, so the type of its elements is not known. In place of withState, write withGenericState(%1$s.class%2$s) with the classes of its type arguments, or wrap the state in a record"
              .formatted(
                  type.getSimpleName(),
                  ", String.class" + ", Integer.class".repeat(Math.max(0, parameters - 1))),
          where);
    }
    if (where.contains(" of the state ")) { // a type argument of withGenericState
      return of(
          "names "
              + type.getSimpleName()
              + " without type arguments, and withGenericState cannot declare nested type arguments."
              + " Wrap the state in a record, such as record State(Map<String, List<String>> values)",
          where);
    }
    return of(
        "names "
            + type.getSimpleName()
            + " without type arguments, so the type of its elements is not known. Name it, as in "
            + type.getSimpleName()
            + (parameters > 1 ? "<String, Integer>" : "<String>"),
        where);
  }
}
