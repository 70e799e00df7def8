package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;

/// A permit of a `Limit`, as its workflow knows it.
///
/// @param ticket see [LimitCommand.Ticket#id()]
@KnownAs("dev.talma.workflow.Permit")
public record Permit(String limit, String ticket, long serial) {

  /// The limit that a waiting step or workflow needs a permit of.
  ///
  /// @param key a hash of `Limit.key`
  public record Wanted(String limit, long key) {}

  /// A place in the wait queue of a limit.
  public record Queue(String ticket, Wanted wanted) {}
}
