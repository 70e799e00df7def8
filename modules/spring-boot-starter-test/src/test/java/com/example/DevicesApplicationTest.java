package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.verify;

import dev.talma.spring.test.AutoConfigureTestSystem;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.MediaType;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@TestPropertySource(
    properties =
        "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@SpringBootTest
@AutoConfigureMockMvc
@AutoConfigureTestSystem
class DevicesApplicationTest {
  @Autowired MockMvcTester web;
  @Autowired TestSystem system;
  @MockitoBean Alerts alerts;

  @Test
  void reportIsTheTemperatureUntilDeviceIsSilent() {
    assertThat(web.put().uri("/devices/door").contentType(MediaType.APPLICATION_JSON).content("21"))
        .hasStatusOk();
    assertThat(web.get().uri("/devices/door")).bodyText().isEqualTo("21");

    system.advance(Duration.ofHours(1));
    verify(alerts).send(any(), eq("door is silent"));
  }
}
