package dev.talma.durable;

import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/// Keys that Talma computes from the state of a durable actor, and by which
/// [dev.talma.ActorSystem#find(ActorType, Index, String, String, int)] finds the actor.
///
/// {@snippet :
/// static final Index<OrderState> STATUS =
///     Index.of("status", OrderState.class, state -> Set.of(state.status().name()));
/// }
///
/// Give the index to [dev.talma.ActorType#withIndex]. The keys are stored with the state, in one
/// commit.
///
/// A workflow type also accepts an index. There, the keys are computed from the input.
///
/// @param <S> the class of the state
public final class Index<S> {
  private static final int LONGEST_KEY = 255;

  private final String name;
  private final Class<S> state;
  private final Function<? super S, ? extends Collection<String>> keys;

  private Index(
      String name, Class<S> state, Function<? super S, ? extends Collection<String>> keys) {
    this.name = name;
    this.state = Objects.requireNonNull(state, "the class of the state");
    this.keys = Objects.requireNonNull(keys, "the function for the keys");
  }

  /// {@return an index}
  ///
  /// @param name unique within a type; 1 to 100 letters, digits and `-_.`
  /// @param state the class of the state
  /// @param keys returns any number of keys, each with up to 255 characters. It depends only on the
  ///   state, and may run on any thread. If it throws, the state of an actor is not stored, and a
  ///   workflow gets no keys
  /// @param <S> the class of the state
  /// @throws IllegalArgumentException if the name is not legal
  public static <S> Index<S> of(
      String name, Class<S> state, Function<? super S, ? extends Collection<String>> keys) {
    if (!Objects.requireNonNull(name, "name").matches("[\\p{L}\\p{Nd}_.-]{1,100}")) {
      throw new IllegalArgumentException(
          "The name of an index has 1 to 100 letters, digits and -_. and cannot be \""
              + name
              + "\"");
    }
    return new Index<>(name, state, keys);
  }

  /// {@return the name of the index}
  public String name() {
    return name;
  }

  /// {@return the class of the state}
  public Class<S> state() {
    return state;
  }

  /// {@return the keys of a state}
  ///
  /// @param value the state
  /// @throws IllegalArgumentException if the function returns null, or a key that is null or too
  ///   long
  public Set<String> keysOf(Object value) {
    Collection<String> found = keys.apply(state.cast(value));
    if (found == null || found.stream().anyMatch(Objects::isNull)) {
      throw new IllegalArgumentException(
          "The function of the " + this + " has returned null, or a key that is null");
    }
    if (found.stream().anyMatch(key -> key.length() > LONGEST_KEY)) {
      throw new IllegalArgumentException(
          "The function of the %s has returned a key of more than %d characters"
              .formatted(this, LONGEST_KEY));
    }
    return Set.copyOf(found);
  }

  /// {@return the word "index", and the name}
  @Override
  public String toString() {
    return "index \"" + name + "\"";
  }
}
