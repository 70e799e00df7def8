package dev.talma.schedules.scenarios;

/// The exception with which a scenario crashes an actor.
final class PlannedCrash extends RuntimeException {
  private static final long serialVersionUID = 1;

  PlannedCrash() {
    super("planned", null, false, false);
  }
}
