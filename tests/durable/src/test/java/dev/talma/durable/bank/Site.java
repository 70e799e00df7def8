package dev.talma.durable.bank;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.node.WrongSuspicions;
import dev.talma.durable.EventStore;
import dev.talma.durable.InboxStore;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.engines.Nodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The systems that run the bank, alone or as a cluster, and the faults that hit them.
final class Site implements AutoCloseable {
  final FastClock clock = new FastClock();
  private final Supplier<Store> stores;
  private final ActorType<?>[] types;
  private final @Nullable Nodes cluster;

  /// The one system without a cluster, and the switch that cuts it off from its store for good.
  private volatile ActorSystem alone;

  private AtomicBoolean isCut = new AtomicBoolean();
  private volatile boolean isDown;
  private final AtomicInteger answersToLose = new AtomicInteger();

  /// @param stores opens the same data for each system
  /// @param engine keeps the view of a cluster; empty for one system
  Site(Supplier<Store> stores, ActorType<?>[] types, Optional<Nodes.Engine> engine)
      throws Exception {
    this.stores = stores;
    this.types = types;
    cluster = engine.isPresent() ? new Nodes(engine.get(), this::node).start(3) : null;
    alone = engine.isPresent() ? null : startAlone();
  }

  private ClusterSettings node(ClusterSettings settings) {
    return settings.withFastFailover(true).withTypes(types).withSystem(this::settings);
  }

  private ActorSystem startAlone() {
    isCut = new AtomicBoolean();
    return ActorSystem.create("bank", settings -> settings(settings).withTypes(types));
  }

  private SystemSettings settings(SystemSettings settings) {
    return settings.withStore(faulty(stores.get(), isCut)).withTimeSource(clock);
  }

  private Store faulty(Store store, AtomicBoolean cut) {
    return Spy.on(store, faults(cut));
  }

  private Spy.Watcher faults(AtomicBoolean cut) {
    return (method, arguments, call) -> {
      if (arguments != null && (isDown || cut.get())) {
        throw new StoreException("an injected outage");
      }
      Object result = call.run();
      if (method.equals("commit")
          && answersToLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        throw new StoreException("an injected loss of an answer");
      }
      return switch (method) {
        case "indexes" -> Spy.on(IndexStore.class, result, faults(cut));
        case "events" -> Spy.on(EventStore.class, result, faults(cut));
        case "inbox" -> Spy.on(InboxStore.class, result, faults(cut));
        default -> result;
      };
    };
  }

  /// {@return one of the systems; it may be about to end}
  ActorSystem any(int choice) {
    if (cluster == null) {
      return alone;
    }
    List<Cluster> nodes = cluster.all();
    return nodes.get(Math.floorMod(choice, nodes.size()));
  }

  enum Fault {
    /// One system closes in good order, and another one starts.
    CLOSE,
    /// One system ends without a last word to its store or to other nodes, and another one starts.
    CRASH,
    /// The store is down for longer than the timeout of an ask.
    OUTAGE,
    LOST_ANSWERS,
    /// One node reports a living node as dead, so that two nodes run its actors for a moment.
    WRONG_SUSPICION
  }

  void suffer(Fault fault, int choice) {
    switch (fault) {
      case OUTAGE -> {
        isDown = true;
        clock.pass(Duration.ofSeconds(7));
        isDown = false;
      }
      case LOST_ANSWERS -> answersToLose.set(5);
      case CLOSE, CRASH -> replace(fault == Fault.CRASH, choice);
      case WRONG_SUSPICION -> suspect(choice);
    }
  }

  private void suspect(int choice) {
    if (any(choice) instanceof Cluster reporter && any(choice + 1) instanceof Cluster suspect) {
      WrongSuspicions.report(reporter, Set.of(suspect.id()));
      clock.pass(Duration.ofSeconds(2));
      WrongSuspicions.report(reporter, Set.of());
    }
  }

  private void replace(boolean crashes, int choice) {
    if (cluster == null) {
      isCut.set(crashes);
      if (crashes) {
        Thread.currentThread().interrupt(); // so that the close kills all actors at once
      }
      alone.close();
      boolean _ = Thread.interrupted();
      alone = startAlone();
      return;
    }
    if (crashes) {
      cluster.kill((Cluster) any(choice));
      cluster.awaitMembers();
    } else {
      cluster.leave((Cluster) any(choice));
    }
    Nodes _ = cluster.start(1);
  }

  @Override
  public void close() {
    if (cluster == null) {
      alone.close();
    } else {
      cluster.close();
    }
  }
}
