package dev.talma.plumbing;

/// A server that restarts some of its children together, as an OTP supervisor can. The observer names
/// these children before an operator ends one of them.
///
/// *Threading*: any thread. The method reads only immutable data.
public interface SiblingRestarts {
  /// Whether the restart of a child may end another child. Both are given by their names.
  boolean restartsWith(String child, String sibling);
}
