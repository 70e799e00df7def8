package dev.talma.actors.streams;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;

/// The source and its readers in one system.
final class LocalEnds implements Ends {
  private final MemoryStore store = new MemoryStore();
  private final TestSystem system;

  LocalEnds(boolean hasVirtualTime, List<ActorType<?>> types) {
    system =
        TestSystem.create(
            "local",
            test ->
                (hasVirtualTime ? test.withVirtualTime() : test)
                    .withSystem(it -> withTypes(it, types)));
  }

  private SystemSettings withTypes(SystemSettings settings, List<ActorType<?>> types) {
    return (types.stream().anyMatch(ActorType::isDurable) ? settings.withStore(store) : settings)
        .withTypes(types.toArray(ActorType<?>[]::new));
  }

  @Override
  public ActorSystem sources() {
    return system;
  }

  @Override
  public ActorSystem readers() {
    return system;
  }

  @Override
  public MemoryStore store() {
    return store;
  }

  @Override
  public <M> ActorRef<M> forReaders(ActorRef<M> source) {
    return source;
  }

  @Override
  public Gate gate(String name) {
    return system.gate(name);
  }

  @Override
  public void settle() {
    system.settle();
  }

  @Override
  public void advance(Duration by) {
    system.advanceThrough(by);
  }

  @Override
  public void expectCrash(ActorRef<?> actor, Class<? extends Throwable> cause) {
    system.crashes().expect(actor, cause);
  }

  @Override
  public void tolerateCrashes() {
    system.crashes().tolerateAll();
  }

  @Override
  public void close() {
    system.close();
  }
}
