package dev.talma.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// One release of a program, compiled from a class `Shop`. As in a real deploy, the classes of all
/// releases have the same names.
public final class Release extends ClassLoader {
  private final Map<String, byte[]> classes = new HashMap<>();

  public Release(String source) {
    super(Release.class.getClassLoader());
    try {
      Path folder = Files.createTempDirectory("release");
      Path file = Files.writeString(folder.resolve("Shop.java"), source);
      int status =
          ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString());
      try (Stream<Path> files = Files.list(folder)) {
        for (Path each : files.toList()) {
          classes.put(each.getFileName().toString(), Files.readAllBytes(each));
          Files.delete(each);
        }
      }
      Files.delete(folder);
      assertEquals(0, status, source);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] code = classes.get(name + ".class");
    return code == null ? super.findClass(name) : defineClass(name, code, 0, code.length);
  }

  /// The codec reads the constructors of a record from its class file.
  @Override
  public InputStream getResourceAsStream(String name) {
    byte[] code = classes.get(name);
    return code == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(code);
  }

  /// {@return a static field of the class `Shop`}
  public <T> T get(String field, Class<T> type) {
    try {
      return type.cast(loadClass("Shop").getField(field).get(null));
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError(field, missing);
    }
  }
}
