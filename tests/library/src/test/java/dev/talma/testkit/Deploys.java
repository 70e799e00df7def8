package dev.talma.testkit;

/// Lets the tests of Talma replace the system of a trial.
public final class Deploys {
  private Deploys() {}

  /// Shuts the system down gracefully, runs some code, and starts a system with the new settings.
  public static void deploy(Trial trial, Runnable whileDown) {
    trial.deploy(whileDown);
  }
}
