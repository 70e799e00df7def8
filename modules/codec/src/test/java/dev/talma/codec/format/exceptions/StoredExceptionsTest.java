package dev.talma.codec.format.exceptions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.talma.codec.RemoteCause;
import dev.talma.durable.RepeatedFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredExceptionsTest {
  /// Makes empty classes on demand, and records each class that it is asked to load.
  private static final class Application extends ClassLoader {
    private static final Map<String, String> SUPERCLASSES =
        Map.of(
            "org.shop.orders.Order", "java.lang.Object",
            "org.shop.Plain", "java.lang.Object",
            "org.shop.Fatal", "java.lang.Error",
            "org.shop.errors.NoOrder", "java.lang.IllegalStateException",
            "org.shop.Line", "java.lang.Record",
            "org.shop.errors.Code", "java.lang.Enum",
            "org.other.Code", "java.lang.Enum",
            "org.shopping.Foreign", "java.lang.RuntimeException",
            "org.other.Foreign", "java.lang.RuntimeException");

    final List<String> loaded = new ArrayList<>();

    private static byte[] fileOf(String name) {
      return ClassFile.of()
          .build(ClassDesc.of(name), it -> it.withSuperclass(ClassDesc.of(SUPERCLASSES.get(name))));
    }

    @Override
    public InputStream getResourceAsStream(String file) {
      String name = file.replace(".class", "").replace('/', '.');
      return SUPERCLASSES.containsKey(name)
          ? new ByteArrayInputStream(fileOf(name))
          : super.getResourceAsStream(file);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolves) throws ClassNotFoundException {
      loaded.add(name);
      return super.loadClass(name, resolves);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!SUPERCLASSES.containsKey(name)) {
        throw new ClassNotFoundException(name);
      }
      byte[] file = fileOf(name);
      return defineClass(name, file, 0, file.length);
    }
  }

  private static Application application() throws ClassNotFoundException {
    var loader = new Application();
    ApplicationExceptions.addProtocol(loader.loadClass("org.shop.orders.Order"));
    loader.loaded.clear();
    return loader;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.shop.Plain",
        "org.shop.Fatal",
        "org.shop.Missing",
        "org.shop.errors.Code",
        "org.shopping.Foreign",
        "org.other.Foreign",
        "org.shop../other.Foreign",
        "[Lorg.shop.Plain;",
        "javax.naming.NameNotFoundException",
        "dev.talma.AskTimeoutException",
        ""
      })
  @Tag("C-68")
  void foreignNameLoadsNoClass(String name) throws ClassNotFoundException {
    Application loader = application();
    assertInstanceOf(RepeatedFailure.class, StoredExceptions.readAnswer(name + ": no"));
    assertEquals(List.of(), loader.loaded);
  }

  @SuppressWarnings("serial") // it is never serialized
  static final class NotFound extends RuntimeException {
    final Object id = Long.valueOf(7);
  }

  /// {@return a stored exception, in which another name has replaced that of the class of a value}
  private static Throwable readWithValueOf(String name) {
    KnownExceptions.addOfLibrary(NotFound.class);
    return StoredExceptions.read(
        StoredExceptions.write(new NotFound()).replace("java.lang.Long", name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.shop.Plain",
        "org.shop.Plain[]",
        "org.shop.Line",
        "org.shop.Missing",
        "org.shop.errors.NoOrder",
        "org.other.Code",
        "org.other.Code[][]",
        "org.shop../other.Code",
        "java.lang.Class",
        "java.lang.Object",
        "java.util.concurrent.TimeUnit",
        "[]",
        ""
      })
  @Tag("C-68")
  void foreignNameInAFieldLoadsNoClass(String name) throws ClassNotFoundException {
    Application loader = application();
    assertInstanceOf(NotFound.class, readWithValueOf("java.lang.Long"));
    assertInstanceOf(RemoteCause.class, readWithValueOf(name));
    assertEquals(List.of(), loader.loaded);
  }

  @Test
  @Tag("C-68")
  void enumInTheBasePackageOfAProtocolIsLoaded() throws ClassNotFoundException {
    Application loader = application();
    Throwable _ = readWithValueOf("org.shop.errors.Code");
    assertEquals("org.shop.errors.Code", loader.loaded.getFirst());
  }

  @Test
  @Tag("C-68")
  void exceptionInTheBasePackageOfAProtocolIsLoaded() throws ClassNotFoundException {
    Application loader = application();
    Throwable read = StoredExceptions.readAnswer("org.shop.errors.NoOrder: No order 7");
    assertEquals(loader, read.getClass().getClassLoader());
    assertEquals("No order 7", read.getMessage());
  }

  @Test
  @Tag("C-68")
  void noPackageOfTalmaIsAnApplication() throws IOException {
    try (Stream<Path> files = Files.find(Path.of(".."), 7, (it, _) -> isTopPackage(it))) {
      List<String> packages = files.map(it -> "dev.talma." + it.getFileName()).toList();
      assertFalse(packages.isEmpty());
      assertEquals(
          List.of(), packages.stream().filter(it -> !ApplicationExceptions.isForeign(it)).toList());
    }
  }

  private static boolean isTopPackage(Path path) {
    return Files.isDirectory(path)
        && path.getParent() != null
        && path.getParent().endsWith("src/main/java/dev/talma");
  }

  @Test
  @Tag("C-68")
  void textThatSaysAllIsStoredAsItIs() {
    var plain = new IllegalStateException("declined", new IOException());
    String text = plain + "; caused by " + plain.getCause();
    assertEquals(text, StoredExceptions.writeAnswer(plain, text));
    assertNotNull(StoredExceptions.readAnswer(text).getCause());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a; caused by java.io.IOException: b",
        "a; caused by dev.talma.codec.Fields: e30=",
        "",
        "a: b\n\u0000"
      })
  @Tag("C-68")
  void messageStaysText(String message) {
    var thrown = new IllegalStateException(message);
    Throwable read =
        StoredExceptions.readAnswer(StoredExceptions.writeAnswer(thrown, thrown.toString()));
    assertEquals(thrown.toString(), read.toString());
    assertEquals(null, read.getCause());
  }
}
