package dev.talma.spring;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.durable.Event;
import dev.talma.durable.Index;
import dev.talma.durable.Transactions;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.TopicType;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/// Declares a bean `ActorRefs<M>` for each bean `ActorType<M>`, and the same for topics and
/// workflows.
final class ActorRefsRegistrar implements BeanDefinitionRegistryPostProcessor {
  private static final String PREFIX = "talmaActorRefs.";

  /// A class of types, and the class of their references. Both have the same type parameters.
  record Kind(Class<?> type, Class<?> refs) {}

  static List<Kind> kinds() {
    List<Kind> kinds = new ArrayList<>();
    kinds.add(new Kind(ActorType.class, LazyRefs.class));
    kinds.add(new Kind(TopicType.class, TopicRefs.class));
    if (TypeBeans.isPresent("dev.talma.workflow.WorkflowType")) {
      kinds.add(new Kind(WorkflowType.class, WorkflowRefs.class));
    }
    return kinds;
  }

  /// {@return the names of the beans whose references have this type}
  static List<String> typesOf(ResolvableType refs, ListableBeanFactory beans) {
    return Stream.of(beans.getBeanNamesForType(refs, true, false))
        .filter(name -> name.startsWith(PREFIX))
        .map(name -> name.substring(PREFIX.length()))
        .toList();
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    kinds().forEach(kind -> register(kind, registry));
  }

  private static void register(Kind kind, BeanDefinitionRegistry registry) {
    var beans = (ConfigurableListableBeanFactory) registry;
    // without eager initialisation: at this time, no bean may be created
    for (String type : beans.getBeanNamesForType(kind.type, true, false)) {
      String name = PREFIX + type;
      if (!registry.containsBeanDefinition(name)) {
        BeanDefinition declared =
            registry.containsBeanDefinition(type)
                ? beans.getMergedBeanDefinition(type)
                : new RootBeanDefinition(kind.type); // the bean is an object without definition
        registry.registerBeanDefinition(name, refs(kind, type, declared));
      }
    }
  }

  /// {@return the definition of the references to the actors of a type} The name of the type's bean
  /// is the qualifier of the references.
  private static RootBeanDefinition refs(Kind kind, String type, BeanDefinition declared) {
    ResolvableType generic = declared.getResolvableType().as(kind.type);
    var arguments = new ResolvableType[kind.type.getTypeParameters().length];
    Arrays.setAll(arguments, generic::getGeneric);
    var refs = new RootBeanDefinition(kind.refs);
    refs.setTargetType(ResolvableType.forClassWithGenerics(kind.refs, arguments));
    refs.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
    refs.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
    refs.addQualifier(new AutowireCandidateQualifier(Qualifier.class, type));
    refs.setPrimary(declared.isPrimary());
    return refs;
  }

  static final class LazyRefs<M> implements ActorRefs<M> {
    private final LazyTypeLookup<ActorType<M>> lookup;

    LazyRefs(String type, BeanFactory beans) {
      this.lookup = new LazyTypeLookup<>(type, beans);
    }

    @Override
    public ActorType<M> type() {
      return lookup.type();
    }

    @Override
    public <E> List<Event<E>> events(Class<E> events, String name, long after, int limit) {
      return lookup.system().events(type(), events, name, after, limit);
    }

    @Override
    public void sendInTransaction(String name, M message) {
      Connection connection = lookup.connection();
      Transactions.of(lookup.system()).send(connection, type(), name, message);
    }

    @Override
    public List<String> names(String after, int limit) {
      return lookup.system().names(type(), after, limit);
    }

    @Override
    public List<String> find(Index<?> index, String key, String after, int limit) {
      return lookup.system().find(type(), index, key, after, limit);
    }

    @Override
    public ActorRef<M> get(String name) {
      return lookup.system().actor(type(), name);
    }

    @Override
    public <E> ActorStream<E> stream(
        String name, Function<? super ActorRef<E>, ? extends Subscribe<M, E>> message) {
      return ActorStream.of(lookup.system(), type(), name, message);
    }
  }
}
