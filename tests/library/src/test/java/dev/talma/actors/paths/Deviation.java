package dev.talma.actors.paths;

/// Why some paths see something else than the plainest path.
sealed interface Deviation permits IntendedDifference, KnownFault {
  /// Whether the deviation can show on a path. A case may narrow these paths down.
  boolean concerns(ExecutionPath path);
}
