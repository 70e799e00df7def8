package dev.talma.observer;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// The settings of an [Observer]. Immutable. Each `with…` method returns a copy with one setting
/// changed.
///
/// By default, only programs on the same machine can open the page. To open it on other machines,
/// you need a password and TLS:
///
/// {@snippet :
/// Observer.open(
///     system,
///     o -> o.withBind("0.0.0.0", 8443).withPassword(password).withTls(keyStore, keyPassword));
/// }
///
/// @param host the name or address of the interface at which the page listens
/// @param port the port; 0 for a free port that the system chooses
/// @param password the password of the page; empty if there is none
/// @param tls the certificate of the page; empty if there is none
/// @param control whether the page can change anything: see [#withControl()]
public record ObserverSettings(
    String host, int port, Optional<String> password, Optional<KeyStoreFile> tls, boolean control) {
  private static final int SHORTEST_PASSWORD = 12;
  private static final int MAX_PORT = 65_535;

  /// Rejects a port that does not exist, and a password of less than 12 characters.
  public ObserverSettings {
    Objects.requireNonNull(host, "host");
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException("A port is from 0 to 65535, but this is " + port);
    }
    if (password.isPresent() && password.get().length() < SHORTEST_PASSWORD) {
      throw new IllegalArgumentException(
          "The password of the observer has at least " + SHORTEST_PASSWORD + " characters");
    }
  }

  /// A file with a certificate and its private key.
  ///
  /// @param file a key store in the format PKCS#12
  /// @param password the password of the file
  public record KeyStoreFile(Path file, String password) {
    /// {@return the name of the file, without the password}
    @Override
    public String toString() {
      return file.toString();
    }
  }

  /// {@return the default settings: a free port of the loopback interface, and no control}
  public static ObserverSettings defaults() {
    return new ObserverSettings("127.0.0.1", 0, Optional.empty(), Optional.empty(), false);
  }

  /// {@return these settings with another port}
  ///
  /// @param value the port; 0 for a free port that the system chooses
  public ObserverSettings withPort(int value) {
    return new ObserverSettings(host, value, password, tls, control);
  }

  /// {@return these settings with another interface and port}
  ///
  /// @param interfaceName such as `0.0.0.0`. Interfaces other than the loopback interface need
  ///   [#withPassword(String)] and [#withTls(Path, String)]
  /// @param value the port
  public ObserverSettings withBind(String interfaceName, int value) {
    return new ObserverSettings(interfaceName, value, password, tls, control);
  }

  /// {@return these settings with a password} The browser asks for a name and a password. Any name
  /// is right. The address of a page with a password has no random part.
  ///
  /// @param value at least 12 characters
  public ObserverSettings withPassword(String value) {
    return new ObserverSettings(host, port, Optional.of(value), tls, control);
  }

  /// {@return these settings with a certificate for HTTPS}
  ///
  /// @param keyStore a file in the format PKCS#12, with the certificate and its private key
  /// @param keyPassword the password of the file
  public ObserverSettings withTls(Path keyStore, String keyPassword) {
    return new ObserverSettings(
        host, port, password, Optional.of(new KeyStoreFile(keyStore, keyPassword)), control);
  }

  /// {@return these settings with a page that can change the system} Such a page stops and kills
  /// actors, retries and discards parked work, and cancels workflows. The log has each change.
  /// Without this setting, the page changes nothing.
  public ObserverSettings withControl() {
    return new ObserverSettings(host, port, password, tls, true);
  }

  /// Refuses a page that other machines can open without a password or without TLS.
  void check() {
    if (!isLoopback() && (password.isEmpty() || tls.isEmpty())) {
      throw new IllegalArgumentException(
          "Other machines can reach "
              + where()
              + ", so the observer needs withPassword(…) and withTls(…) there. Without them, it"
              + " listens at the loopback interface only, such as 127.0.0.1");
    }
  }

  private boolean isLoopback() {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("The host \"" + host + "\" is unknown", e);
    }
  }

  /// {@return the host and the port, for errors}
  String where() {
    return host + ":" + port;
  }

  /// {@return the settings without the password}
  @Override
  public String toString() {
    return "observer at " + where() + (control ? " with control" : "");
  }
}
