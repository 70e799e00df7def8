package dev.talma.examples.practical.devices;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.RequestFailedException;
import dev.talma.TalmaException;
import dev.talma.durable.ReusedIdException;
import java.time.Duration;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Turns each line of one client into asks, and their outcome into one line.
final class Protocol {
  private static final Duration TIMEOUT = Duration.ofSeconds(15); // enough for a move or a failover
  private static final Duration SINK_TIMEOUT = Duration.ofMinutes(1);
  private static final String RETRY = "RETRY send this line again";
  private static final Pattern VALID =
      Pattern.compile(
          "HELLO name/name|READING \\d{1,18} number|DONE name|SEND name/name name [ -~]+|QUERY name"
              .replace("name", "[\\w.-]{1,64}")
              .replace("number", "-?\\d{1,18}(\\.\\d+)?([eE][-+]?\\d{1,2})?"));

  private final ActorSystem system;
  private final ActorRef<Batcher> batcher;
  private final ActorRef<Connection> connection;
  private String device = ""; // until HELLO

  Protocol(ActorSystem system, ActorRef<Batcher> batcher, ActorRef<Connection> connection) {
    this.system = system;
    this.batcher = batcher;
    this.connection = connection;
  }

  String answer(String line) {
    if (!VALID.matcher(line).matches()) {
      return "ERROR the line is malformed";
    }
    String[] words = line.split(" ", 4);
    try {
      return switch (words[0]) {
        case "SEND" -> send(words[1], new Device.Command(words[2], words[3]));
        case "QUERY" -> query(words[1]);
        case "HELLO" -> hello(words[1]);
        case String _ when device.isEmpty() -> "ERROR send HELLO first";
        case "DONE" -> confirm(words[1]);
        default -> report(Long.parseLong(words[1]), Double.parseDouble(words[2]));
      };
    } catch (RequestFailedException rejected) {
      Throwable cause = Objects.requireNonNull(rejected.getCause());
      boolean isTaken = cause instanceof ReusedIdException;
      return "ERROR " + (isTaken ? "this id is taken" : cause.getMessage());
    } catch (TalmaException _) { // the line may have taken effect, so each line is idempotent
      return RETRY;
    }
  }

  private String hello(String name) {
    if (!device.isEmpty()) {
      return device.equals(name) ? "OK" : "ERROR this connection belongs to " + device;
    }
    system.actor(Group.TYPE, name.split("/")[0]).ask(new Group.Join(name), TIMEOUT);
    connection.send(new Connection.Follow(name));
    device = name;
    return "OK";
  }

  private String report(long time, double value) {
    system.actor(Device.TYPE, device).ask(new Device.Report(time, value), TIMEOUT);
    var reading = new Sink.Reading(device, time, value);
    return batcher.ask(new Batcher.Write(reading), SINK_TIMEOUT) ? "OK" : RETRY;
  }

  private String confirm(String id) {
    system.actor(Device.TYPE, device).ask(new Device.Confirm(id), TIMEOUT);
    return "OK";
  }

  private String send(String name, Device.Command command) {
    system.actor(Device.TYPE, name).askOnce(command.id(), command, TIMEOUT);
    return "OK";
  }

  private String query(String group) {
    Group.Overview overview = system.actor(Group.TYPE, group).ask(new Group.Query(), TIMEOUT);
    var texts = new TreeMap<String, String>();
    overview.statuses().forEach((name, status) -> texts.put(name, text(status)));
    overview.unknown().forEach(name -> texts.put(name, "unknown"));
    return texts.entrySet().stream().map(it -> " " + it).collect(Collectors.joining("", "OK", ""));
  }

  private static String text(Device.Status status) {
    String reading = status.lastReading().map(String::valueOf).orElse("none");
    return status.isOnline() ? reading : reading + ",offline";
  }
}
