package dev.talma.spring.test;

import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.test.context.TestContextAnnotationUtils;

/// Starts the application context of a [TalmaTest].
final class TalmaTestBootstrapper extends SpringBootTestContextBootstrapper {
  TalmaTestBootstrapper() {}

  @Override
  protected String[] getProperties(Class<?> test) {
    TalmaTest annotation = TestContextAnnotationUtils.findMergedAnnotation(test, TalmaTest.class);
    return annotation == null ? new String[0] : annotation.properties();
  }
}
