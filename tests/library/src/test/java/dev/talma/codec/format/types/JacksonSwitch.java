package dev.talma.codec.format.types;

/// Lets a test take back `Converters.useJackson()`, which holds for the whole JVM.
public final class JacksonSwitch {
  private JacksonSwitch() {}

  public static void turnOff() {
    JacksonBridge.chosen = null;
  }
}
