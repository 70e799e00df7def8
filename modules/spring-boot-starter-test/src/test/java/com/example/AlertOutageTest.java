package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.reset;
import static org.mockito.Mockito.verify;

import dev.talma.spring.ActorRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@TalmaTest
class AlertOutageTest {
  @Autowired ActorRefs<Device> devices;
  @Autowired TestSystem system;
  @MockitoBean Alerts alerts;

  @Test
  void alertIsSentAfterAnOutageOfItsService() {
    doThrow(new IllegalStateException("the pager is down")).when(alerts).send(any(), any());
    devices.get("door").send(new Device.Report(21));
    system.advance(Duration.ofHours(1));
    system.advanceThrough(Duration.ofMinutes(5));
    assertEquals(21, devices.get("door").ask(new Device.Temperature()));

    reset(alerts);
    system.advanceThrough(Duration.ofMinutes(5));
    verify(alerts).send(any(), eq("door is silent"));
  }
}
