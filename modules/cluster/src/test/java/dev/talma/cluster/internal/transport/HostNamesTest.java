package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostNamesTest {
  @Test
  void spellingsDifferOnlyInCase() {
    List<String> all =
        IntStream.range(0, 128)
            .mapToObj(i -> HostNames.spelling("Shop-0.test", i))
            .distinct()
            .toList();
    assertEquals(128, all.size());
    assertTrue(all.stream().allMatch("shop-0.test"::equalsIgnoreCase));
  }

  /// The other JVM has a hosts file of its own, and keeps each answer in its cache for ever.
  @Test
  void changedEntryIsSeenAlthoughJvmHasCachedIt(@TempDir Path folder) throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 shop-0.test\n");
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + hosts,
                "-Dsun.net.inetaddr.ttl=-1",
                "-cp",
                location(HostNames.class) + File.pathSeparator + location(Changer.class),
                Changer.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      String said = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals("127.0.0.2 127.0.0.3", said.lines().toList().getLast(), said);
    } finally {
      other.destroyForcibly();
    }
  }

  private static Path location(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  /// Changes the entry, and prints the address before and after the change.
  static final class Changer {
    private Changer() {}

    static void main() throws Exception {
      InetAddress before = HostNames.resolve("shop-0.test").getFirst();
      Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "127.0.0.3 shop-0.test");
      InetAddress after = before;
      for (int i = 0; i < 1000 && after.equals(before); i++) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        after = HostNames.resolve("shop-0.test").getFirst();
      }
      System.out.println(before.getHostAddress() + " " + after.getHostAddress());
    }
  }
}
