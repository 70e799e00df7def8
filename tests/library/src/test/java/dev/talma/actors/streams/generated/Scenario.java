package dev.talma.actors.streams.generated;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.actors.streams.FollowerBrake;
import dev.talma.actors.streams.Nodes;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.store.MemoryStore;
import dev.talma.streams.Topic;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Runs one [Plan] in a cluster of its own.
final class Scenario implements AutoCloseable {
  private final Plan plan;
  private final Nodes nodes;
  private final FollowerBrake brake = new FollowerBrake();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<Plan.Origin, ActorType<Source>> sources =
      new EnumMap<>(
          Map.of(Plan.Origin.IN_MEMORY, Source.inMemory(), Plan.Origin.DURABLE, Source.durable()));
  private final List<Reader> readers = new ArrayList<>();

  /// Readers that are never held, and so show that a burst has crossed the network.
  private final List<Reader> witnesses = new ArrayList<>();

  /// The number of the last event of each origin.
  private final Map<Plan.Origin, Integer> last = new EnumMap<>(Plan.Origin.class);

  Scenario(Plan plan) {
    this.plan = plan;
    plan.readings().forEach(this::addReader);
    for (Plan.Origin origin : sources.keySet()) {
      witnesses.add(
          addReader(
              new Plan.Reading(
                  origin, Plan.Style.FLOW, Plan.Policy.LATEST, 1, Plan.Pace.QUICK, Nodes.FRONT)));
    }
    List<ActorType<?>> types = new ArrayList<>(sources.values());
    types.add(Reader.TOPIC.actors());
    actors().forEach(reader -> types.add(reader.type));
    Timing timing = Timing.local().withRejoinInterval(Duration.ofMillis(50));
    var store = new MemoryStore();
    nodes =
        new Nodes(
            ClusterSettings.defaults()
                .withTiming(
                    plan.has(Plan.Fault.LEASES_END)
                        ? timing.withLease(Duration.ofSeconds(1))
                        : timing)
                .withOutbound(plan.outbound())
                .withTypes(types.toArray(ActorType<?>[]::new))
                .withSystem(system -> system.withStore(store).withTimeSource(brake)));
  }

  private Reader addReader(Plan.Reading reading) {
    readers.add(new Reader("reader-" + readers.size(), reading, sources));
    return readers.getLast();
  }

  private Stream<Reader> actors() {
    return readers.stream().filter(reader -> reader.reading.isActor());
  }

  void run() throws IOException {
    nodes.start(Nodes.SOURCES, false);
    nodes.start(Nodes.READERS, false);
    nodes.start(Nodes.FRONT, plan.isFrontClient());
    readers.stream()
        .filter(reader -> !reader.reading.isActor())
        .forEach(reader -> reader.start(nodes.of(Nodes.FRONT), threads));
    awaitActors();
    awaitLastEvents(readers);
    for (Plan.Step step : plan.steps()) {
      perform(step);
    }
    readers.forEach(Reader::hurry);
    awaitActors();
    burst(0, Source.Then.CONTINUE);
    awaitTopic();
    awaitSources();
    burst(plan.lastBurst(), plan.end());
    awaitSources();
    for (Reader reader : readers) {
      reader.transcripts.forEach(each -> each.judge(lastFor(reader), plan.isLossy()));
    }
  }

  private void perform(Plan.Step step) throws IOException {
    readers.forEach(Reader::ration);
    if (step.holdsFollowers()) {
      readers.stream()
          .filter(reader -> !witnesses.contains(reader))
          .forEach(reader -> reader.followers.forEach(brake::hold));
    }
    publish(step.burst());
    burst(step.burst(), Source.Then.CONTINUE);
    if (step.holdsFollowers()) {
      awaitLastEvents(witnesses);
      brake.release();
    }
    switch (step.fault()) {
      case NONE -> {}
      case SOURCES_RESTART -> tellSources(new Source.Crash());
      case READERS_RESTART -> actors().forEach(reader -> actor(reader).send(new Reader.Crash()));
      case SOURCES_MOVE -> move(Nodes.SOURCES);
      case READERS_MOVE -> move(Nodes.READERS);
      case LEASES_END ->
          nodes.withoutLeases(
              () -> tellSources(new Source.Burst(step.burst(), Source.Then.CONTINUE)));
      case CONNECTIONS_BREAK -> nodes.breakConnections();
    }
  }

  /// An actor moves only between two messages, so a stalled reader has to continue.
  private void move(String role) throws IOException {
    actors().filter(reader -> reader.reading.role().equals(role)).forEach(Reader::hurry);
    nodes.start(role, false);
  }

  private ActorRef<Reader.Message> actor(Reader reader) {
    return nodes.of(reader.reading.role()).actor(reader.type, Reader.NAME);
  }

  private ActorRef<Source> source(Plan.Origin origin) {
    return nodes.of(Nodes.SOURCES).actor(sources.get(origin), Reader.NAME);
  }

  private void tellSources(Source message) {
    for (Plan.Origin origin : sources.keySet()) {
      var _ = attempt(() -> source(origin).trySend(message));
    }
  }

  private void burst(int events, Source.Then then) {
    for (Plan.Origin origin : sources.keySet()) {
      last.put(origin, ask(source(origin), new Source.Burst(events, then)));
    }
  }

  private void awaitActors() {
    actors().forEach(reader -> ask(actor(reader), new Reader.Ping()));
  }

  private <M, R> R ask(ActorRef<M> target, Request<M, R> request) {
    return Await.value(
            "the reply of " + target,
            Nodes.PATIENCE,
            () -> attempt(() -> target.ask(request, Nodes.PATIENCE)),
            Optional::isPresent)
        .orElseThrow();
  }

  /// {@return the result of a call; empty if a fault of the plan has failed it}
  private <T> Optional<T> attempt(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (TalmaException failure) {
      if (!plan.isLossy()) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  private void publish(int events) {
    Topic<Event> topic = Reader.TOPIC.on(nodes.of(Nodes.FRONT), Reader.NAME);
    for (int i = 0; i < events; i++) {
      var _ =
          attempt(() -> {
            topic.publish(new Event.Next(last.merge(Plan.Origin.TOPIC, 1, Integer::sum)));
            return Done.DONE;
          });
    }
  }

  /// A topic promises only later messages, and after a loss, only that subscriptions renew themselves.
  private void awaitTopic() {
    publish(1);
    int wanted = last.get(Plan.Origin.TOPIC);
    Await.untilPasses(
        Nodes.PATIENCE,
        () -> {
          if (plan.isLossy()) {
            publish(1);
          }
          readers.stream()
              .filter(reader -> reader.reading.origin() == Plan.Origin.TOPIC)
              .forEach(reader -> assertReached(reader, wanted));
        });
  }

  private void awaitSources() {
    awaitLastEvents(
        readers.stream().filter(reader -> reader.reading.origin() != Plan.Origin.TOPIC).toList());
  }

  private int lastFor(Reader reader) {
    return last.getOrDefault(reader.reading.origin(), 0);
  }

  private void awaitLastEvents(List<Reader> some) {
    Await.untilPasses(
        Nodes.PATIENCE, () -> some.forEach(reader -> assertReached(reader, lastFor(reader))));
  }

  private static void assertReached(Reader reader, int number) {
    Transcript current = reader.transcripts.getLast();
    assertTrue(current.hasEndedOrReached(number), () -> current + " lacks the event " + number);
  }

  @Override
  public void close() throws IOException {
    brake.release();
    readers.forEach(Reader::hurry);
    try (threads) {
      nodes.close(); // ends each stream, and so each call of forEach
    }
  }
}
