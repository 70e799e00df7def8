package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.types.TypeNormalizer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.ref.WeakReference;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says which exception class a name from a store or another node may select: one of a few classes
/// of the JDK, or an exception of the application. A name in a field may select an enum of the
/// application. The application is the *base package* of each protocol, such as `com.acme` for
/// `com.acme.shop.Order`. No other name loads a class.
///
/// *Threading*: any thread.
public final class ApplicationExceptions {
  private static final Map<String, Class<?>> OF_JDK =
      Stream.<Class<?>>of(
              Exception.class,
              RuntimeException.class,
              ArithmeticException.class,
              ClassCastException.class,
              ConcurrentModificationException.class,
              DateTimeException.class,
              IllegalArgumentException.class,
              IllegalStateException.class,
              IndexOutOfBoundsException.class,
              IOException.class,
              NoSuchElementException.class,
              NullPointerException.class,
              NumberFormatException.class,
              SecurityException.class,
              TimeoutException.class,
              UnsupportedOperationException.class)
          .collect(Collectors.toUnmodifiableMap(Class::getName, it -> it));

  private static final Pattern NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.]{1,300}");

  /// The base packages of the platform and of Talma's modules, which are no application.
  private static final Pattern FOREIGN =
      Pattern.compile(
          "java|javax|(jdk|sun)\\..*|kotlin|dev\\.talma(\\.(admin|admission|cli|cluster|codec|cron|durable"
              + "|internal|jdbc|micrometer|observation|observer|opentelemetry|otp|plumbing|remote|routing"
              + "|spi|spring|store|streams|testkit|workflow))?");

  private static final int MAX_SUPERCLASSES = 20;

  /// By their base packages.
  private static final Map<String, Application> APPLICATIONS = new ConcurrentHashMap<>();

  private record Application(
      WeakReference<ClassLoader> loader, Map<String, WeakReference<Class<?>>> found) {}

  /// Decides by class files whether a class may be loaded.
  private interface FileCheck {
    boolean accepts(String name, ClassLoader loader) throws IOException;
  }

  private ApplicationExceptions() {}

  /// Adds the base package of a protocol to the application.
  public static void addProtocol(Type type) {
    Class<?> protocol = TypeNormalizer.raw(TypeNormalizer.normal(type, Map.of()));
    String base = baseOf(protocol.getName());
    ClassLoader loader = protocol.getClassLoader();
    if (loader != null && !protocol.isArray() && !isForeign(base)) {
      APPLICATIONS.compute(
          base,
          (_, known) ->
              known != null && known.loader.refersTo(loader)
                  ? known
                  : new Application(new WeakReference<>(loader), new ConcurrentHashMap<>()));
    }
  }

  /// {@return the first name of the package, or the first two after a short one such as `com`} Talma's
  /// examples share two names with its modules, so they count three.
  private static String baseOf(String type) {
    String[] names = type.split("\\.", -1);
    int count = type.startsWith("dev.talma.") ? 3 : names[0].length() <= 3 ? 2 : 1;
    return String.join(".", Arrays.copyOf(names, Math.min(count, names.length - 1)));
  }

  static boolean isForeign(String basePackage) {
    return FOREIGN.matcher(basePackage).matches();
  }

  static boolean has(Class<?> type) {
    return Exception.class.isAssignableFrom(type)
        && APPLICATIONS.containsKey(baseOf(type.getName()));
  }

  /// {@return the class with this name, not initialized; empty if the name may not select one}
  static Optional<Class<?>> find(String name) {
    if (OF_JDK.containsKey(name)) {
      return Optional.of(OF_JDK.get(name));
    }
    return find(name, ApplicationExceptions::isException).filter(Exception.class::isAssignableFrom);
  }

  /// {@return the application's enum with this name, not initialized; empty if there is none}
  static Optional<Class<?>> findEnum(String name) {
    return find(name, ApplicationExceptions::isEnum).filter(Class::isEnum);
  }

  private static Optional<Class<?>> find(String name, FileCheck check) {
    Application application = NAME.matcher(name).matches() ? APPLICATIONS.get(baseOf(name)) : null;
    ClassLoader loader = application == null ? null : application.loader.get();
    if (application == null || loader == null) {
      return Optional.empty();
    }
    Optional<Class<?>> known =
        Optional.ofNullable(application.found.get(name)).map(WeakReference::get);
    try {
      if (known.isEmpty() && check.accepts(name, loader)) {
        known = Optional.of(Class.forName(name, false, loader));
        application.found.put(name, new WeakReference<>(known.get()));
      }
      return known;
    } catch (IOException | ClassNotFoundException | LinkageError | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static boolean isException(String name, ClassLoader loader) throws IOException {
    String file = name.replace('.', '/');
    for (int i = 0; i < MAX_SUPERCLASSES && !file.isEmpty(); i++) {
      if (file.equals("java/lang/Exception") || file.equals("java/lang/RuntimeException")) {
        return true;
      }
      file = superclassOf(file, loader);
    }
    return false;
  }

  private static boolean isEnum(String name, ClassLoader loader) throws IOException {
    return superclassOf(name.replace('.', '/'), loader).equals("java/lang/Enum");
  }

  /// {@return the superclass in a class file; empty if there is none} It loads no class.
  private static String superclassOf(String file, ClassLoader loader) throws IOException {
    try (InputStream in = loader.getResourceAsStream(file + ".class")) {
      return in == null
          ? ""
          : ClassFile.of()
              .parse(in.readAllBytes())
              .superclass()
              .map(ClassEntry::asInternalName)
              .orElse("");
    }
  }
}
