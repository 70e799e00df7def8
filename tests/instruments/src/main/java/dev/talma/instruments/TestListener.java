package dev.talma.instruments;

import dev.talma.support.NeedsBareSystem;
import java.lang.reflect.AnnotatedElement;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Runs each test in a new trace, unless the test has [NeedsBareSystem]. JUnit finds this listener
/// as a service, and calls it on the thread of the test. The tests of a JVM run one at a time.
public final class TestListener implements TestExecutionListener {
  /// These tests compare whole traces, which they begin themselves.
  private static final String TESTS_OF_TRACING = "dev.talma.opentelemetry.";

  /// The running classes and methods that opt out.
  private static final Set<TestIdentifier> BARE = ConcurrentHashMap.newKeySet();

  static boolean needsBareSystem() {
    return !BARE.isEmpty();
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.getSource().filter(TestListener::optsOut).isPresent()) {
      BARE.add(test);
    }
    if (test.isTest() && !needsBareSystem()) {
      TestTrace.begin();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    BARE.remove(test);
    TestTrace.end();
  }

  private static boolean optsOut(TestSource source) {
    return switch (source) {
      case ClassSource type ->
          type.getClassName().startsWith(TESTS_OF_TRACING) || hasReason(type.getJavaClass());
      case MethodSource method -> hasReason(method.getJavaMethod());
      default -> false;
    };
  }

  private static boolean hasReason(AnnotatedElement test) {
    NeedsBareSystem annotation = test.getAnnotation(NeedsBareSystem.class);
    return annotation != null && !annotation.value().isBlank();
  }
}
