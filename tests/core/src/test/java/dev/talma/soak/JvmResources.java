package dev.talma.soak;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.regex.Pattern;
import jdk.management.VirtualThreadSchedulerMXBean;

/// Measures the memory, the threads and the timers of this JVM.
final class JvmResources {
  private static final Pattern THREAD = Pattern.compile("\"name\": \"([^\"]*)\"");

  private JvmResources() {}

  /// {@return the used heap after a garbage collection, in bytes}
  static long heap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  /// {@return the number of platform and virtual threads whose name begins with the given text}
  /// Reads a thread dump, because only a thread dump lists virtual threads.
  static long threads(String beginningOfName) throws IOException {
    awaitIdleCarriers();
    Path folder = Files.createTempDirectory("talma-threads");
    Path dump = folder.resolve("dump.json");
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(dump.toString(), ThreadDumpFormat.JSON);
      return THREAD
          .matcher(Files.readString(dump))
          .results()
          .filter(name -> name.group(1).startsWith(beginningOfName))
          .count();
    } finally {
      Files.deleteIfExists(dump);
      Files.delete(folder);
    }
  }

  /// JDK 25.0.3 can crash if it dumps a virtual thread that just mounts or unmounts.
  private static void awaitIdleCarriers() {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    Await.until(
        "no virtual thread runs",
        () ->
            scheduler.getQueuedVirtualThreadCount() == 0
                && scheduler.getMountedVirtualThreadCount() == 0);
  }

  /// {@return the number of pending timers that use real time} The timers for killed actors always
  /// use real time, even if their system has another time source.
  static int machineTimers() throws ReflectiveOperationException {
    Class<?> alarms = Class.forName("dev.talma.internal.support.RuntimeTimers");
    Field shared = alarms.getDeclaredField("SHARED");
    Field timers = alarms.getDeclaredField("timers");
    shared.setAccessible(true);
    timers.setAccessible(true);
    return ((ScheduledThreadPoolExecutor) timers.get(shared.get(null))).getQueue().size();
  }
}
