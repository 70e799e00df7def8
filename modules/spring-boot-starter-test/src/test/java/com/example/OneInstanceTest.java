package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.verify;

import dev.talma.spring.ActorRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/// One instance serves all tests, so nested tests use the system in its field, too.
@TalmaTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OneInstanceTest {
  private final ActorRefs<Device> devices;
  private final TestSystem system;
  @MockitoBean Alerts alerts;

  @Autowired
  OneInstanceTest(ActorRefs<Device> devices, TestSystem system) {
    this.devices = devices;
    this.system = system;
  }

  private void checkSystem() {
    assertFalse(system.isTerminated());
    assertEquals(0, devices.get("door").ask(new Device.Temperature()));
    devices.get("door").send(new Device.Report(21));
    system.advance(Duration.ofHours(1));
    verify(alerts).send(any(), eq("door is silent"));
  }

  @RepeatedTest(3)
  void eachTestHasARunningSystemOfItsOwn() {
    checkSystem();
  }

  @Nested
  class InstanceForEachTest {
    @RepeatedTest(2)
    void eachTestHasARunningSystemOfItsOwn() {
      checkSystem();
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class OneInstance {
      @RepeatedTest(2)
      void eachTestHasARunningSystemOfItsOwn() {
        checkSystem();
      }
    }
  }
}
