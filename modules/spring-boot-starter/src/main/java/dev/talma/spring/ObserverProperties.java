package dev.talma.spring;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The properties of the observer's page.
///
/// @param enabled Whether the application opens the page. Needs talma-observer.
/// @param port Port of the page; 0 for a free port, which the log shows.
/// @param host Interface at which the page listens. Other machines need a password and a key store.
/// @param control Whether the page can stop actors, retry parked work and cancel workflows.
/// @param password Password of the page, with at least 12 characters.
/// @param keyStore PKCS#12 file with the certificate of the page and its key.
/// @param keyStorePassword Password of the key store.
@ConfigurationProperties("talma.observer")
record ObserverProperties(
    @DefaultValue("false") boolean enabled,
    @DefaultValue("0") int port,
    @DefaultValue("127.0.0.1") String host,
    @DefaultValue("false") boolean control,
    @Nullable String password,
    @Nullable Path keyStore,
    @Nullable String keyStorePassword) {

  /// {@return a text without the passwords}
  @Override
  public String toString() {
    return "observer at " + host + ":" + port;
  }
}
