package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.support.TransactionTemplate;

class ExistingApplicationTest {
  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final ApplicationContextRunner bare =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class));
  private final ApplicationContextRunner alone =
      bare.withPropertyValues("talma.cluster.enabled=false");
  private final ApplicationContextRunner runner =
      alone.withBean(
          "notes",
          ActorType.class,
          () ->
              ActorType.of(
                      "notes",
                      String.class,
                      () ->
                          Actor.<String, Boolean>stateful(
                              () -> false, (_, note, _) -> notes.add(note)))
                  .withState(Boolean.class)
                  .durable());

  @SuppressWarnings("unchecked")
  private void assertSendFollowsTransaction(ApplicationContext context, DataSource managed) {
    ActorRefs<String> refs = context.getBean(ActorRefs.class);
    var transaction = new TransactionTemplate(new DataSourceTransactionManager(managed));
    notes.clear();
    transaction.executeWithoutResult(status -> {
      refs.sendInTransaction("1", "dropped");
      status.setRollbackOnly();
    });
    transaction.executeWithoutResult(_ -> refs.sendInTransaction("1", "kept"));
    Await.untilPasses(() -> assertThat(notes).containsExactly("kept"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc:h2:mem:clinic", "jdbc:sqlite::memory:"})
  void storeInMemoryIsTheRemedyForATest(String url) {
    var source = new DriverManagerDataSource(url);
    var test = runner.withBean(DataSource.class, () -> source);
    test.run(context ->
        assertThat(context)
            .getFailure()
            .rootCause()
            .hasMessageContaining("talma.store.in-memory=true"));
    test.withPropertyValues("talma.store.in-memory=true")
        .run(context -> assertSendFollowsTransaction(context, source));
  }

  @Test
  @Tag("long")
  void otherRemediesForH2Work() throws SQLException {
    var h2 = new DriverManagerDataSource("jdbc:h2:mem:clinic");
    DataSource postgres = TestPostgres.newSchema();
    alone
        .withBean(DataSource.class, () -> h2)
        .withPropertyValues("talma.store.enabled=false")
        .run(context -> assertThat(context).hasNotFailed());
    runner
        .withBean("main", DataSource.class, () -> h2)
        .withBean("actors", DataSource.class, () -> postgres)
        .withPropertyValues("talma.store.data-source=actors")
        .run(context -> assertSendFollowsTransaction(context, postgres));
    runner
        .withBean(DataSource.class, () -> h2)
        .withPropertyValues("talma.store.in-memory=true", "talma.cluster.enabled=true")
        .run(context -> assertSendFollowsTransaction(context, h2));
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"aware,aware", "lazy,lazy", "plain,lazy", "lazy,plain"})
  void sendFindsItsTransactionBehindProxies(String ofStore, String ofManager) throws SQLException {
    DataSource plain = TestPostgres.newSchema();
    Map<String, DataSource> all =
        Map.of(
            "plain",
            plain,
            "aware",
            new TransactionAwareDataSourceProxy(plain),
            "lazy",
            new LazyConnectionDataSourceProxy(plain));
    runner
        .withBean(DataSource.class, () -> all.get(ofStore))
        .run(context -> assertSendFollowsTransaction(context, all.get(ofManager)));
  }

  @Test
  void propertySetsTheConnectionsOfTheStore() throws SQLException {
    DataSource postgres = TestPostgres.newSchema();
    var onPostgres = alone.withBean(DataSource.class, () -> postgres);
    onPostgres
        .withPropertyValues("talma.store.connections=16")
        .run(context ->
            assertThat(context.getBean(ActorSystem.class).settings().store().orElseThrow().lanes())
                .isEqualTo(16));
    onPostgres
        .withPropertyValues("talma.store.connections=3")
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("talma.store.connections"));
  }

  @Test
  void lazyApplicationMigratesBeforeTheStoreOpens(@TempDir Path folder) {
    var source = new DriverManagerDataSource("jdbc:sqlite:" + folder.resolve("clinic.db"));
    List<Integer> found = new ArrayList<>();
    runner
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .withUserConfiguration(Ordering.class)
        .withBean(DataSource.class, () -> source)
        .withBean(
            DataSourceScriptDatabaseInitializer.class,
            () ->
                new DataSourceScriptDatabaseInitializer(
                    source, new DatabaseInitializationSettings()) {
                  @Override
                  public boolean initializeDatabase() {
                    return found.add(
                        new JdbcTemplate(source)
                            .queryForObject("select count(*) from sqlite_master", Integer.class));
                  }
                },
            definition -> definition.setLazyInit(true))
        .run(_ -> assertThat(found).containsExactly(0));
  }

  /// The auto-configurations of Flyway and Liquibase have this import.
  @Import(DatabaseInitializationDependencyConfigurer.class)
  static class Ordering {}

  @ParameterizedTest
  @ValueSource(strings = {"TALMA_STORE", "TALMA_CLUSTER", "TALMA"})
  void variableWithTheNameOfAGroupIsIgnored(String name) {
    alone
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(
                    new SystemEnvironmentPropertySource(
                        "test-systemEnvironment", Map.of(name, "shop.db"))))
        .run(context -> assertThat(context).hasNotFailed());
  }

  record LogIn() implements Request<LogIn, Boolean> {}

  @Test
  void loginOfOneHandlerReachesNoOtherActor() {
    var type =
        ActorType.of(
            "user",
            LogIn.class,
            () ->
                Actor.<LogIn>handler(() ->
                    (request, ctx) -> {
                      boolean wasLoggedIn =
                          SecurityContextHolder.getContext().getAuthentication() != null;
                      SecurityContextHolder.getContext()
                          .setAuthentication(new TestingAuthenticationToken("admin", ""));
                      ctx.reply(request, wasLoggedIn);
                    }));
    alone.run(context -> {
      for (int i = 0; i < 100; i++) {
        assertThat(context.getBean(ActorSystem.class).actor(type, "u" + i).ask(new LogIn()))
            .isFalse();
      }
    });
  }
}
