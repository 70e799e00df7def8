package dev.talma.cluster.internal.agreement;

import java.util.Objects;

/// The vote of a voter for the next view.
///
/// @param ballot the attempt in which the voter has voted
/// @param next the view
record Vote(Ballot ballot, View next) {
  Vote {
    Objects.requireNonNull(ballot, "ballot");
    Objects.requireNonNull(next, "next");
  }
}
