package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.durable.Transactions;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class TransactionalTest {
  sealed interface Till {
    record Sold(String item) implements Till {}

    record Read() implements Till, Request<Till, String> {}
  }

  @Entity(name = "sale")
  static class Sale {
    @Id String item;

    Sale() {}

    Sale(String item) {
      this.item = item;
    }
  }

  static class Shop {
    @Autowired ActorRefs<Till> tills;
    @PersistenceContext EntityManager entities;
    @Autowired DataSource source;

    @Value("${manager}")
    String manager;

    @Transactional
    void sell(String item) {
      if (manager.equals("jpa")) {
        entities.persist(new Sale(item));
      } else {
        JdbcClient.create(source).sql("insert into sale values (?)").param(item).update();
      }
      sendOnly(item);
      if (item.equals("broken")) {
        throw new IllegalStateException("broken");
      }
    }

    void sendOnly(String item) {
      tills.sendInTransaction("1", new Till.Sold(item));
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
    void whenEnded(Runnable code) {
      code.run();
    }

    String read() {
      return tills.get("1").ask(new Till.Read());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement
  @Import(Shop.class)
  static class Application {
    @Bean
    ActorType<Till> till() {
      Actor<Till> code =
          Actor.stateful(
              () -> "",
              (sold, message, ctx) -> {
                if (message instanceof Till.Read read) {
                  ctx.reply(read, sold);
                }
                return message instanceof Till.Sold(String item) ? sold + item + " " : sold;
              });
      return ActorType.of("till", Till.class, () -> code).withState(String.class).durable();
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(source);
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Sale.class.getName()));
      factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create-only"));
      return factory;
    }

    @Bean
    PlatformTransactionManager transactionManager(
        @Value("${manager}") String manager, DataSource source, EntityManagerFactory entities) {
      return manager.equals("jpa")
          ? new JpaTransactionManager(entities)
          : new JdbcTransactionManager(source);
    }
  }

  private static ApplicationContextRunner runner(
      String manager, boolean isInMemory, DataSource source) {
    return runner(
        manager, source, settings -> isInMemory ? settings.withStore(new MemoryStore()) : settings);
  }

  private static ApplicationContextRunner runner(
      String manager, DataSource source, SystemSettingsCustomizer customizer) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withBean(DataSource.class, () -> source)
        .withBean(SystemSettingsCustomizer.class, () -> customizer)
        .withPropertyValues("manager=" + manager);
  }

  private static DataSource pool(boolean autoCommit) throws SQLException {
    var pool = new HikariDataSource();
    pool.setDataSource(TestPostgres.newSchema());
    pool.setAutoCommit(autoCommit);
    return pool; // the context closes it
  }

  private record InEachPhase(Shop shop) implements TransactionSynchronization {
    @Override
    public void beforeCommit(boolean readOnly) {
      shop.sendOnly("1");
    }

    @Override
    public void beforeCompletion() {
      shop.sendOnly("2");
    }

    @Override
    public void afterCommit() {
      shop.sendOnly("3");
    }
  }

  @ParameterizedTest
  @Tag("DA-4")
  @CsvSource({"jpa,false,false", "jpa,false,true", "jdbc,false,false", "jdbc,true,true"})
  @Tag("long")
  void sendArrivesFromEachPhase(String manager, boolean isInMemory, boolean autoCommit)
      throws SQLException {
    runner(manager, isInMemory, pool(autoCommit))
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          var joined = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
          var fresh = new TransactionTemplate(joined.getTransactionManager());
          fresh.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
          joined.executeWithoutResult(_ ->
              TransactionSynchronizationManager.registerSynchronization(new InEachPhase(shop)));
          Runnable listener =
              () -> {
                shop.sendOnly("4");
                fresh.executeWithoutResult(status -> {
                  shop.sendOnly("never");
                  status.setRollbackOnly();
                });
                joined.executeWithoutResult(_ -> shop.sendOnly("5"));
              };
          joined.executeWithoutResult(_ -> context.publishEvent(listener));
          joined.executeWithoutResult(status -> {
            shop.sendOnly("never");
            context.publishEvent((Runnable) () -> shop.sendOnly("6"));
            status.setRollbackOnly();
          });
          Await.untilPasses(() -> assertThat(shop.read()).isEqualTo("1 2 3 4 5 6 "));
        });
  }

  @ParameterizedTest
  @Tag("DA-6")
  @CsvSource({"jpa", "jdbc"})
  @Tag("long")
  void sendThatNoCommitWouldStoreThrows(String manager) throws SQLException {
    DataSource source = pool(false);
    var other = new JdbcTransactionManager(TestPostgres.newSchema());
    runner(manager, false, source)
        .withBean("other", JdbcTransactionManager.class, () -> other)
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          var reading =
              new TransactionTemplate(
                  context.getBean("transactionManager", PlatformTransactionManager.class));
          reading.setReadOnly(true);
          assertThatThrownBy(() -> reading.executeWithoutResult(_ -> shop.sendOnly("x")))
              .hasMessageContaining("read-only");
          new TransactionTemplate(other)
              .executeWithoutResult(_ -> {
                String item =
                    JdbcClient.create(source).sql("select 'x'").query(String.class).single();
                assertThatThrownBy(() -> shop.sendOnly(item))
                    .hasMessageContaining("does not use the DataSource");
              });
          var noBean = new TransactionTemplate(new JdbcTransactionManager(source));
          assertThatThrownBy(() ->
                  noBean.executeWithoutResult(_ ->
                      TransactionSynchronizationManager.registerSynchronization(
                          new InEachPhase(shop))))
              .hasMessageContaining("may have ended");
          Await.untilPasses(() -> assertThat(shop.read()).isEqualTo("1 2 "));
        });
  }

  /// A test's proxy throws for the methods that it does not know.
  @Test
  @Tag("DA-4")
  void sendWorksBehindAProxyThatRejectsTheQuestionForFeatures() throws SQLException {
    DataSource source = TestPostgres.newSchema();
    Store real = Stores.postgres(source);
    InvocationHandler forward =
        (_, method, arguments) -> {
          if (method.getName().equals("feature")) {
            throw new UnsupportedOperationException();
          }
          return method.invoke(real, arguments);
        };
    var proxy =
        (Store)
            Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, forward);
    runner("jdbc", source, settings -> settings.withStore(proxy))
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          assertThat(shop.read()).isEmpty();
          shop.sell("tea");
          Await.untilPasses(() -> assertThat(shop.read()).isEqualTo("tea "));
        });
  }

  @ParameterizedTest
  @Tag("DA-4")
  @CsvSource({"jpa,false", "jdbc,false", "jdbc,true"})
  void messageSharesTheFateOfTheRows(String manager, boolean isInMemory) throws SQLException {
    DataSource source = TestPostgres.newSchema();
    runner(manager, isInMemory, source)
        .run(context -> {
          Shop shop = context.getBean(Shop.class);
          shop.sell("tea");
          assertThatThrownBy(() -> shop.sell("broken")).hasMessage("broken");
          assertThatThrownBy(() -> shop.sell("tea"))
              .hasMessageContaining("duplicate key"); // JPA: at the commit
          assertThatThrownBy(() -> shop.sendOnly("loose")).hasMessageContaining("@Transactional");
          shop.sell("milk");
          Await.untilPasses(() -> assertThat(shop.read()).isEqualTo("tea milk "));
          assertThat(
                  JdbcClient.create(source).sql("select item from sale").query(String.class).list())
              .containsExactlyInAnyOrder("tea", "milk");
        });
  }

  @Test
  @Tag("DA-4")
  void poolOfTheGuideReadsAndSendsOnSqlite(@TempDir Path folder) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(
        "jdbc:sqlite:"
            + folder.resolve("shop.db")
            + "?transaction_mode=IMMEDIATE&busy_timeout=30000");
    ActorType<Till> type = new Application().till();
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withBean(DataSource.class, () -> pool)
        .withBean(ActorType.class, () -> type)
        .withPropertyValues("talma.cluster.enabled=false")
        .run(context -> {
          ActorSystem system = context.getBean(ActorSystem.class);
          var transaction = new TransactionTemplate(new JdbcTransactionManager(pool));
          for (int i = 0; i < 50; i++) {
            transaction.executeWithoutResult(_ -> {
              String item =
                  JdbcClient.create(pool)
                      .sql("select 'x' from talma_epoch")
                      .query(String.class)
                      .single();
              system.actor(type, "busy").send(new Till.Sold(item));
              Transactions.of(system)
                  .send(
                      context.getBean(CurrentTransaction.class).connection(),
                      type,
                      "1",
                      new Till.Sold(item));
            });
          }
          Await.untilPasses(() ->
              assertThat(system.actor(type, "1").ask(new Till.Read())).isEqualTo("x ".repeat(50)));
        });
  }
}
