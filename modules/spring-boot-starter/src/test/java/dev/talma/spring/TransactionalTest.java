package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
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
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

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

  @ParameterizedTest
  @Tag("DA-4")
  @CsvSource({"jpa,false", "jdbc,false", "jdbc,true"})
  void messageSharesTheFateOfTheRows(String manager, boolean isInMemory) throws SQLException {
    DataSource source = TestPostgres.newSchema();
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withBean(DataSource.class, () -> source)
        .withBean(
            SystemSettingsCustomizer.class,
            () -> settings -> isInMemory ? settings.withStore(new MemoryStore()) : settings)
        .withPropertyValues("manager=" + manager)
        .run(
            context -> {
              Shop shop = context.getBean(Shop.class);
              shop.sell("tea");
              assertThatThrownBy(() -> shop.sell("broken")).hasMessage("broken");
              assertThatThrownBy(() -> shop.sell("tea"))
                  .hasMessageContaining("duplicate key"); // JPA: at the commit
              assertThatThrownBy(() -> shop.sendOnly("loose"))
                  .hasMessageContaining("@Transactional");
              shop.sell("milk");
              Await.untilPasses(() -> assertThat(shop.read()).isEqualTo("tea milk "));
              assertThat(
                      JdbcClient.create(source)
                          .sql("select item from sale")
                          .query(String.class)
                          .list())
                  .containsExactlyInAnyOrder("tea", "milk");
            });
  }
}
