package dev.talma.spring.test;

import java.sql.SQLException;
import java.util.List;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/// Gives each test method its own actor system: see [AutoConfigureTestSystem].
final class FreshSystem implements TestExecutionListener, Ordered {

  /// The bean of the application that starts and closes the system.
  private static final String LIFECYCLE = "talmaSystemLifecycle";

  FreshSystem() {}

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
    for (TestDatabase each : databases(test)) {
      each.save();
    }
  }

  private static void start(TestContext test) {
    if (hasTestSystem(test) && !lifecycle(test).isRunning()) {
      lifecycle(test).start();
    }
  }

  /// Closes the system. This fails the test if an actor has crashed unexpectedly.
  @Override
  public void afterTestMethod(TestContext test) throws SQLException {
    try {
      if (hasTestSystem(test)) {
        lifecycle(test).stop();
      }
    } finally {
      for (TestDatabase each : databases(test)) {
        each.restore();
      }
    }
  }

  private static List<TestDatabase> databases(TestContext test) {
    return hasTestSystem(test)
        ? test.getApplicationContext().getBeanProvider(TestDatabase.class).stream().toList()
        : List.of();
  }

  private static boolean hasTestSystem(TestContext test) {
    return TestContextAnnotationUtils.hasAnnotation(
        test.getTestClass(), AutoConfigureTestSystem.class);
  }

  private static SmartLifecycle lifecycle(TestContext test) {
    return test.getApplicationContext().getBean(LIFECYCLE, SmartLifecycle.class);
  }
}
