package dev.talma.spring;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import org.springframework.context.ApplicationContext;

/// A device that counts how often it was switched on.
sealed interface Device {
  record SwitchOn() implements Device, Request<Device, Integer> {}

  record Watch(ActorRef<Integer> to) implements Device, Subscribe<Device, Integer> {}

  record Ignore() implements Device, Request<Device, Integer> {}

  record Fail(RuntimeException cause) implements Device, Request<Device, Integer> {}

  record Crash() implements Device, Request<Device, Integer> {}

  static Actor<Device> actor() {
    return Actor.stateful(
        () -> 0,
        (count, message, ctx) ->
            switch (message) {
              case SwitchOn request -> {
                Subscribers.of(ctx, Watch.class).send(count + 1);
                ctx.reply(request, count + 1);
                yield count + 1;
              }
              case Watch watch -> {
                Subscribers.of(ctx, Watch.class).add(watch, count);
                yield count;
              }
              case Ignore request -> {
                ctx.deferReply(request);
                yield count;
              }
              case Fail request -> {
                ctx.fail(request, request.cause());
                yield count;
              }
              case Crash _ -> throw new IllegalArgumentException("on purpose");
            });
  }

  static ActorType<Device> type() {
    return ActorType.of("device", Device.class, Device::actor);
  }

  /// {@return the references of an application whose only actors are devices}
  @SuppressWarnings("unchecked")
  static ActorRefs<Device> in(ApplicationContext context) {
    return context.getBean(ActorRefs.class);
  }
}
