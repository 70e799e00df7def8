package dev.talma.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The network between the system of a trial and the fakes of other services.
///
/// *Threading*: any thread.
final class FaultyServices {
  private static final String INJECTED = "The simulation has injected ";

  private final FaultPlan plan;
  private final TrialClock clock;
  private final BooleanSupplier isInSystem;

  /// The last outage of each service, by the number of the service.
  private final Map<Integer, Outage> outages = new ConcurrentHashMap<>();

  private final AtomicInteger count = new AtomicInteger();

  private record Outage(FaultPlan.Hit hit, Instant end) {}

  /// @param isInSystem whether the calling thread runs code under test, and not the test itself
  FaultyServices(FaultPlan plan, TrialClock clock, BooleanSupplier isInSystem) {
    this.plan = plan;
    this.clock = clock;
    this.isInSystem = isInSystem;
  }

  <S> S wrap(Class<S> type, S fake) {
    Objects.requireNonNull(fake, "fake");
    if (!type.isInterface()) {
      throw new IllegalArgumentException(
          type.getName() + " is no interface. Name the interface that the fake implements");
    }
    int service = count.incrementAndGet();
    return Proxies.of(
        type,
        (proxy, method, arguments) -> {
          Proxies.Call call = () -> Proxies.forward(proxy, fake, method, arguments);
          return method.getDeclaringClass() == Object.class || !isInSystem.getAsBoolean()
              ? call.run()
              : call(service, type.getSimpleName() + "." + method.getName(), method, call);
        });
  }

  private @Nullable Object call(int service, String name, Method method, Proxies.Call call)
      throws Throwable {
    Outage outage = outages.get(service);
    if (outage != null && lasts(outage)) {
      throw failure(method, outage.hit());
    }
    FaultPlan.Hit hit = plan.atCall(name).orElse(null);
    if (hit != null && hit.fault() == Fault.SERVICE_OUTAGE) {
      outages.put(service, new Outage(hit, clock.now().plus(Duration.ofMinutes(hit.size()))));
      throw failure(method, hit);
    }
    try {
      Object result = call.run();
      if (hit != null) {
        throw failure(method, hit);
      }
      return result;
    } catch (AssertionError broken) { // a retry of the caller would hide it
      clock.fail(broken);
      throw broken;
    }
  }

  private static Exception failure(Method method, FaultPlan.Hit hit) {
    var checked = new IOException(INJECTED + hit);
    boolean isDeclared =
        Stream.of(method.getExceptionTypes()).anyMatch(type -> type.isInstance(checked));
    Exception failure = isDeclared ? checked : new UncheckedIOException(INJECTED + hit, checked);
    checked.setStackTrace(new StackTraceElement[0]); // keeps the log of a test short
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  static boolean isInjected(Throwable failure) {
    return failure instanceof IOException
        && String.valueOf(failure.getMessage()).startsWith(INJECTED);
  }

  private boolean lasts(Outage outage) {
    return !plan.isPaused() && clock.now().isBefore(outage.end());
  }

  boolean areUp() {
    return outages.values().stream().noneMatch(this::lasts);
  }

  boolean haveFailed() {
    return plan.hits().stream().anyMatch(hit -> FaultPlan.AT_CALLS.contains(hit.fault()));
  }
}
