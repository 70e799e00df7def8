package dev.talma.actors.paths;

/// The faults of Talma that the cases show. Never add one to let a change pass.
///
/// Each fault names its exact paths, and its cases say what these paths see. So it hides no other
/// fault. The test fails as soon as one of these paths is right, so the list only shrinks.
enum KnownFault implements Deviation {
  /// A message sets up a monitor or a timer after its reply or an ask. Talma reports the type as a
  /// problem, and a move still loses that monitor or timer.
  LOST_AFTER_A_REPORT;

  @Override
  public boolean concerns(ExecutionPath path) {
    return path.isMoved();
  }
}
