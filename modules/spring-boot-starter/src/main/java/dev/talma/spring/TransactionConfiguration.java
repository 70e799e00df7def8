package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.jdbc.StoreFeatures;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.store.MemoryStore;
import java.sql.Connection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/// Lets Spring's transactions send to durable actors, and run the SQL of projections and workflows.
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(
    name = {"dev.talma.store.Stores", "org.springframework.jdbc.datasource.ConnectionHolder"})
class TransactionConfiguration {

  @Bean
  static TransactionPhases talmaTransactionPhases() {
    return new TransactionPhases();
  }

  @Bean
  SystemSettingsCustomizer talmaTransactionCustomizer(BeanFactory beans) {
    return settings ->
        HiddenOptions.get().transactionManager(settings).isPresent()
            ? settings
            : HiddenOptions.get().withTransactionManager(settings, new ManagedTransactions(beans));
  }

  @Bean
  CurrentTransaction talmaCurrentTransaction(
      TalmaProperties properties, TransactionPhases phases, BeanFactory beans) {
    Supplier<ActorSystem> system = SingletonSupplier.of(() -> beans.getBean(ActorSystem.class));
    Supplier<Optional<DataSource>> source =
        SingletonSupplier.of(() -> StoreConfiguration.dataSource(properties.store(), beans));
    return () -> {
      if (!TransactionSynchronizationManager.isActualTransactionActive()) {
        throw new IllegalStateException(
            "Nothing was sent, because no transaction is active. Mark the method with @Transactional, and call it from another bean");
      }
      return system
              .get()
              .settings()
              .store()
              .flatMap(it -> StoreFeatures.of(it, MemoryStore.class))
              .isPresent()
          ? FallbackConnections.inMemory()
          : bound(source.get(), phases, beans);
    };
  }

  private static Connection bound(
      Optional<DataSource> source, TransactionPhases phases, BeanFactory beans) {
    if (source.flatMap(it -> holderOf(it).or(() -> enlisted(it, beans))).orElse(null)
        instanceof ConnectionHolder holder) {
      return switch (phases.of(holder)) {
        case OPEN -> holder.getConnection();
        case ENDED -> FallbackConnections.committing(holder.getConnection());
        case FOREIGN -> throw foreign();
        case UNKNOWN ->
            throw new IllegalStateException(
                "Nothing was sent, because the transaction may have ended. Send before the commit, or in a new transaction of a transaction manager that is a bean");
      };
    }
    throw foreign();
  }

  /// The transaction manager and the store may have one pool behind different proxies.
  private static Optional<Object> holderOf(DataSource source) {
    return Optional.ofNullable(TransactionSynchronizationManager.getResource(source))
        .or(() ->
            TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .filter(it ->
                    it.getKey() instanceof DataSource bound && targetOf(bound) == targetOf(source))
                .map(Map.Entry::getValue)
                .findFirst());
  }

  private static DataSource targetOf(DataSource source) {
    DataSource target =
        source instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null;
    return target == null ? source : targetOf(target);
  }

  /// A JTA transaction has a connection only after its first use.
  private static Optional<Object> enlisted(DataSource source, BeanFactory beans) {
    boolean hasJta =
        beans.getBeanProvider(PlatformTransactionManager.class).stream()
            .flatMap(it ->
                Stream.<Class<?>>iterate(it.getClass(), Objects::nonNull, Class::getSuperclass))
            .anyMatch(it -> it.getSimpleName().equals("JtaTransactionManager"));
    if (hasJta && TransactionSynchronizationManager.isSynchronizationActive()) {
      Connection _ =
          DataSourceUtils.getConnection(source); // the end of the transaction releases it
    }
    return holderOf(source);
  }

  private static IllegalStateException foreign() {
    return new IllegalStateException(
        "Nothing was sent, because the active transaction does not use the DataSource of the actors' store. Use its transaction manager, or set talma.store.data-source");
  }
}
