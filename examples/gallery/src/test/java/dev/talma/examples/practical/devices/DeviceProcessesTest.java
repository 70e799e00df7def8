package dev.talma.examples.practical.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/// Runs the example as three processes on PostgreSQL. The test sees only their sockets, and the
/// table of the sink.
@Tag("long")
class DeviceProcessesTest {
  private record Node(Process process, int port) {}

  private final List<Process> processes = new ArrayList<>();
  private final Set<Integer> ports = ConcurrentHashMap.newKeySet();

  @AfterEach
  void killProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  @Timeout(value = 6, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void nothingConfirmedIsLostThroughReconnectsARollingRestartAndAKill() throws Exception {
    PGSimpleDataSource database = TestPostgres.newSchema();
    var nodes = new ArrayList<>(List.of(start(database), start(database), start(database)));
    try (var traffic = new Traffic(ports)) {
      traffic.awaitProgress();

      traffic.isStormy = true;
      traffic.await("1,000 reconnects", () -> traffic.connects.get() >= 1_000);
      traffic.isStormy = false;
      traffic.awaitProgress();

      List.of(traffic.queries, traffic.failedQueries, traffic.partialQueries)
          .forEach(it -> it.set(0));
      for (int i = 0; i < 3; i++) {
        stop(nodes.removeFirst(), ProcessHandle::destroy);
        nodes.add(start(database));
        traffic.awaitProgress();
      }
      String queries =
          "%s of %s queries have failed in the rolling restart, and %s were partial"
              .formatted(traffic.failedQueries, traffic.queries, traffic.partialQueries);
      IO.println(queries);
      assertEquals(0, traffic.failedQueries.get(), queries);

      stop(nodes.removeFirst(), ProcessHandle::destroyForcibly);
      traffic.awaitProgress();

      traffic.sendsCommands = false;
      traffic.await(
          "each accepted command has reached its device",
          () -> traffic.receivedCommands.containsAll(traffic.acceptedCommands));
      var lost = new HashSet<>(traffic.confirmedReadings);
      IO.println(lost.size() + " readings, and " + traffic.acceptedCommands.size() + " commands");
      lost.removeAll(storedReadings(database));
      assertEquals(Set.of(), lost);
    }
  }

  private Node start(PGSimpleDataSource database) throws IOException {
    String url = database.getUrl() + "&user=" + database.getUser();
    Process process =
        JavaProcess.onDatabase(url, Devices.class, "postgres", "0")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    processes.add(process);
    String listening =
        process
            .inputReader()
            .lines()
            .filter(it -> it.startsWith("Listening"))
            .findFirst()
            .orElseThrow();
    Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(IO::println));
    int port = Integer.parseInt(listening.replaceAll("\\D", ""));
    ports.add(port);
    return new Node(process, port);
  }

  private void stop(Node node, Consumer<ProcessHandle> signal) throws InterruptedException {
    ports.remove(node.port());
    signal.accept(node.process().toHandle());
    node.process().waitFor();
  }

  private static Set<Sink.Reading> storedReadings(DataSource database) throws SQLException {
    Set<Sink.Reading> readings = new HashSet<>();
    try (var connection = database.getConnection();
        var select =
            connection.prepareStatement("select device, time, value from device_readings");
        var rows = select.executeQuery()) {
      while (rows.next()) {
        readings.add(new Sink.Reading(rows.getString(1), rows.getLong(2), rows.getDouble(3)));
      }
    }
    return readings;
  }
}
