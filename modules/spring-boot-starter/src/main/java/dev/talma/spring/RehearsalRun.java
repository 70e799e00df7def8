package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.durable.Store;
import dev.talma.plumbing.ConfiguredPath;
import dev.talma.plumbing.PrivateFile;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ConfigurableApplicationContext;

/// Rehearses just before Spring would create its singletons, and ends the process. So only the
/// beans exist that the settings of the system need, and no scheduler, listener or runner starts.
final class RehearsalRun
    implements BeanFactoryInitializer<ListableBeanFactory>, ActorSystemFactory {
  static final String BEAN = "talmaRehearsal";

  private final ConfigurableApplicationContext context;
  private final RehearsalProperties properties;
  private Optional<Rehearsal> rehearsal = Optional.empty();

  RehearsalRun(ConfigurableApplicationContext context, RehearsalProperties properties) {
    this.context = context;
    this.properties = properties;
  }

  /// Called after the conditions are decided, so that the application keeps its bean `Cluster`.
  void register(ConfigurableListableBeanFactory beans) {
    if (beans.getBeanNamesForType(SystemLifecycle.class, true, false).length == 0) {
      throw refusal(
          "The application makes its own ActorSystem, which would start. Call Rehearsal.of from a main method instead");
    }
    var definition = new RootBeanDefinition(RehearsalRun.class, () -> this);
    definition.setPrimary(true);
    ((BeanDefinitionRegistry) beans).registerBeanDefinition(BEAN, definition);
  }

  @Override
  public ActorSystem create(String name, SystemSettings settings) {
    var store = context.getBean(TalmaProperties.class).store();
    if (settings.store().isPresent() && store.file() == null && store.dataSource() == null) {
      throw refusal(
          "A customizer sets the store. Name its database with talma.store.data-source or talma.store.file");
    }
    settings.store().ifPresent(Store::close);
    Rehearsal whole =
        open(store, settings.types().toArray(ActorType<?>[]::new))
            .withIgnored(properties.ignored().toArray(String[]::new));
    double share = Objects.requireNonNullElse(properties.sample(), 1.0);
    rehearsal =
        Optional.of(
            new PropertyChecks(context.getEnvironment())
                .apply(whole, "talma.rehearsal.sample", it -> it.withSample(share)));
    return whole.idleSystem();
  }

  private Rehearsal open(TalmaProperties.StoreProperties store, ActorType<?>[] types) {
    if (store.file() != null) {
      return Rehearsal.of(store.file(), types);
    }
    DataSource source =
        StoreConfiguration.dataSource(store, context)
            .orElseThrow(() -> refusal("A rehearsal needs a DataSource, or talma.store.file"));
    try (Connection connection = source.getConnection()) {
      return connection.getMetaData().getDatabaseProductName().equals("SQLite")
          ? Rehearsal.of(StoreConfiguration.file(connection), types)
          : Rehearsal.of(source, types);
    } catch (SQLException e) {
      throw new IllegalStateException("The rehearsal cannot reach its database", e);
    }
  }

  @Override
  @SuppressWarnings("SystemExitOutsideMain") // the rest of the application must not start
  public void initialize(ListableBeanFactory beans) {
    Rehearsal.prepare(() -> beans.getBean(SystemLifecycle.class).start());
    RehearsalReport report = rehearsal.orElseThrow().run();
    IO.println(report);
    Path json = properties.json();
    try {
      if (json != null) {
        Path file = ConfiguredPath.of(json);
        boolean _ = PrivateFile.create(file); // the report names actors
        Files.writeString(file, report.json());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("The report cannot be written to " + json, e);
    }
    context.close();
    System.exit(report.exitCode());
  }

  private static InvalidConfigurationPropertyValueException refusal(String reason) {
    return new InvalidConfigurationPropertyValueException(RehearsalSwitch.ENABLED, true, reason);
  }
}
