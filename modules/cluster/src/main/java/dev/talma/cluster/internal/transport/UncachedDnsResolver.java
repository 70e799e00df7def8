package dev.talma.cluster.internal.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Looks up the present IP addresses of a host name.
///
/// The JVM remembers each answer for 30 s, and each failure for 10 s. So after the restart of a
/// pod, a node would try its former address for that long. Only a property of the whole JVM changes
/// these times. But the JVM's cache tells upper case from lower case, and DNS does not. So this
/// class spells a name differently every 500 ms, and repeats a spelling only after the cache has
/// dropped it. A name with fewer than six letters has too few spellings, so its answers can still
/// be old.
public final class UncachedDnsResolver {
  private static final long FRESH = TimeUnit.MILLISECONDS.toNanos(500);

  /// Limits the entries of one name in the JVM's cache.
  private static final int SPELLINGS = 128;

  private UncachedDnsResolver() {}

  /// {@return the IP addresses of a host} This method may block.
  ///
  /// @param host a name or an IP address
  /// @throws UnknownHostException if the host has no IP address
  public static List<InetAddress> resolve(String host) throws UnknownHostException {
    if (isName(host) && !host.equals("localhost")) {
      int number = Math.floorMod(System.nanoTime() / FRESH, SPELLINGS);
      try {
        return List.of(InetAddress.getAllByName(spelling(host, number)));
      } catch (UnknownHostException e) {
        // some resolvers compare the case, as that of the JVM's own hosts file does,
        // so the given spelling is tried, too
      }
    }
    return List.of(InetAddress.getAllByName(host));
  }

  /// Returns whether a host is a name, and not an IP address.
  public static boolean isName(String host) {
    try {
      InetAddress _ = InetAddress.ofLiteral(host);
      return false;
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  /// {@return a name whose letters are in upper case where a number has a bit}
  static String spelling(String host, int number) {
    char[] name = host.toLowerCase(Locale.ROOT).toCharArray();
    for (int i = 0, bits = number; i < name.length && bits > 0; i++) {
      if (name[i] >= 'a' && name[i] <= 'z') {
        name[i] = (bits & 1) == 1 ? Character.toUpperCase(name[i]) : name[i];
        bits >>= 1;
      }
    }
    return new String(name);
  }
}
