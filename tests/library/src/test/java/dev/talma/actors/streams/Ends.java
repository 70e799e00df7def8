package dev.talma.actors.streams;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observation.Counters;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The systems of a source and of its readers, which are one system or two nodes.
public interface Ends extends AutoCloseable {
  ActorSystem sources();

  ActorSystem readers();

  MemoryStore store();

  /// {@return the reference through which readers reach an actor of [#sources()]}
  <M> ActorRef<M> forReaders(ActorRef<M> source);

  default <M> ActorRef<M> spawnSource(Actor<M> actor) {
    return forReaders(sources().spawn(actor));
  }

  /// {@return a gate that opens when the test ends}
  Gate gate(String name);

  /// Waits until all actors are idle or at a gate, and no message is on its way.
  void settle();

  /// Moves the virtual clock from timer to timer.
  void advance(Duration by);

  /// Waits for a crash. Each other crash fails the test.
  void expectCrash(ActorRef<?> actor, Class<? extends Throwable> cause);

  void tolerateCrashes();

  /// {@return the sum of a counter over both ends}
  default long count(ToLongFunction<Counters> counter) {
    return Stream.of(sources(), readers())
        .distinct()
        .map(ActorSystem::counters)
        .mapToLong(counter)
        .sum();
  }

  @Override
  void close();
}
