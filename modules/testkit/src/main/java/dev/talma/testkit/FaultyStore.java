package dev.talma.testkit;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.EndedActors;
import dev.talma.durable.EventStore;
import dev.talma.durable.InboxStore;
import dev.talma.durable.IndexStore;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The connection of one system to the store of a trial.
///
/// *Threading*: any thread.
final class FaultyStore implements InvocationHandler {
  private static final Set<Class<?>> PARTS =
      Set.of(
          IndexStore.class, EventStore.class, InboxStore.class, EndedActors.class, RowStore.class);

  final Store real;
  private final Set<String> types;
  private final boolean closesStore;
  private final FaultInjector injector;
  private final TrialClock clock;

  /// The last change of each actor. A repeated commit is no new point for a fault.
  private final Map<ActorId, Change> last = new ConcurrentHashMap<>();

  private volatile boolean isCut;

  FaultyStore(
      SystemSettings settings, boolean closesStore, FaultInjector injector, TrialClock clock) {
    this.real = settings.store().orElseThrow(FaultyStore::notConnected);
    this.types = settings.types().stream().map(ActorType::name).collect(Collectors.toSet());
    this.closesStore = closesStore;
    this.injector = injector;
    this.clock = clock;
  }

  static FaultyStore of(ActorSystem system) {
    Store store = system.settings().store().orElseThrow(FaultyStore::notConnected);
    if (Proxy.isProxyClass(store.getClass())
        && Proxy.getInvocationHandler(store) instanceof FaultyStore faulty) {
      return faulty;
    }
    throw notConnected();
  }

  private static IllegalStateException notConnected() {
    return new IllegalStateException(
        "Give each node a store, and then apply the function of startNodes to its settings");
  }

  Store proxy() {
    return Proxies.of(Store.class, this);
  }

  /// Refuses all further calls, because the system has crashed.
  void cut() {
    isCut = true;
  }

  boolean isCut() {
    return isCut;
  }

  void requireUp() {
    if (isCut || injector.isInOutage()) {
      throw injector.refuse(isCut ? "a crash" : "an outage");
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Proxies.Call call = () -> Proxies.forward(proxy, real, method, arguments);
    if (PARTS.contains(method.getReturnType())) {
      return part(method.getReturnType(), Objects.requireNonNull(call.run()));
    }
    if (method.getName().equals("crashMarks")) {
      return Optional.empty(); // no item is the cause of a simulated crash
    }
    if (method.getName().equals("feature")) {
      return call.run(); // a system looks for features during an outage, too
    }
    if (arguments == null || method.getDeclaringClass() == Object.class) {
      return method.getName().equals("close") && !closesStore ? null : call.run();
    }
    requireUp();
    if (method.getName().equals("commit")) {
      return injector.commit(this, changedActors((List<?>) arguments[0]), call);
    }
    Object result = call.run();
    if (method.getName().equals("due")) {
      clock.searched((String) arguments[0]);
    }
    return result;
  }

  private Object part(Class<?> type, Object part) {
    return Proxies.of(
        type,
        (proxy, method, arguments) -> {
          if (method.getDeclaringClass() == type) {
            requireUp();
          }
          return Proxies.forward(proxy, part, method, arguments);
        });
  }

  private List<ActorId> changedActors(List<?> changes) {
    List<ActorId> actors = new ArrayList<>();
    for (Object each : changes) {
      Change change = (Change) each;
      if (clock.isVirtual() && !types.contains(change.actor().type())) {
        clock.fail(
            new IllegalStateException(
                "The type \"%s\" is missing in trial.start, so its work would not resume after a crash"
                    .formatted(change.actor().type())));
      }
      if (!change.equals(last.put(change.actor(), change))) {
        actors.add(change.actor());
      }
    }
    return actors;
  }
}
