package dev.talma.spring.test;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.util.ReflectionUtils;

/// The beans for SQL that the classes of a [TalmaTest] need, and those that they declare or mock.
///
/// @param hasOwnSetUp whether the test imports an auto-configuration for a database
record DatabaseNeeds(Set<Class<?>> needed, Set<Class<?>> given, boolean hasOwnSetUp) {
  private static final String CONTAINER = "org.testcontainers.containers.JdbcDatabaseContainer";
  private static final Set<String> JDBC =
      Set.of(
          CONTAINER,
          "javax.sql.DataSource",
          "org.springframework.jdbc.core.JdbcOperations",
          "org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations",
          "org.springframework.jdbc.core.simple.JdbcClient",
          "org.springframework.transaction.TransactionManager",
          "org.springframework.transaction.support.TransactionOperations");
  private static final Set<String> ENTITIES =
      Set.of(
          "jakarta.persistence.EntityManager",
          "jakarta.persistence.EntityManagerFactory",
          "org.springframework.data.repository.Repository");
  private static final Pattern SET_UP =
      Pattern.compile("AutoConfigure(Jdbc|Data[A-Z])|DataSourceAutoConfiguration");

  static DatabaseNeeds ofTest(Class<?> test) {
    List<Class<?>> classes = new ArrayList<>(List.of(test));
    while (TestContextAnnotationUtils.searchEnclosingClass(classes.getLast())) {
      classes.add(Objects.requireNonNull(classes.getLast().getEnclosingClass()));
    }
    Set<Class<?>> mocks = new HashSet<>();
    boolean hasOwnSetUp = false;
    for (Class<?> each : classes) {
      ReflectionUtils.doWithFields(
          each,
          field -> mocks.add(field.getType()),
          field ->
              field.isAnnotationPresent(MockitoBean.class)
                  || field.isAnnotationPresent(TestBean.class));
      AnnotatedElementUtils.findMergedRepeatableAnnotations(each, MockitoBean.class)
          .forEach(mock -> mocks.addAll(List.of(mock.types())));
      hasOwnSetUp |=
          MergedAnnotations.from(each, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
              .anyMatch(annotation -> SET_UP.matcher(annotation.synthesize().toString()).find());
    }
    return new DatabaseNeeds(Set.of(), mocks, hasOwnSetUp).with(classes);
  }

  /// {@return these needs, with those of some classes and their imports}
  DatabaseNeeds with(List<Class<?>> classes) {
    var more = new DatabaseNeeds(new HashSet<>(needed), new HashSet<>(given), hasOwnSetUp);
    Set<Class<?>> seen = new HashSet<>();
    classes.forEach(each -> more.read(each, seen));
    more.given.addAll(seen);
    // Other classes must not count in the key of Spring's cache.
    more.needed.removeIf(type -> !isOneOf(type, JDBC) && !isOneOf(type, ENTITIES));
    more.given.removeIf(type -> !isOneOf(type, JDBC) && !isOneOf(type, ENTITIES));
    return more;
  }

  private void read(Class<?> type, Set<Class<?>> seen) {
    if (type.getName().startsWith("org.springframework.") || !seen.add(type)) {
      return;
    }
    Stream.of(type.getDeclaredConstructors())
        .forEach(each -> needed.addAll(List.of(each.getParameterTypes())));
    ReflectionUtils.doWithFields(
        type, field -> needed.add(field.getType()), DatabaseNeeds::isInjected);
    ReflectionUtils.doWithFields(
        type, field -> given.add(field.getType()), DatabaseNeeds::isServiceConnection);
    ReflectionUtils.doWithMethods(
        type,
        method -> {
          boolean isBean = AnnotatedElementUtils.hasAnnotation(method, Bean.class);
          if (isBean
              && (isServiceConnection(method)
                  || !isOneOf(method.getReturnType(), Set.of(CONTAINER)))) {
            given.add(method.getReturnType());
          }
          Stream.of(method.getParameters())
              .filter(each -> isBean || isInjected(method) || isInjected(each))
              .forEach(each -> needed.add(each.getType()));
        });
    for (Import imports : AnnotatedElementUtils.findAllMergedAnnotations(type, Import.class)) {
      Stream.of(imports.value()).forEach(each -> read(each, seen));
    }
  }

  private static boolean isInjected(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .anyMatch(each ->
            each.annotationType()
                .getSimpleName()
                .matches("Autowired|Inject|Resource|PersistenceContext"));
  }

  private static boolean isOneOf(Class<?> type, Set<String> names) {
    return names.contains(type.getName())
        || Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
            .anyMatch(each -> isOneOf(each, names));
  }

  private static boolean isServiceConnection(AnnotatedElement element) {
    return MergedAnnotations.from(element)
        .isPresent("org.springframework.boot.testcontainers.service.connection.ServiceConnection");
  }

  boolean hasDatabase() {
    return given.stream()
        .anyMatch(type -> isOneOf(type, Set.of("javax.sql.DataSource", CONTAINER)));
  }

  private boolean isGiven(Class<?> type) {
    return given.stream().anyMatch(type::isAssignableFrom);
  }

  boolean lacksBeans() {
    return !hasOwnSetUp && !needed.stream().allMatch(this::isGiven);
  }

  boolean lacksEntities() {
    return needed.stream().anyMatch(type -> isOneOf(type, ENTITIES) && !isGiven(type));
  }
}
