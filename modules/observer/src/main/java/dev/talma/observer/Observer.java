package dev.talma.observer;

import dev.talma.ActorSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A web page that shows the actors of a running system:
///
/// {@snippet :
/// Observer observer = Observer.open(system);
/// IO.println(observer.address()); // http://127.0.0.1:49152/1b9d6bcd-…/
/// }
///
/// The page shows the problems of the system, which actors are stuck or crash, and the work in the
/// store. If the system is a node of a cluster, the page shows all nodes that have this module.
///
/// *Cost*: while no browser shows the page, the observer does no work. While a browser shows it,
/// each node looks at its actors every two seconds.
///
/// *Security*: by default, only programs on the same machine that know the random part of its
/// address can open the page, and the page cannot change anything. The page shows the messages of
/// actors, which may contain secrets. See [ObserverSettings].
///
/// *Threading*: every thread may call every method.
public final class Observer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.observer");
  private static final Duration FOREVER = Duration.ofDays(100_000);

  private final WebServer server;

  private Observer(WebServer server) {
    this.server = server;
  }

  /// Opens a page with the default settings, on a free port of the loopback interface. The log
  /// shows the address of the page.
  ///
  /// @param system the system to show; it may be a node of a cluster
  /// @return the page; it also closes when the system closes
  public static Observer open(ActorSystem system) {
    return open(system, settings -> settings);
  }

  /// Opens a page.
  ///
  /// {@snippet :
  /// Observer.open(system, o -> o.withPort(8090).withControl());
  /// }
  ///
  /// @param system the system to show; it may be a node of a cluster
  /// @param configure changes the default settings
  /// @return the page; it also closes when the system closes
  /// @throws IllegalArgumentException if other machines could open the page without a password or
  ///   without TLS
  /// @throws UncheckedIOException if the port is not free, or the file with the certificate cannot
  ///   be read
  public static Observer open(ActorSystem system, UnaryOperator<ObserverSettings> configure) {
    return open(system, "", configure);
  }

  /// As [#open(ActorSystem, UnaryOperator)], for a page that names its application. In a cluster,
  /// the name of the system is only that of a node.
  ///
  /// @param system the system to show
  /// @param application the name at the top of the page; if empty, the name of the system
  /// @param configure changes the default settings
  /// @return the page
  public static Observer open(
      ActorSystem system, String application, UnaryOperator<ObserverSettings> configure) {
    Objects.requireNonNull(system, "system");
    ObserverSettings settings = configure.apply(ObserverSettings.defaults());
    settings.check();
    try {
      Observer observer =
          new Observer(WebServer.start(ObserverPage.of(system, application), settings));
      LOG.info("The observer of {} is at {}", system.name(), observer.address());
      Thread _ = Thread.ofVirtual().name("talma-observer").start(() -> observer.closeAfter(system));
      return observer;
    } catch (IOException e) {
      throw new UncheckedIOException("The observer cannot listen at " + settings.where(), e);
    }
  }

  private void closeAfter(ActorSystem system) {
    try {
      boolean _ = system.awaitTermination(FOREVER);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    close();
  }

  /// {@return the address of the page, for a browser on this machine} Without a password, its path
  /// is random, and each request needs it.
  public URI address() {
    return server.address();
  }

  /// Closes the page. A second call does nothing.
  @Override
  public void close() {
    server.close();
  }
}
