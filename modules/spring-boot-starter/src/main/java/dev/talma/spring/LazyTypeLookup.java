package dev.talma.spring;

import dev.talma.ActorSystem;
import java.sql.Connection;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/// Looks up a type and the system at their first use. So the bean of a type may need a bean that
/// needs the references of this type.
final class LazyTypeLookup<T> {
  private final Supplier<T> type;
  private final Supplier<ActorSystem> system;
  private final ObjectProvider<CurrentTransaction> transaction;

  @SuppressWarnings("unchecked") // the registrar has read T from the declaration of the bean
  LazyTypeLookup(String type, BeanFactory beans) {
    this.type = SingletonSupplier.of(() -> (T) beans.getBean(type));
    this.system = SingletonSupplier.of(() -> beans.getBean(ActorSystem.class));
    this.transaction = beans.getBeanProvider(CurrentTransaction.class);
  }

  T type() {
    return type.get();
  }

  ActorSystem system() {
    return system.get();
  }

  /// {@return the connection of the present transaction}
  Connection connection() {
    CurrentTransaction current = transaction.getIfAvailable();
    if (current == null) {
      throw new IllegalStateException(
          "A message in a transaction needs the artifacts talma-store and spring-jdbc");
    }
    return current.connection();
  }
}
