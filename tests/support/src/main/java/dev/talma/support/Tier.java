package dev.talma.support;

/// The tier of the tests that this JVM runs. `docs/contributors/testing.md` explains the tiers.
public final class Tier {
  private Tier() {}

  static boolean isQuick() {
    return "quick".equals(System.getProperty("talma.tier"));
  }

  static boolean isGate() {
    return "gate".equals(System.getProperty("talma.tier"));
  }

  /// Keeps the quick tier quick. A fixture calls this method before it starts a process.
  ///
  /// @param process what the fixture starts, such as "PostgreSQL"
  /// @throws IllegalStateException in the quick tier
  public static void rejectIfQuick(String process) {
    if (isQuick()) {
      throw new IllegalStateException(
          "A test of the quick tier must not start "
              + process
              + ". Give the test @Tag(\"gate\"), or @Tag(\"long\") if it takes more than two seconds.");
    }
  }
}
