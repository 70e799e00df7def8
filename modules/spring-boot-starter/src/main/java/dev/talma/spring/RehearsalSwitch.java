package dev.talma.spring;

import java.util.Map;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/// Turns the start of the application into a rehearsal, if `talma.rehearsal.enabled` is on.
final class RehearsalSwitch implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
  static final String ENABLED = "talma.rehearsal.enabled";

  /// Switches off the web server, and the tools that change a database as soon as a bean needs it.
  private static final Map<String, Object> OFF =
      Map.ofEntries(
          Map.entry("talma.store.enabled", "false"),
          Map.entry("spring.main.web-application-type", "none"),
          Map.entry("spring.flyway.enabled", "false"),
          Map.entry("spring.liquibase.enabled", "false"),
          Map.entry("spring.sql.init.mode", "never"),
          Map.entry("spring.jpa.generate-ddl", "false"),
          Map.entry("spring.jpa.hibernate.ddl-auto", "none"),
          Map.entry("spring.jpa.properties.hibernate.hbm2ddl.auto", "none"),
          Map.entry("spring.batch.jdbc.initialize-schema", "never"),
          Map.entry("spring.integration.jdbc.initialize-schema", "never"),
          Map.entry("spring.quartz.jdbc.initialize-schema", "never"));

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    Binder binder = Binder.get(event.getEnvironment());
    // This slip would start the service on the database that was meant to be only read.
    String slip = event.getEnvironment().getProperty("talma.rehearsal");
    if (slip != null && !binder.bind(ENABLED, String.class).isBound()) {
      throw new InvalidConfigurationPropertyValueException(
          "talma.rehearsal", slip, "Write " + ENABLED + "=true");
    }
    boolean isOn =
        binder.bind(ENABLED, String.class).isBound()
            && new PropertyChecks(event.getEnvironment()).isOn(ENABLED);
    UnknownProperties.check(event.getEnvironment(), isOn);
    if (!isOn) {
      return;
    }
    if (!ClassUtils.isPresent("dev.talma.store.Rehearsal", getClass().getClassLoader())) {
      throw new InvalidConfigurationPropertyValueException(
          ENABLED, true, "A rehearsal needs the dependency dev.talma:talma-store");
    }
    var properties = binder.bindOrCreate("talma.rehearsal", RehearsalProperties.class);
    UnresolvedPlaceholders.rejectInGroup(event.getEnvironment(), "talma.rehearsal", properties);
    event
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("talmaRehearsal", OFF));
    event
        .getSpringApplication()
        .addInitializers(context ->
            context.addBeanFactoryPostProcessor(new RehearsalRun(context, properties)::register));
  }
}
