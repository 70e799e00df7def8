package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.verify;

import dev.talma.spring.ActorRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@TalmaTest
class DeviceTest {
  @Autowired ActorRefs<Device> devices;
  @Autowired TestSystem system;
  @MockitoBean Alerts alerts;

  /// Each test has its own actors, so this door has not reported yet.
  @Test
  void deviceBeginsWithoutTemperature() {
    assertEquals(0, devices.get("door").ask(new Device.Temperature()));
  }

  @Test
  void silentDeviceCausesAlert() {
    devices.get("door").send(new Device.Report(21));
    system.advance(Duration.ofHours(1));
    verify(alerts).send(any(), eq("door is silent"));
  }
}
