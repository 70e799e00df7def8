package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A message between the [Agreement]s of two nodes. A message may be lost. Then the sender sends it
/// again, or begins a new attempt with a new [Ballot].
public sealed interface Message {

  /// Asks a voter to renew the lease of the sender. If the sender is no member, it asks to become a
  /// member.
  ///
  /// @param time the time at which the sender has sent this message, by its own clock
  /// @param report what the sender says about itself
  /// @param known the newest view of the sender; empty if it has none
  record Renew(long time, Report report, Optional<Known> known) implements Message {}

  /// Answers [Renew].
  ///
  /// @param time the `time` of the request
  /// @param granted whether the voter has renewed the lease
  /// @param silent the members that have not renewed their lease with this voter in time
  /// @param known the newest view of the voter; empty if it has none
  record Renewed(long time, boolean granted, Set<NodeId> silent, Optional<Known> known)
      implements Message {
    /// Copies the set.
    public Renewed {
      silent = Set.copyOf(silent);
    }
  }

  /// Begins an attempt to decide the view after `base`.
  ///
  /// @param ballot the number of the attempt
  /// @param base the present view
  /// @param silent the members that the attempt is about to remove
  record Prepare(Ballot ballot, View base, Set<NodeId> silent) implements Message {
    /// Copies the set.
    public Prepare {
      silent = Set.copyOf(silent);
    }
  }

  /// Answers [Prepare]. The voter takes part in no attempt with a lower ballot any more.
  ///
  /// @param ballot the number of the attempt
  /// @param number the number of the present view
  /// @param vote the vote of the voter in an earlier attempt, if there is one
  /// @param silent the members in [Prepare#silent()] that have not asked the voter to renew their
  ///   leases in time
  record Promise(Ballot ballot, long number, Optional<Vote> vote, Set<NodeId> silent)
      implements Message {
    /// Copies the set.
    public Promise {
      silent = Set.copyOf(silent);
    }
  }

  /// Asks for votes.
  ///
  /// @param ballot the number of the attempt
  /// @param next the view to vote for
  record Accept(Ballot ballot, View next) implements Message {}

  /// Says that the sender has voted for the view.
  ///
  /// @param ballot the number of the attempt
  record Accepted(Ballot ballot) implements Message {}

  /// Says that the sender does not vote, because there is a later attempt, or because the view
  /// would remove a member whose lease has not ended yet.
  ///
  /// @param ballot the number of the attempt
  /// @param later the number of the latest attempt that the sender knows
  record Refused(Ballot ballot, Ballot later) implements Message {}

  /// Tells the receiver a decided view.
  ///
  /// @param view the view
  /// @param alive whether the lease of the sender is valid. A node of another cluster joins the
  ///   cluster of the sender only if this lease is valid
  record Decided(View view, boolean alive) implements Message {}

  /// Identifies a view.
  ///
  /// @param origin the origin of the view
  /// @param number the number of the view
  record Known(Origin origin, long number) {
    /// Refuses null.
    public Known {
      Objects.requireNonNull(origin, "origin");
    }

    static Known of(View view) {
      return new Known(view.origin(), view.number());
    }
  }
}
