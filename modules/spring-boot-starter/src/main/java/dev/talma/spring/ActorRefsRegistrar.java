package dev.talma.spring;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Index;
import dev.talma.durable.Transactions;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.util.function.SingletonSupplier;

/// Declares a bean `ActorRefs<M>` for each bean `ActorType<M>`.
final class ActorRefsRegistrar implements BeanDefinitionRegistryPostProcessor {
  private static final String PREFIX = "talmaActorRefs.";

  /// {@return the names of the beans `ActorType` whose references have this type}
  static List<String> typesOf(ResolvableType refs, ListableBeanFactory beans) {
    return Stream.of(beans.getBeanNamesForType(refs, true, false))
        .filter(name -> name.startsWith(PREFIX))
        .map(name -> name.substring(PREFIX.length()))
        .toList();
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    var beans = (ConfigurableListableBeanFactory) registry;
    // without eager initialisation: at this time, no bean may be created
    for (String type : beans.getBeanNamesForType(ActorType.class, true, false)) {
      String name = PREFIX + type;
      if (!registry.containsBeanDefinition(name)) {
        BeanDefinition declared =
            registry.containsBeanDefinition(type)
                ? beans.getMergedBeanDefinition(type)
                : new RootBeanDefinition(
                    ActorType.class); // the bean is an object without definition
        registry.registerBeanDefinition(name, refs(type, declared));
      }
    }
  }

  /// {@return the definition of the references to the actors of a type} The name of the type's bean
  /// is the qualifier of the references.
  private static RootBeanDefinition refs(String type, BeanDefinition declared) {
    ResolvableType messages = declared.getResolvableType().as(ActorType.class).getGeneric();
    var refs = new RootBeanDefinition(LazyRefs.class);
    refs.setTargetType(ResolvableType.forClassWithGenerics(LazyRefs.class, messages));
    refs.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
    refs.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
    refs.addQualifier(new AutowireCandidateQualifier(Qualifier.class, type));
    refs.setPrimary(declared.isPrimary());
    return refs;
  }

  /// Looks up the type and the system at the first use, and not at its creation. So the factory of
  /// an actor type may need a bean that needs the references to these actors.
  static final class LazyRefs<M> implements ActorRefs<M> {
    private final Supplier<ActorType<M>> type;
    private final Supplier<ActorSystem> system;
    private final ObjectProvider<CurrentTransaction> transaction;

    @SuppressWarnings("unchecked") // the registrar has read M from the declaration of the type
    LazyRefs(String type, BeanFactory beans) {
      this.type = SingletonSupplier.of(() -> (ActorType<M>) beans.getBean(type, ActorType.class));
      this.system = SingletonSupplier.of(() -> beans.getBean(ActorSystem.class));
      this.transaction = beans.getBeanProvider(CurrentTransaction.class);
    }

    @Override
    public void sendInTransaction(String name, M message) {
      CurrentTransaction current = transaction.getIfAvailable();
      if (current == null) {
        throw new IllegalStateException(
            "A message in a transaction needs the artifacts talma-store and spring-jdbc");
      }
      Transactions.of(system.get()).send(current.connection(), type.get(), name, message);
    }

    @Override
    public List<String> names(String after, int limit) {
      return system.get().names(type.get(), after, limit);
    }

    @Override
    public List<String> find(Index<?> index, String key, String after, int limit) {
      return system.get().find(type.get(), index, key, after, limit);
    }

    @Override
    public ActorRef<M> get(String name) {
      return system.get().actor(type.get(), name);
    }

    @Override
    public <E> ActorStream<E> stream(
        String name, Function<? super ActorRef<E>, ? extends Subscribe<M, E>> message) {
      return ActorStream.of(system.get(), type.get(), name, message);
    }
  }
}
