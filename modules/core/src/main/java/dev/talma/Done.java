package dev.talma;

/// The reply to a request that has no result, such as `record Save(Order order) implements Orders,
/// Request<Orders, Done>`.
///
/// @see Context#reply(Request)
public enum Done {
  /// The only value.
  DONE
}
