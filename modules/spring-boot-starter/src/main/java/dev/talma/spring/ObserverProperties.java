package dev.talma.spring;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/// The properties of the observer's page.
///
/// @param enabled Whether the application opens the page. Needs talma-observer.
/// @param port Port of the page; 0 for a free port, which the log shows.
/// @param host Interface at which the page listens. Other machines need a password and a key store.
/// @param control Whether the page can stop actors, retry parked work and cancel workflows.
/// @param password Password of the page, with at least 12 characters.
/// @param keyStore PKCS#12 file with the certificate of the page and its key.
/// @param keyStorePassword Password of the key store.
/// @param path Path at which the application's web server has the page, instead of an own server.
///   Needs Spring Security.
/// @param viewRole Role or authority that may look at the page under the path.
/// @param controlRole Role or authority that may look and, with control, change.
@ConfigurationProperties("talma.observer")
record ObserverProperties(
    @DefaultValue("false") boolean enabled,
    @DefaultValue("0") int port,
    @DefaultValue("127.0.0.1") String host,
    @DefaultValue("false") boolean control,
    @Nullable String password,
    @Nullable Path keyStore,
    @Nullable String keyStorePassword,
    @Nullable String path,
    @DefaultValue("TALMA_VIEWER") String viewRole,
    @DefaultValue("TALMA_OPERATOR") String controlRole) {
  static final String PATH = "talma.observer.path";

  /// Only a page under a path has roles, and only a key store has a password.
  void rejectUnresolvedPlaceholders(Environment environment) {
    List<String> unused = new ArrayList<>();
    if (path == null || path.isBlank()) {
      unused.addAll(List.of("view-role", "control-role"));
    }
    if (keyStore == null) {
      unused.add("key-store-password");
    }
    UnresolvedPlaceholders.rejectInGroup(
        environment, "talma.observer", this, unused.toArray(String[]::new));
  }

  /// {@return the path without a slash at its end}
  String folder() {
    if (path == null || !path.matches("(/(?!\\.+(/|$))[\\w.~-]+)*/?")) {
      throw new InvalidConfigurationPropertyValueException(
          PATH, path, "Write a path such as /admin/talma, of letters, digits and . _ ~ -");
    }
    if (port != 0 || password != null || keyStore != null || !host.equals("127.0.0.1")) {
      throw new InvalidConfigurationPropertyValueException(
          PATH,
          path,
          "With a path, the observer has no own server. Remove its port, host, password and key-store");
    }
    return path.replaceFirst("/$", "");
  }

  /// {@return a text without the passwords}
  @Override
  public String toString() {
    return "observer at " + host + ":" + port;
  }

  /// {@return the name at the top of the page; empty if the application has none}
  static String application(Environment environment) {
    return environment.getProperty(
        "talma.name", environment.getProperty("spring.application.name", ""));
  }
}
