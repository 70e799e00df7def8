package dev.talma.spring;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.ContextStoppedEvent;

/// Lets the cached application contexts of tests share one store, one at a time. If a context opens
/// the store of a paused context, the paused one closes its system. That system would lock the
/// file, or run the work of the next test with its own beans.
///
/// *Threading*: any thread.
final class TestStoreSharing
    implements ApplicationListener<ApplicationContextEvent>, DisposableBean {
  /// The file or the schema that each context of this process has opened.
  private static final Map<TestStoreSharing, Object> PLACES = new ConcurrentHashMap<>();

  private final ApplicationContext context;
  private final Set<Thread> testThreads = ConcurrentHashMap.newKeySet();
  private volatile boolean isPaused;
  private volatile boolean hasGivenWay;

  /// Whether beans have called the system before the first test; null until that test.
  private volatile @Nullable Boolean beansMayKeepActors;

  TestStoreSharing(ApplicationContext context) {
    this.context = context;
  }

  /// Called before this context opens a store.
  void take(Object place) {
    isPaused = false;
    PLACES.forEach((other, used) -> {
      if (other.isPaused && used.equals(place) && PLACES.remove(other, used)) {
        other.hasGivenWay = true;
        other.system().stop();
      }
    });
    PLACES.put(this, place);
  }

  /// The calling thread begins tests with this context.
  void enter() {
    testThreads.add(Thread.currentThread());
    isPaused = false;
    if (beansMayKeepActors == null && PLACES.containsKey(this)) {
      beansMayKeepActors = system().wasCalled();
    }
    if (hasGivenWay) {
      system().start();
    }
  }

  void leave() {
    testThreads.remove(Thread.currentThread());
    isPaused = testThreads.isEmpty();
  }

  /// {@return whether beans may have references to the actors of a closed system}
  boolean isStale() {
    return hasGivenWay && !Objects.equals(beansMayKeepActors, false);
  }

  private SystemLifecycle system() {
    return context.getBean(SystemLifecycle.class);
  }

  /// The events of a pause and a restart, which only Spring 7 has, are subclasses of these two.
  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (event.getApplicationContext() == context
        && (event instanceof ContextStoppedEvent || event instanceof ContextStartedEvent)) {
      isPaused = event instanceof ContextStoppedEvent;
    }
  }

  @Override
  public void destroy() {
    PLACES.remove(this);
  }
}
