package dev.talma.examples.practical.devices;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.streams.ActorStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/// The actor that owns one socket. It stays on the node of that socket, and is its only writer.
sealed interface Connection {
  int MAX_LINE = 256;
  Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

  record Answer(String line) implements Connection, Request<Connection, Done> {}

  record Follow(String device) implements Connection {}

  record Push(Device.Pending pending) implements Connection {}

  record StreamEnded() implements Connection {}

  static Actor<Connection> actor(Socket socket, ActorRef<Batcher> batcher) {
    return (mailbox, ctx) -> {
      var protocol = new Protocol(ctx.system(), batcher, ctx.self());
      // The reader is no child actor: children stop first, and an interrupted read closes the
      // socket, which the goodbye still needs.
      Thread reader = Thread.startVirtualThread(() -> read(socket, protocol, ctx.self()));
      try (socket) {
        List<Device.Command> pushed = List.of();
        for (Connection message : mailbox) {
          switch (message) {
            case Answer answer -> {
              write(socket, answer.line());
              ctx.reply(answer);
            }
            case Follow(String device) ->
                ActorStream.of(ctx.system(), Device.TYPE, device, Device.Watch::new)
                    .latestOnly()
                    .subscribe(ctx, Push::new, _ -> new StreamEnded());
            case Push(Device.Pending(List<Device.Command> commands)) -> {
              for (Device.Command command : commands) {
                if (!pushed.contains(command)) {
                  write(socket, "COMMAND " + command.id() + " " + command.text());
                }
              }
              pushed = commands;
            }
            case StreamEnded _ -> ctx.stopNow();
          }
        }
        write(socket, "BYE");
      } catch (IOException _) {
        // The client has gone, which is no crash.
      } finally {
        reader.interrupt();
      }
    };
  }

  /// Reads the next line only when the last one is answered, so that TCP slows a fast client down.
  private static void read(Socket socket, Protocol protocol, ActorRef<Connection> connection) {
    try {
      socket.setSoTimeout((int) IDLE_TIMEOUT.toMillis());
      socket.setTcpNoDelay(true);
      var in = new BufferedInputStream(socket.getInputStream(), MAX_LINE);
      var line = new StringBuilder();
      for (int next = in.read(); next >= 0; next = in.read()) {
        if (next == '\n') {
          if (line.length() <= MAX_LINE) {
            connection.ask(new Answer(protocol.answer(line.toString().strip())), IDLE_TIMEOUT);
          }
          line.setLength(0);
        } else if (line.length() <= MAX_LINE && line.append((char) next).length() > MAX_LINE) {
          connection.ask(new Answer("ERROR the line is too long"), IDLE_TIMEOUT);
        }
      }
    } catch (IOException | AskException _) {
      // The client has gone, is silent or does not read, or the connection is ending.
    } finally {
      if (!connection.isEnding()) {
        connection.kill(); // unlike a stop, a kill also ends a write that blocks
      }
    }
  }

  private static void write(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes(US_ASCII));
  }
}
