package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.verify;

import dev.talma.ActorRef;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@TalmaTest
class ConstructorInjectionTest {
  private final ActorRefs<Device> devices;
  private final TestSystem system;
  private final ActorRef<Device> door;
  @MockitoBean Alerts alerts;

  @Autowired
  ConstructorInjectionTest(ActorRefs<Device> devices, TestSystem system) {
    this.devices = devices;
    this.system = system;
    this.door = devices.get("door");
  }

  @RepeatedTest(3)
  void eachTestHasARunningSystemOfItsOwn() {
    assertFalse(system.isTerminated());
    assertEquals(0, door.ask(new Device.Temperature()));
    devices.get("door").send(new Device.Report(21));
    system.advance(Duration.ofHours(1));
    verify(alerts).send(any(), eq("door is silent"));
  }
}
