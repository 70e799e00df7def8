package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/// Lets Spring's transactions send to durable actors.
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(
    name = {"dev.talma.store.Stores", "org.springframework.jdbc.datasource.ConnectionHolder"})
class TransactionConfiguration {

  @Bean
  CurrentTransaction talmaCurrentTransaction(TalmaProperties properties, BeanFactory beans) {
    Supplier<ActorSystem> system = SingletonSupplier.of(() -> beans.getBean(ActorSystem.class));
    Supplier<Optional<DataSource>> source =
        SingletonSupplier.of(() -> StoreConfiguration.dataSource(properties.store(), beans));
    return () -> {
      if (!TransactionSynchronizationManager.isActualTransactionActive()) {
        throw new IllegalStateException(
            "Nothing was sent, because no transaction is active. Mark the method with @Transactional, and call it from another bean");
      }
      return system.get().settings().store().orElse(null) instanceof MemoryStore
          ? inMemory()
          : bound(source.get());
    };
  }

  private static Connection bound(Optional<DataSource> source) {
    if (source.map(TransactionSynchronizationManager::getResource).orElse(null)
        instanceof ConnectionHolder holder) {
      return holder.getConnection();
    }
    throw new IllegalStateException(
        "Nothing was sent, because the active transaction does not use the DataSource of the actors' store. Use its transaction manager, or set talma.store.data-source");
  }

  private static Connection inMemory() {
    InvocationHandler handler =
        (_, method, arguments) ->
            switch (method.getName()) {
              case "getAutoCommit" -> false;
              case "afterCommit" -> afterCommit((Runnable) arguments[0]);
              default ->
                  throw new UnsupportedOperationException(
                      "With a store in memory, this connection serves only to send");
            };
    return (Connection)
        Proxy.newProxyInstance(
            MemoryStore.class.getClassLoader(),
            new Class<?>[] {Connection.class, MemoryStore.Transaction.class},
            handler);
  }

  private static boolean afterCommit(Runnable code) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            code.run();
          }
        });
    return true;
  }
}
