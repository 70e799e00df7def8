package dev.talma.codec.format.types;

/// Lets tests undo `Converters.useJackson`, which a program cannot do.
public final class JacksonSwitch {
  private JacksonSwitch() {}

  public static void turnOff() {
    JacksonBridge.chosen = null;
  }
}
