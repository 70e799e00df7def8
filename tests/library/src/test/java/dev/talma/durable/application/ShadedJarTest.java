package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.plumbing.SystemProtocol;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/// By default, a shaded jar has only one of several service files with the same name. That can even be
/// the file of another library, so this test hides all of Talma's.
class ShadedJarTest {
  private static final String FILE = "META-INF/services/" + SystemProtocol.class.getName();

  @Test
  void nodeFindsEachOfTalmasProtocolsWithoutItsServiceFile() throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    List<String> declared = names(ServiceLoader.load(SystemProtocol.class));
    assertEquals(3, declared.size(), "core, OTP and the observer");
    try (var shaded =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
          @Override
          public Enumeration<URL> findResources(String name) throws IOException {
            return name.equals(FILE) ? Collections.emptyEnumeration() : super.findResources(name);
          }
        }) {
      assertEquals(declared, protocolsOfNode(shaded));
    }
    assertEquals(declared, protocolsOfNode(getClass().getClassLoader()));
  }

  private static List<String> protocolsOfNode(ClassLoader loader) throws Exception {
    var services =
        loader
            .loadClass("dev.talma.cluster.internal.link.SystemMessageTypes")
            .getDeclaredMethod("services");
    services.setAccessible(true);
    return names((Iterable<?>) services.invoke(null));
  }

  private static List<String> names(Iterable<?> services) {
    return StreamSupport.stream(services.spliterator(), false)
        .map(it -> it.getClass().getName())
        .sorted()
        .toList();
  }
}
