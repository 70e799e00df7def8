package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.durable.ValueType;
import dev.talma.internal.durable.io.DurabilityLogging;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.jdbc.SqlCatalog;
import dev.talma.jdbc.SqlCatalog.OpenFunctionsException;
import dev.talma.plumbing.Companion;
import dev.talma.plumbing.HiddenOptions;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Tells the SQL functions what the types of this system accept. A type with a refused class changes
/// nothing there. A type that is not in `withTypes` may be the outdated copy of a job that only sends,
/// so it never overrules a registered type.
///
/// A row of the kind `calls` in `talma_mark` says that a system has registered the type. Without
/// that row, the last system to use the type decides, because a program without `withTypes` must be
/// able to change and withdraw its calls. Publishing periodically would not help: triggers would
/// fail in between, and two versions would take turns during a deploy.
///
/// *Threading*: any thread.
public final class SqlCatalogPublisher {
  private static final int LONGEST_WAIT_SECONDS = 30;
  private static final int LOOK_MILLIS = 10;

  private final StoreWriter writer;
  private final SystemHost host;
  private final DurabilityLogging log;
  private final TypeRegistrationCheck registration;
  private final Queue<CountDownLatch> awaited = new ConcurrentLinkedQueue<>();
  private volatile @Nullable OpenFunctionsException openFunctions;

  SqlCatalogPublisher(
      StoreWriter writer,
      SystemHost host,
      DurabilityLogging log,
      TypeRegistrationCheck registration) {
    this.registration = registration;
    this.writer = writer;
    this.host = host;
    this.log = log;
  }

  /// Publishes a type that this system runs, in the background.
  public void publish(ActorType<?> type, Optional<Companion> companion) {
    SqlCatalog catalog = writer.capabilities.registrations().orElse(null);
    if (catalog != null && (catalog.hasFunctions() || registration.isOwn(type))) {
      var done = new CountDownLatch(1);
      awaited.add(done);
      host.inBackground(
          "talma-sql-calls",
          () -> {
            try {
              publish(catalog, type, companion);
            } catch (CompletionException refused) {
              if (refused.getCause() instanceof OpenFunctionsException open) {
                openFunctions = open;
              }
              if (!host.isClosing()) {
                log.callsNotPublished(type, refused.getCause());
              }
            } finally {
              done.countDown();
            }
          });
    }
  }

  private void publish(SqlCatalog catalog, ActorType<?> type, Optional<Companion> companion) {
    if (writer.translator(type).handle((_, refusal) -> refusal != null).join()) {
      return; // the search for due actors reports it
    }
    boolean offersCalls = catalog.hasFunctions() && !HiddenOptions.get().sqlCalls(type).isEmpty();
    if (!offersCalls && registration.isOwn(type)) {
      register(catalog, type);
    }
    if (!offersCalls
        && !(catalog.hasFunctions()
            && writer.insist(null, _ -> catalog.hasCalls(type.name())).join())) {
      return; // no earlier calls have to be withdrawn
    }
    Map<String, ValueType<?>> values =
        companion.map(it -> it.valueTypes(Set.of())).orElse(Map.of());
    boolean _ =
        writer
            .insist(
                null,
                store -> {
                  values.forEach(
                      (name, value) -> store.codec(type, name, value, host.references()));
                  if (registration.isOwn(type)) {
                    catalog.publish(type);
                  } else {
                    catalog.offer(type);
                  }
                  return true;
                })
            .join();
  }

  /// A program without SQL settings may have a store that it cannot write to. So a failure is
  /// neither repeated nor reported, and the next start tries again.
  private void register(SqlCatalog catalog, ActorType<?> type) {
    boolean _ = writer.attempt(_ -> catalog.register(type.name())).exceptionally(_ -> false).join();
  }

  /// Waits until the types so far are published or refused, unless the store is down.
  ///
  /// @throws IllegalStateException if each role of the database could call a type
  public void await() {
    awaitAnswers();
    OpenFunctionsException open = openFunctions;
    if (open != null) {
      throw new IllegalStateException(open.getMessage(), open);
    }
  }

  private void awaitAnswers() {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LONGEST_WAIT_SECONDS);
    try {
      for (CountDownLatch done : awaited) {
        while (!done.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
          if (writer.fails() || System.nanoTime() - deadline > 0) {
            return;
          }
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
