package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Comparator;
import java.util.Objects;

/// The number of an attempt to decide a view. A voter refuses an attempt if it knows a later
/// attempt.
///
/// @param round grows with each attempt
/// @param proposer the node that makes the attempt
record Ballot(long round, NodeId proposer) implements Comparable<Ballot> {
  private static final Comparator<Ballot> ORDER =
      Comparator.comparingLong(Ballot::round).thenComparing(each -> each.proposer.toString());

  /// A ballot that is lower than the ballots of all attempts.
  static final Ballot NONE = new Ballot(0, new NodeId("", ""));

  Ballot {
    Objects.requireNonNull(proposer, "proposer");
  }

  @Override
  public int compareTo(Ballot other) {
    return ORDER.compare(this, other);
  }
}
