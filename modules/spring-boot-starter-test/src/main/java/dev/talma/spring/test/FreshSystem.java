package dev.talma.spring.test;

import dev.talma.ActorSystem;
import dev.talma.testkit.TestSystem;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;
import org.springframework.test.util.AopTestUtils;
import org.springframework.util.ReflectionUtils;

/// Gives each test method its own actor system: see [AutoConfigureTestSystem].
final class FreshSystem implements TestExecutionListener, Ordered {

  /// The bean of the application that starts and closes the system.
  private static final String LIFECYCLE = "talmaSystemLifecycle";

  FreshSystem() {}

  /// Starts the system before JUnit calls the constructor of a test. Spring calls its listeners
  /// only afterwards.
  static final class BeforeConstructor implements TestInstancePreConstructCallback {
    @Override
    public void preConstructTestInstance(
        TestInstanceFactoryContext factory, ExtensionContext test) {
      if (hasTestSystem(test.getRequiredTestClass())) {
        start(SpringExtension.getApplicationContext(test));
      }
    }
  }

  /// Gives the present system to the instances around a `@Nested` test. Spring shows its listeners
  /// only the innermost instance.
  static final class EnclosingInstances implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext test) {
      if (hasTestSystem(test.getRequiredTestClass())) {
        for (Object instance : test.getRequiredTestInstances().getEnclosingInstances()) {
          ApplicationContext context = SpringExtension.getApplicationContext(test);
          start(context);
          replaceClosedSystems(instance, context);
        }
      }
    }
  }

  /// {@return an order before the injection into the test, which may need the system}
  @Override
  public int getOrder() {
    return DependencyInjectionTestExecutionListener.ORDER - 1;
  }

  @Override
  public void prepareTestInstance(TestContext test) {
    start(test);
  }

  /// Starts the system if the test class has one instance for all its test methods.
  @Override
  public void beforeTestMethod(TestContext test) throws SQLException {
    start(test);
    if (hasTestSystem(test.getTestClass())) {
      replaceClosedSystems(test.getTestInstance(), test.getApplicationContext());
    }
    for (TestDatabase each : databases(test)) {
      each.save();
    }
  }

  private static void start(TestContext test) {
    if (hasTestSystem(test.getTestClass())) {
      start(test.getApplicationContext());
    }
  }

  private static void start(ApplicationContext context) {
    if (!lifecycle(context).isRunning()) {
      lifecycle(context).start();
    }
  }

  /// An instance that serves all tests of its class still has the system of an earlier test. No
  /// proxy can stand in for it, because [TestSystem] is final.
  private static void replaceClosedSystems(Object instance, ApplicationContext context) {
    Object present = AopTestUtils.getUltimateTargetObject(context.getBean(ActorSystem.class));
    ReflectionUtils.doWithFields(
        instance.getClass(),
        field -> {
          ReflectionUtils.makeAccessible(field);
          if (field.get(instance) instanceof TestSystem old && old.isTerminated()) {
            field.set(instance, present);
          }
        },
        field -> field.getType() == TestSystem.class && !Modifier.isStatic(field.getModifiers()));
  }

  /// Closes the system. This fails the test if an actor has crashed unexpectedly.
  @Override
  public void afterTestMethod(TestContext test) throws SQLException {
    try {
      if (hasTestSystem(test.getTestClass())) {
        lifecycle(test.getApplicationContext()).stop();
      }
    } finally {
      for (TestDatabase each : databases(test)) {
        each.restore();
      }
    }
  }

  private static List<TestDatabase> databases(TestContext test) {
    return hasTestSystem(test.getTestClass())
        ? test.getApplicationContext().getBeanProvider(TestDatabase.class).stream().toList()
        : List.of();
  }

  private static boolean hasTestSystem(Class<?> test) {
    return TestContextAnnotationUtils.hasAnnotation(test, AutoConfigureTestSystem.class);
  }

  private static SmartLifecycle lifecycle(ApplicationContext context) {
    return context.getBean(LIFECYCLE, SmartLifecycle.class);
  }
}
