package dev.talma.examples;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the list of the examples.
class MainTest {

  static Iterable<Main.Example> examples() {
    return Main.EXAMPLES;
  }

  @ParameterizedTest
  @MethodSource("examples")
  void eachExampleHasAMainMethod(Main.Example example) throws Exception {
    assertNotNull(example.main());
  }
}
