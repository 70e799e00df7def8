package dev.talma.internal.support;

import dev.talma.plumbing.ClassCheck;
import dev.talma.spi.PlainText;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Warns once of `altered_state` for the states of one type, or for the values of one of its maps.
/// The check reads a whole value, so it looks only at the first 100 saves, and at every 100th after
/// that. The codec rejects most altered collections of a durable actor before this check. It only warns
/// of the rest, such as a shared list, because correct programs have that, too.
///
/// *Threading*: any thread. A lost update of the count only moves the next check.
public final class LossySerializationCheck {
  /// A program without the codec neither stores nor sends with it.
  public static final ClassCheck CODEC =
      ServiceLoader.load(ClassCheck.class, ClassCheck.class.getClassLoader())
          .findFirst()
          .orElse((_, _, _) -> List.of());

  private static final int SAMPLE = 100;

  private final String subject;
  private final Type declared;
  private volatile ClassCheck.@Nullable Transfer transfer;
  private final AtomicBoolean isOver = new AtomicBoolean();
  private long saves;

  /// @param subject the name of the type, followed by that of the map if there is one
  public LossySerializationCheck(String subject, Type declared) {
    this.subject = subject;
    this.declared = declared;
  }

  /// Counts a save. {@return whether it is one to check}
  public boolean isDue() {
    return !isOver.get() && (saves++ < SAMPLE || saves % SAMPLE == 0);
  }

  /// {@return the codec's view of the values; empty without the codec}
  public Optional<ClassCheck.Transfer> transfer() {
    if (transfer == null) {
      transfer = CODEC.transfer(declared).orElse(null);
    }
    return Optional.ofNullable(transfer);
  }

  public void check(Object value) {
    try {
      transfer().flatMap(it -> it.alteration(value)).ifPresent(this::warnOnce);
    } catch (RuntimeException | StackOverflowError _) {
      isOver.set(true); // the store or the node reports a value that it cannot write
    }
  }

  private void warnOnce(String why) {
    if (!isOver.getAndSet(true)) {
      SafeLog.say(() ->
          LoggerFactory.getLogger("dev.talma")
              .warn(
                  "A load or a move may alter a state. In the type {}, {} [altered_state]",
                  PlainText.of(subject),
                  PlainText.of(why)));
    }
  }
}
