package dev.talma.examples.practical.devices;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Devices and operators that use the gateways from outside, and note what was confirmed to them.
final class Traffic implements AutoCloseable {
  private static final int DEVICES = 60;
  private static final int GROUPS = 3;

  final Set<Sink.Reading> confirmedReadings = ConcurrentHashMap.newKeySet();
  final Set<String> acceptedCommands = ConcurrentHashMap.newKeySet();
  final Set<String> receivedCommands = ConcurrentHashMap.newKeySet();
  final AtomicInteger connects = new AtomicInteger();

  // These count only the queries at nodes that stay.
  final AtomicInteger queries = new AtomicInteger();
  final AtomicInteger failedQueries = new AtomicInteger();
  final AtomicInteger partialQueries = new AtomicInteger();

  /// While this is true, each device hangs up after every other line, without its answer.
  volatile boolean isStormy;

  volatile boolean sendsCommands = true;

  private final Set<Integer> ports;
  private final AtomicIntegerArray readings = new AtomicIntegerArray(DEVICES);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean isOver;

  /// @param ports those of the nodes that stay, as a load balancer knows them
  Traffic(Set<Integer> ports) {
    this.ports = ports;
    IntStream.range(0, DEVICES).forEach(i -> start(random -> device(i, random)));
    IntStream.range(0, GROUPS).forEach(i -> start(random -> commander(i, random)));
    IntStream.range(0, GROUPS).forEach(i -> start(random -> inquirer(i, random)));
  }

  /// Waits until each device has five more confirmed readings, and the operators have worked, too.
  void awaitProgress() {
    int[] before = IntStream.range(0, DEVICES).map(readings::get).toArray();
    int commands = acceptedCommands.size();
    int asked = queries.get();
    await(
        "progress of all clients",
        () ->
            IntStream.range(0, DEVICES).allMatch(i -> readings.get(i) >= before[i] + 5)
                && acceptedCommands.size() >= commands + 20
                && queries.get() >= asked + 20);
  }

  void await(String description, Await.Condition condition) {
    Await.until(description, Duration.ofSeconds(90), condition);
  }

  private void start(Consumer<Random> client) {
    var random = new Random(Long.getLong("talma.seed", 1) * 1_000 + clients.size());
    clients.add(threads.submit(() -> client.accept(random)));
  }

  private void device(int number, Random random) {
    String name = name(number);
    while (!isOver) {
      try (var client = new Client(anyPort(random))) {
        connects.incrementAndGet();
        requireOk(client.ask("HELLO " + name));
        while (!isOver) {
          int time = readings.get(number);
          client.write("READING " + time + " " + number + ".5\n");
          if (isStormy && random.nextBoolean()) {
            break;
          }
          requireOk(client.answer());
          confirmedReadings.add(new Sink.Reading(name, time, number + 0.5));
          readings.incrementAndGet(number);
          while (client.hasCommand()) {
            String id = client.awaitCommand().split(" ")[1];
            receivedCommands.add(name + " " + id);
            requireOk(client.ask("DONE " + id));
          }
        }
      } catch (IOException _) {
        // The device reconnects, and forgets the commands that it has not carried out.
      }
    }
  }

  private void commander(int number, Random random) {
    for (int i = 0; !isOver && sendsCommands; i++) {
      String command = name(random.nextInt(DEVICES)) + " c" + number + "-" + i;
      try (var client = new Client(anyPort(random))) {
        if (client.ask("SEND " + command + " blink").equals("OK")) {
          acceptedCommands.add(command);
        }
      } catch (IOException _) {
        // This command does not count as accepted.
      }
    }
  }

  private void inquirer(int group, Random random) {
    while (!isOver) {
      int port = anyPort(random);
      String answer;
      try (var client = new Client(port)) {
        answer = client.ask("QUERY hall" + group);
      } catch (IOException e) {
        answer = e.toString();
      }
      if (ports.contains(port)) {
        queries.incrementAndGet();
        if (!answer.startsWith("OK")) {
          failedQueries.incrementAndGet();
        } else if (answer.contains("unknown")) {
          partialQueries.incrementAndGet();
        }
      }
    }
  }

  private static void requireOk(String answer) throws IOException {
    assertFalse(answer.startsWith("ERROR"), answer);
    if (!answer.equals("OK")) {
      throw new IOException(answer);
    }
  }

  private int anyPort(Random random) {
    List<Integer> all = List.copyOf(ports);
    return all.get(random.nextInt(all.size()));
  }

  private static String name(int device) {
    return "hall" + device % GROUPS + "/lamp" + device;
  }

  @Override
  public void close() {
    isOver = true;
    threads.shutdownNow();
    threads.close();
    for (Future<?> client : clients) {
      if (client.state() == Future.State.FAILED) {
        throw new AssertionError("a client has failed", client.exceptionNow());
      }
    }
  }
}
