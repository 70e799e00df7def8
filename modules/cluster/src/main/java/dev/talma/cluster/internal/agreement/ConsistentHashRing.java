package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Assigns each number to a node, so that few numbers change their node when the nodes change. If
/// one of *n* nodes leaves, only its own numbers get another node. If a node joins *n* nodes, it
/// gets about one in *n + 1* numbers, and all other numbers keep their node.
///
/// This is consistent hashing (D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997).
/// All 64-bit numbers form a ring. Each node has [#POINTS] points on the ring for each unit of its
/// weight. A number belongs to the node whose point is the first one at or after the number.
///
/// The points of a node depend only on its name. So a restarted node gets the same numbers as
/// before.
final class ConsistentHashRing {
  /// The number of points of a node for each unit of its weight.
  static final int POINTS = 256;

  /// The last 16 bits of a point are replaced by the index of its member. So one sorted array of
  /// numbers is enough for the whole ring.
  private static final long INDEX = (1L << 16) - 1;

  private final List<AgreedMember> members;
  private final long[] points;

  /// Creates the ring of some members, at most 65,536.
  ConsistentHashRing(List<AgreedMember> members) {
    this.members = List.copyOf(members);
    this.points = new long[members.stream().mapToInt(m -> POINTS * m.weight()).sum()];
    int next = 0;
    for (int i = 0; i < members.size(); i++) {
      long seed = Hashes.of(members.get(i).id().name());
      for (int n = 0; n < POINTS * members.get(i).weight(); n++) {
        points[next++] = (Hashes.of(seed, n) & ~INDEX) | i;
      }
    }
    Arrays.sort(points);
  }

  /// {@return the node to which a number belongs; empty if there are no members}
  Optional<NodeId> owner(long number) {
    if (points.length == 0) {
      return Optional.empty();
    }
    // The last bits of a point are the index of its member, so they must not count in the
    // comparison.
    int found = Arrays.binarySearch(points, number & ~INDEX);
    int point = found >= 0 ? found : -found - 1;
    long first = points[point < points.length ? point : 0];
    return Optional.of(members.get((int) (first & INDEX)).id());
  }
}
