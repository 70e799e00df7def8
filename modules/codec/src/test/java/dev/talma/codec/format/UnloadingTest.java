package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The codec remembers facts about classes. An application server must still be able to unload them.
@Tag("gate")
class UnloadingTest {
  private static final String SOURCE =
      """
      public record Account(String owner, long balance) {
        public Account(String owner) { this(owner, 0); }
      }
      """;

  @Test
  void codecDoesNotKeepTheClassLoaderOfAState(@TempDir Path folder) throws Exception {
    WeakReference<ClassLoader> loader = storeAnAccount(folder);
    for (int i = 0; i < 10 && !loader.refersTo(null); i++) {
      System.gc();
    }
    assertNull(loader.get());
  }

  private static WeakReference<ClassLoader> storeAnAccount(Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("Account.java"), SOURCE);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, javac.run(System.out, System.err, "-proc:none", file.toString()));
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      Class<?> type = loader.loadClass("Account");
      Object account = type.getConstructor(String.class).newInstance("Ada");
      // A record's equals would put its class into soft caches of the JDK.
      assertEquals("Ada", type.getMethod("owner").invoke(Versions.upgraded(account, type)));
      return new WeakReference<>(loader);
    }
  }
}
