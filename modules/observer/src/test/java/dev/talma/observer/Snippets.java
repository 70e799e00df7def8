package dev.talma.observer;

import dev.talma.ActorSystem;
import java.nio.file.Path;

/// The examples in the javadoc and on the page about the observer, compiled.
@SuppressWarnings("unused")
final class Snippets {
  private Snippets() {}

  static void open(ActorSystem system) {
    Observer observer = Observer.open(system);
    IO.println(observer.address()); // http://127.0.0.1:49152/1b9d6bcd-…/
  }

  static void control(ActorSystem system) {
    Observer.open(system, o -> o.withPort(8090).withControl());
  }

  static void remote(ActorSystem system, String password, Path keyStore, String keyPassword) {
    Observer.open(
        system,
        o -> o.withBind("0.0.0.0", 8443).withPassword(password).withTls(keyStore, keyPassword));
  }
}
