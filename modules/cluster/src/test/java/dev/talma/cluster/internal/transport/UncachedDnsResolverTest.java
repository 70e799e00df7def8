package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class UncachedDnsResolverTest {
  @Test
  void spellingsDifferOnlyInCase() {
    List<String> all =
        IntStream.range(0, 128)
            .mapToObj(i -> UncachedDnsResolver.spelling("Shop-0.test", i))
            .distinct()
            .toList();
    assertEquals(128, all.size());
    assertTrue(all.stream().allMatch("shop-0.test"::equalsIgnoreCase));
  }

  /// The other JVM keeps each answer in its cache for ever. It gets its answers from a resolver
  /// that ignores the case, as DNS does.
  @Test
  void changedEntryIsSeenAlthoughJvmHasCachedIt(@TempDir Path folder) throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 shop-0.test # a pod\n");
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(
        services.resolve(InetAddressResolverProvider.class.getName()), Dns.class.getName());
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dhosts=" + hosts,
                "-Dsun.net.inetaddr.ttl=-1",
                "-cp",
                String.join(
                    File.pathSeparator,
                    location(UncachedDnsResolver.class),
                    location(Changer.class),
                    folder.toString()),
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

  private static String location(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
  }

  /// Answers each look-up with the first address of the file.
  public static final class Dns extends InetAddressResolverProvider implements InetAddressResolver {
    @Override
    public InetAddressResolver get(Configuration configuration) {
      return this;
    }

    @Override
    public String name() {
      return "test";
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) {
      try {
        String line = Files.readString(Path.of(System.getProperty("hosts")));
        return Stream.of(InetAddress.ofLiteral(line.split(" ")[0]));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
      throw new UnknownHostException();
    }
  }

  /// Changes the entry, and prints the address before and after the change.
  static final class Changer {
    private Changer() {}

    static void main() throws Exception {
      InetAddress before = UncachedDnsResolver.resolve("shop-0.test").getFirst();
      Files.writeString(Path.of(System.getProperty("hosts")), "127.0.0.3 shop-0.test");
      InetAddress after = before;
      for (int i = 0; i < 1000 && after.equals(before); i++) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        after = UncachedDnsResolver.resolve("shop-0.test").getFirst();
      }
      System.out.println(before.getHostAddress() + " " + after.getHostAddress());
    }
  }
}
