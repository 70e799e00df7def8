package dev.talma.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/// Runs a program that does not have the module `talma-cluster`.
class WithoutClusterTest {

  /// The program.
  static final class Program implements Callable<Object> {
    @Override
    public Object call() {
      var registry = new SimpleMeterRegistry();
      try (ActorSystem _ =
          ActorSystem.create("shop", s -> s.withMetrics(new TalmaMetrics(registry)))) {
        return "live actors: " + registry.get("talma.actors.live").gauge().value();
      }
    }
  }

  /// Loads this package again. Does not find the classes of the cluster.
  private static final class Loader extends ClassLoader {
    Loader() {
      super(WithoutClusterTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("dev.talma.cluster.")) {
        throw new ClassNotFoundException(name);
      }
      if (!name.startsWith(WithoutClusterTest.class.getPackageName())) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? define(name) : loaded;
      }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] code = in.readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  @Test
  void metricsWorkWithoutTheClusterModule() throws Exception {
    var program = new Loader().loadClass(Program.class.getName()).getDeclaredConstructor();
    program.setAccessible(true);
    assertEquals("live actors: 0.0", ((Callable<?>) program.newInstance()).call());
  }
}
