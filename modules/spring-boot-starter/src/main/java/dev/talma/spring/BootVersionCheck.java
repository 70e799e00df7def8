package dev.talma.spring;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/// Refuses a version of Spring Boot with which parts of the starter would fail, or be silently
/// absent.
final class BootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  BootVersionCheck() {}

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    require(SpringBootVersion.getVersion());
  }

  static void require(String version) {
    if (!version.startsWith("3.5.") && !version.startsWith("4.")) {
      throw new IllegalStateException(
          "Talma's starter supports Spring Boot 3.5 and 4, but the application has %s. Use one of these versions, or create the ActorSystem without the starter"
              .formatted(version));
    }
  }
}
