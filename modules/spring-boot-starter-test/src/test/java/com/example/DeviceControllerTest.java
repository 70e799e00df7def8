package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.when;

import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.spring.ActorRefs;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.http.HttpStatus;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@WebMvcTest
class DeviceControllerTest {
  @Autowired MockMvcTester web;
  @MockitoBean ActorRefs<Device> devices;
  @MockitoBean ActorRef<Device> door;

  @Test
  void lateReplyIsGatewayTimeout() {
    when(devices.get("door")).thenReturn(door);
    when(door.askAsync(any(Device.Temperature.class)))
        .thenReturn(CompletableFuture.failedFuture(new AskTimeoutException("no reply")));
    assertThat(web.get().uri("/devices/door")).hasStatus(HttpStatus.GATEWAY_TIMEOUT);
  }
}
