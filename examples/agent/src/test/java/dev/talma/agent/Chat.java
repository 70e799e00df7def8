package dev.talma.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// A user of one session, behind a load balancer. Each request goes to the next replica.
final class Chat implements AutoCloseable {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  final String name;
  final List<Event> entries = new CopyOnWriteArrayList<>();
  final AtomicInteger voids = new AtomicInteger();
  volatile String draft = "";
  volatile String question = "";

  private final List<Replica> replicas;
  private final AtomicInteger requests = new AtomicInteger();
  private final int eventsPerConnection;
  private final Thread reader;
  private String lastId = "";
  private String turn = "";

  record Event(String kind, String id, String text) {}

  /// @param eventsPerConnection after this many events, the reader drops its connection
  Chat(String name, List<Replica> replicas, int eventsPerConnection) {
    this.name = name;
    this.replicas = replicas;
    this.eventsPerConnection = eventsPerConnection;
    reader = Thread.startVirtualThread(this::read);
  }

  private Replica next() {
    List<Replica> now = List.copyOf(replicas);
    return now.get(requests.incrementAndGet() % now.size());
  }

  void say(String text) {
    question = text;
    turn = "/sessions/" + name + "/turns/" + UUID.randomUUID();
    assertEquals(200, put("", text));
  }

  void decide(String call, boolean isGranted) {
    assertEquals(
        200, put("/approval", JSON.writeValueAsString(new Turn.Approval(call, isGranted))));
  }

  void stop() {
    assertEquals(200, put("/stop", ""));
  }

  /// Sends a request about the last turn, and repeats it as the page does. {@return the status}
  int put(String path, String body) {
    return Await.value(
        "a replica serves " + turn + path,
        Replica.PATIENCE,
        () -> next().put(turn + path, body),
        status -> status > 0 && status < 500);
  }

  /// {@return the entry of a kind with this number, counted from 1} Waits for it.
  Event await(String kind, int number) {
    Await.value(
        "%s has %d entries of the kind %s".formatted(name, number, kind),
        Replica.PATIENCE,
        () -> entries,
        _ -> all(kind).size() >= number);
    return all(kind).get(number - 1);
  }

  void awaitDraft(String text) {
    Await.value(
        "the draft of " + name + " is " + text, Replica.PATIENCE, () -> draft, text::equals);
  }

  List<Event> all(String kind) {
    return entries.stream().filter(it -> it.kind.equals(kind)).toList();
  }

  List<String> kinds() {
    return entries.stream().map(Event::kind).toList();
  }

  private void read() {
    while (!Thread.currentThread().isInterrupted()) {
      var request = HttpRequest.newBuilder(next().uri("/sessions/" + name + "/events"));
      if (!lastId.isEmpty()) {
        request.header("Last-Event-ID", lastId);
      }
      try (Stream<String> lines =
          Replica.HTTP.send(request.build(), BodyHandlers.ofLines()).body()) {
        read(lines);
      } catch (IOException | UncheckedIOException _) {
        // tries the next replica
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  /// As in a browser, an event counts only when the empty line after it has come.
  private void read(Stream<String> stream) {
    String id = "";
    String data = "";
    var lines = stream.iterator();
    for (int events = 0; events < eventsPerConnection && lines.hasNext(); ) {
      String line = lines.next();
      if (line.startsWith("id:")) {
        id = line.substring("id:".length());
      } else if (line.startsWith("data:")) {
        data = line.substring("data:".length());
      } else if (line.isEmpty() && !data.isEmpty()) {
        show(JSON.readValue(data, Event.class));
        lastId = id;
        data = "";
        events++;
      }
    }
  }

  private void show(Event event) {
    switch (event.kind) {
      case "tokens" -> draft = draft.concat(event.text);
      case "void" -> {
        voids.incrementAndGet();
        draft = "";
      }
      default -> {
        draft = "";
        entries.add(event);
      }
    }
  }

  @Override
  public void close() {
    reader.interrupt();
  }
}
