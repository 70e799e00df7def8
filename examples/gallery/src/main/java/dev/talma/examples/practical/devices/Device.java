package dev.talma.examples.practical.devices;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The durable actor of one device. It knows no socket: a [Connection] on any node follows it.
sealed interface Device {
  Duration OFFLINE_AFTER = Duration.ofMinutes(1);
  int MAX_COMMANDS = 20;

  ActorType<Device> TYPE =
      ActorType.stateful(
              "device",
              Device.class,
              State.class,
              () -> new State(new Status(Optional.empty(), false), 0, new ArrayList<>()),
              Device::handle)
          .withConstantInitialState()
          .durable()
          .withRequestComparison();

  record Report(long time, double value) implements Device, Request<Device, Done> {}

  record Command(String id, String text) implements Device, Request<Device, Done> {}

  record Confirm(String id) implements Device, Request<Device, Done> {}

  record GetStatus() implements Device, Request<Device, Status> {}

  record Watch(ActorRef<Pending> to) implements Device, Subscribe<Device, Pending> {}

  record Silent() implements Device {}

  /// All unconfirmed commands, so that a connection that misses an event loses no command.
  record Pending(List<Command> commands) {}

  record Status(Optional<Double> lastReading, boolean isOnline) {}

  record State(Status status, long readingTime, List<Command> commands) {}

  private static State handle(State state, Device message, Context<Device> ctx) {
    Subscribers<Pending> connections = Subscribers.of(ctx, Watch.class);
    List<Command> commands = state.commands();
    switch (message) {
      case Report older when older.time() < state.readingTime() -> ctx.reply(older);
      case Report report -> {
        ctx.remind("offline", OFFLINE_AFTER, new Silent());
        ctx.reply(report);
        // A reading from a clock that is a year ahead must not stay the latest one for a year.
        long time = Math.min(report.time(), ctx.now().toEpochMilli());
        return new State(new Status(Optional.of(report.value()), true), time, commands);
      }
      case Silent _ -> {
        return new State(
            new Status(state.status().lastReading(), false), state.readingTime(), commands);
      }
      case Command command when commands.size() >= MAX_COMMANDS ->
          ctx.fail(command, new IllegalStateException("too many commands wait for this device"));
      case Command command -> {
        commands.add(command);
        connections.send(new Pending(List.copyOf(commands)));
        ctx.reply(command);
      }
      case Confirm confirm -> {
        commands.removeIf(command -> command.id().equals(confirm.id()));
        ctx.reply(confirm);
      }
      case Watch watch -> connections.add(watch, new Pending(List.copyOf(commands)));
      case GetStatus request -> ctx.reply(request, state.status());
    }
    return state;
  }
}
