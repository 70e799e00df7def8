package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.when;

import dev.talma.ActorRef;
import dev.talma.Rejection;
import dev.talma.RequestFailedException;
import dev.talma.spring.ActorRefs;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/// An application with a handler for all exceptions still gets a rejection in its own handler.
@WebMvcTest
@Import(RejectionStatusTest.Advice.class)
class RejectionStatusTest {
  @Rejection
  static final class Unplugged extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @RestControllerAdvice
  static class Advice {
    @ExceptionHandler
    ResponseEntity<String> unplugged(Unplugged rejection) {
      return ResponseEntity.status(HttpStatus.CONFLICT).build();
    }

    @ExceptionHandler
    ResponseEntity<String> other(Exception failure) {
      return ResponseEntity.internalServerError().build();
    }
  }

  @Autowired MockMvcTester web;
  @MockitoBean ActorRefs<Device> devices;
  @MockitoBean ActorRef<Device> door;

  @Test
  void rejectionReachesItsExceptionHandler() {
    var failed = new RequestFailedException("failed", new Unplugged());
    when(devices.get("door")).thenReturn(door);
    when(door.ask(any(Device.Report.class))).thenThrow(failed);
    when(door.askAsync(any(Device.Temperature.class)))
        .thenReturn(CompletableFuture.failedFuture(failed));

    assertThat(web.put().uri("/devices/door").contentType(MediaType.APPLICATION_JSON).content("21"))
        .hasStatus(HttpStatus.CONFLICT);
    assertThat(web.get().uri("/devices/door")).hasStatus(HttpStatus.CONFLICT);
  }
}
