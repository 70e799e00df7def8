package dev.talma.schedules.jdk;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The class that patched JDK classes call for the time, for timed parks and for their monitors.
/// Threads on other carriers, such as those of the JVM itself, keep the machine's clock.
public final class JdkSeam {
  /// The controlled scheduler, as the JDK sees it.
  public interface Control {
    long nanoTime();

    long epochNanos();

    Future<?> schedule(Runnable task, long delayNanos);

    void enterMonitor(Object monitor);

    void exitMonitor(Object monitor);
  }

  private static @Nullable Thread carrier;
  private static @Nullable Control installed;

  private JdkSeam() {}

  /// Makes the current thread the carrier of all controlled threads.
  public static void install(Control control) {
    installed = control;
    carrier = Thread.currentThread();
  }

  public static boolean isControlled() {
    return control() != null;
  }

  public static long nanoTime() {
    Control control = control();
    return control == null ? System.nanoTime() : control.nanoTime();
  }

  public static long currentTimeMillis() {
    Control control = control();
    return control == null ? System.currentTimeMillis() : control.epochNanos() / 1_000_000;
  }

  /// {@return the nanoseconds since the given second of the epoch} `Instant.now()` uses this.
  public static long getNanoTimeAdjustment(long epochSecond) {
    Control control = control();
    long now = control == null ? System.currentTimeMillis() * 1_000_000 : control.epochNanos();
    return now - epochSecond * 1_000_000_000;
  }

  /// Sets the timer that ends the timed park of a virtual thread.
  public static Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
    Control control = control();
    if (control == null) {
      throw new IllegalStateException("A virtual thread runs outside of the controlled scheduler");
    }
    return control.schedule(task, unit.toNanos(delay));
  }

  public static void enterMonitor(Object monitor) {
    Control control = control();
    if (control != null) {
      control.enterMonitor(monitor);
    }
  }

  public static void exitMonitor(Object monitor) {
    Control control = control();
    if (control != null) {
      control.exitMonitor(monitor);
    }
  }

  private static @Nullable Control control() {
    return carrier != null && currentCarrier() == carrier ? installed : null;
  }

  /// The patch replaces this body, because only code in `java.base` can ask for the carrier.
  private static Thread currentCarrier() {
    throw new IllegalStateException("This JVM is not patched");
  }
}
