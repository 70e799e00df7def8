package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// What the address of a seed stands for. A host with one IP address, or with one IPv4 and one IPv6
/// address, is one node. A host with more addresses is several nodes.
///
/// @param nodes the number of nodes
/// @param endpoints the places at which these nodes may be; there can be two for each node
record ResolvedSeed(int nodes, List<Endpoint> endpoints) {
  /// A place at which one node may be.
  ///
  /// @param address the address to connect to. For a host that is one node, this is its name, and
  ///   the network tries all its IP addresses
  /// @param key equal for two seeds that have the same IP address and port
  /// @param isOwn whether this node is at this place
  record Endpoint(Address address, Address key, boolean isOwn) {}

  /// {@return a seed whose IP addresses are not known}
  static ResolvedSeed unresolved(Address address, boolean isOwn) {
    return new ResolvedSeed(1, List.of(new Endpoint(address, address, isOwn)));
  }

  /// @param ips the IP addresses of the host; at least one
  /// @param isOwn whether this node is at an IP address, with the port of the seed
  static ResolvedSeed of(Address address, List<InetAddress> ips, Predicate<InetAddress> isOwn) {
    List<InetAddress> sorted =
        ips.stream()
            .distinct()
            .sorted(Comparator.comparing(ip -> !(ip instanceof Inet4Address)))
            .toList();
    int v4 = (int) sorted.stream().filter(Inet4Address.class::isInstance).count();
    int nodes = Math.max(v4, sorted.size() - v4);
    if (nodes == 1) {
      Address key = at(sorted.getFirst(), address);
      return new ResolvedSeed(
          1, List.of(new Endpoint(address, key, sorted.stream().anyMatch(isOwn))));
    }
    return new ResolvedSeed(
        nodes,
        sorted.stream()
            .map(ip -> new Endpoint(at(ip, address), at(ip, address), isOwn.test(ip)))
            .toList());
  }

  private static Address at(InetAddress ip, Address seed) {
    return new Address(ip.getHostAddress(), seed.port());
  }
}
