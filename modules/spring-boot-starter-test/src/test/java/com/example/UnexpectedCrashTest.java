package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.talma.ActorRef;
import dev.talma.testkit.ExpectationError;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.TestContextManager;

/// Runs a test by hand, because the test has to fail.
class UnexpectedCrashTest {

  @Test
  void crashOfActorFailsTest() throws Exception {
    var manager = new TestContextManager(DeviceTest.class);
    var test = new DeviceTest();
    manager.prepareTestInstance(test);
    ActorRef<String> actor =
        test.system.spawn(
            "careless",
            (mailbox, _) -> {
              throw new IllegalStateException("forgot something");
            });
    test.system.awaitStopped(actor);
    var method = DeviceTest.class.getDeclaredMethod("silentDeviceCausesAlert");
    assertThatThrownBy(() -> manager.afterTestMethod(test, method, null))
        .isInstanceOf(ExpectationError.class)
        .hasMessageContaining("forgot something");
  }
}
