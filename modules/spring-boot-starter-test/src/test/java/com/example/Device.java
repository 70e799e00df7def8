package com.example;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.spring.WorkflowRefs;
import java.time.Duration;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

@SuppressWarnings("serial") // the exception is never serialized
sealed interface Device {
  record Report(int temperature) implements Device, Request<Device, Done> {}

  record Temperature() implements Device, Request<Device, Integer> {}

  record Silence() implements Device {}

  @Rejection
  @ResponseStatus(HttpStatus.BAD_REQUEST)
  final class TooCold extends RuntimeException {}

  static ActorType<Device> type(WorkflowRefs<String, Done> alerts) {
    return ActorType.stateful(
        "device",
        Device.class,
        Integer.class,
        () -> 0, // the last temperature
        (last, message, ctx) ->
            switch (message) {
              case Report report when report.temperature() < -273 -> throw new TooCold();
              case Report report -> {
                ctx.remind("silence", Duration.ofHours(1), new Silence());
                ctx.reply(report); // leaves when the new state is stored
                yield report.temperature();
              }
              case Temperature request -> {
                ctx.reply(request, last);
                yield last;
              }
              case Silence _ -> {
                alerts.start(ctx, UUID.randomUUID().toString(), ctx.self().name() + " is silent");
                yield last;
              }
            });
  }
}
