package dev.talma.internal.support;

import dev.talma.observation.Problem;
import dev.talma.observation.Problems;
import dev.talma.spi.ClassCheck;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/// Reports the problem `altered_state` for the states of one type, or for the values of one of its
/// maps. The check reads a whole value, so it looks only at the first 100 saves, and at every 100th
/// after that. It never rejects a value.
///
/// *Threading*: any thread. A lost update of the count only moves the next check.
public final class StateCheck {
  /// A program without the codec neither stores nor sends with it.
  public static final ClassCheck CODEC =
      ServiceLoader.load(ClassCheck.class, ClassCheck.class.getClassLoader())
          .findFirst()
          .orElse((_, _, _) -> List.of());

  private static final int SAMPLE = 100;

  private final String subject;
  private final Type declared;
  private volatile ClassCheck.@Nullable Transfer transfer;
  private volatile boolean isOver;
  private long saves;

  /// @param subject the name of the type, followed by that of the map if there is one
  public StateCheck(String subject, Type declared) {
    this.subject = subject;
    this.declared = declared;
  }

  /// Counts a save. {@return whether it is one to check}
  public boolean isDue() {
    return !isOver && (saves++ < SAMPLE || saves % SAMPLE == 0);
  }

  /// {@return the codec's view of the values; empty without the codec}
  public Optional<ClassCheck.Transfer> transfer() {
    if (transfer == null) {
      transfer = CODEC.transfer(declared).orElse(null);
    }
    return Optional.ofNullable(transfer);
  }

  public void check(Object value, Problems problems) {
    try {
      transfer()
          .flatMap(it -> it.alteration(value))
          .ifPresent(
              why -> {
                isOver = true;
                problems.report(
                    Problem.Kind.ALTERED_STATE, subject, "In the type " + subject + ", " + why);
              });
    } catch (RuntimeException | StackOverflowError _) {
      isOver = true; // the store or the node reports a value that it cannot write
    }
  }
}
