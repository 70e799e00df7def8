package dev.talma.internal.durable.io;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Cancellable;
import dev.talma.durable.Store;
import dev.talma.internal.observe.ProblemRegistry;
import dev.talma.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreHealthTest {
  private long nanos;

  private final TimeSource time =
      new TimeSource() {
        @Override
        public long nanoTime() {
          return nanos;
        }

        @Override
        public Cancellable schedule(Duration delay, Runnable task) {
          throw new AssertionError("a look sets no timer");
        }
      };

  /// @param answers gets the name of a method
  private static <T> T fake(Class<T> type, Function<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> answers.apply(method.getName())));
  }

  /// @param looks for each look, the number of slow calls so far, or `?` while a slow call runs
  /// @param expected for each look, whether the problem exists
  @ParameterizedTest
  @CsvSource({"0?1111, ......", "0?12?5?8888, ...#####...", "0??3?66, ..####."})
  void problemLastsWhileEachPeriodHasASlowCall(String looks, String expected) {
    var problems = new ProblemRegistry(time);
    var health =
        new StoreHealth(
            new StoreCapabilities(
                fake(Store.class, it -> it.equals("toString") ? "slow" : Optional.empty())),
            fake(SystemHost.class, it -> it.equals("time") ? time : problems));
    var seen = new StringBuilder();
    for (int i = 0; i < looks.length(); i++) {
      nanos += Duration.ofSeconds(5).toNanos();
      char look = looks.charAt(i);
      health.look(look == '?' ? OptionalLong.empty() : OptionalLong.of(look - '0'));
      health.answered();
      seen.append(problems.now().isEmpty() ? '.' : '#');
    }
    assertEquals(expected, seen.toString());
  }
}
