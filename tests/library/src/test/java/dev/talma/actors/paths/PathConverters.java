package dev.talma.actors.paths;

import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Registers the beans of the cases with the codec, for one test class.
final class PathConverters implements BeforeAllCallback, AfterAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    Converters.useJackson();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    JacksonSwitch.turnOff();
  }
}
