package dev.talma.spring.test;

import org.springframework.boot.test.autoconfigure.TestSliceTestContextBootstrapper;

/// Starts the application context of a [TalmaTest].
final class TalmaTestBootstrapper extends TestSliceTestContextBootstrapper<TalmaTest> {
  TalmaTestBootstrapper() {}
}
