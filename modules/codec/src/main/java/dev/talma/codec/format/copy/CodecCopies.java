package dev.talma.codec.format.copy;

import dev.talma.ActorType;
import dev.talma.codec.format.copy.ExactCopyPass.Choice;
import dev.talma.codec.format.copy.ExactCopyPass.Step;
import dev.talma.codec.format.types.TypeGraphWalker;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Copies beans, Kotlin's classes and classes with a converter as a load would, if that copy is exact.
///
/// Jackson calls the getters and constructors of whatever it gets, which would advance a cursor or start a
/// second thread pool. So it gets only the classes that an actor type declares as its data.
///
/// *Threading*: any thread.
final class CodecCopies {
  private static final String PLACE = "a message";

  private final Supplier<? extends Collection<ActorType<?>>> types;

  // The lock of this object guards these sets.
  private final Set<String> searchedTypes = new HashSet<>();
  private final Set<Class<?>> declared = new HashSet<>();

  /// @param step null if the codec cannot convert the type
  /// @param knownTypes how many actor types there were, because a further one may declare a bean
  private record Attempt(@Nullable Step step, int knownTypes) {}

  CodecCopies(Supplier<? extends Collection<ActorType<?>>> types) {
    this.types = types;
  }

  /// @param otherwise gets the values if the codec cannot convert the type
  Choice choice(Type type, Choice otherwise) {
    return new Choice() {
      private volatile Attempt last = new Attempt(null, -1);

      @Override
      public Step of(Object value) {
        if (FieldEquality.isMadeToBeShared(value.getClass())) {
          return ExactCopyPass.SAME;
        }
        Attempt attempt = last;
        if (attempt.step == null && attempt.knownTypes != types.get().size()) {
          attempt = attempt(type);
          last = attempt;
        }
        return attempt.step == null ? otherwise.of(value) : attempt.step;
      }
    };
  }

  private Attempt attempt(Type type) {
    int knownTypes = types.get().size();
    var walker = new TypeGraphWalker(UnaryOperator.identity(), false);
    walker.mayUseJackson = this::isDeclared;
    try {
      return new Attempt(stepOf(Copiers.ofWhole(walker.type(type, PLACE))), knownTypes);
    } catch (IllegalArgumentException | TypeNotPresentException | LinkageError _) {
      return new Attempt(null, knownTypes);
    }
  }

  private static Step stepOf(Copier copier) {
    return (value, pass) -> {
      Object copy = copy(copier, value);
      return pass.share(value, copy, former -> FieldEquality.isExactCopy(copy, former));
    };
  }

  private static Object copy(Copier copier, Object value) {
    try {
      Object copy = copier.canChange() ? copier.copyParts(value, null, new Copier.Pass()) : value;
      return FieldEquality.isExactCopy(value, copy) ? copy : value;
    } catch (RuntimeException | StackOverflowError _) {
      return value;
    }
  }

  private synchronized boolean isDeclared(Class<?> bean) {
    for (ActorType<?> each : types.get()) {
      if (searchedTypes.add(each.name())) {
        search(each.protocol());
        each.stateType().ifPresent(this::search);
        each.events().ifPresent(this::search);
        each.rows().forEach(it -> search(it.values().type()));
      }
    }
    return declared.contains(bean);
  }

  private void search(Type type) {
    var walker = new TypeGraphWalker(UnaryOperator.identity(), false);
    walker.mayUseJackson =
        it -> {
          declared.add(it);
          return true;
        };
    try {
      var _ = walker.type(type, PLACE);
    } catch (IllegalArgumentException | TypeNotPresentException | LinkageError _) {
      // A type in memory may have a callback beside its beans. The search has still met these.
    }
    walker.beans.forEach(it -> declared.add(it.type));
  }
}
