package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/// Shade's `minimizeJar` removes the classes that a program never uses.
class MinimizedJarTest {
  private static URL locationOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  @Test
  void initializerSkipsARemovedClass() throws Exception {
    String removed = "dev.talma.routing.RouterHandler";
    Set<String> requested = ConcurrentHashMap.newKeySet();
    URL[] jars = {locationOf(ClassInitializer.class), locationOf(Logger.class)};
    try (var loader =
        new URLClassLoader(jars, ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            requested.add(name);
            if (name.equals(removed)) {
              throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
          }
        }) {
      var constructor = loader.loadClass(ClassInitializer.class.getName()).getDeclaredConstructor();
      constructor.setAccessible(true);
      ((Runnable) constructor.newInstance()).run();
    }

    assertTrue(requested.contains(removed));
    assertEquals(
        List.of(),
        ClassInitializer.CLASSES
            .lines()
            .filter(it -> !requested.contains(ClassInitializer.PACKAGE + it))
            .toList());
  }
}
