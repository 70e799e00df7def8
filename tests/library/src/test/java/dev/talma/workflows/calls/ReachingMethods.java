package dev.talma.workflows.calls;

import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.cluster.Cluster;
import dev.talma.otp.GenServer;
import dev.talma.store.Projection;
import dev.talma.workflow.Workflow;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the public methods that can reach another actor.
///
/// A method can only do that through a *handle*, which is its object or one of its arguments. A reference, a
/// `ReplyTo` and an owner of actors are handles. So is each class that holds a handle, and each interface
/// that a method gives for a handle. Records, exceptions and sealed interfaces are only values.
final class ReachingMethods {
  private static final List<Class<?>> MODULES =
      List.of(ActorRef.class, GenServer.class, Cluster.class, Projection.class, Workflow.class);

  private final List<Class<?>> api = new ArrayList<>();
  private final Set<Class<?>> handles =
      new HashSet<>(Set.of(ActorRef.class, ActorOwner.class, ReplyTo.class));

  private ReachingMethods() {}

  /// {@return the methods that a function can call} It has no `Context`, whose methods reject each other thread.
  static List<Method> find() throws IOException, URISyntaxException, ClassNotFoundException {
    var search = new ReachingMethods();
    for (Class<?> module : MODULES) {
      Path root = Path.of(module.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(root)) {
        search.readModule(root);
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(root)) {
          search.readModule(jar.getPath("/"));
        }
      }
    }
    for (int known = 0; known < search.handles.size(); ) {
      known = search.handles.size();
      search.addHandles();
    }
    return search.methods().sorted(Comparator.comparing(Method::toString)).toList();
  }

  private void readModule(Path root) throws IOException, ClassNotFoundException {
    ModuleDescriptor module;
    try (var in = Files.newInputStream(root.resolve("module-info.class"))) {
      module = ModuleDescriptor.read(in);
    }
    for (var export : module.exports().stream().filter(it -> !it.isQualified()).toList()) {
      try (Stream<Path> files = Files.list(root.resolve(export.source().replace('.', '/')))) {
        for (String file : files.map(it -> it.getFileName().toString()).toList()) {
          if (file.endsWith(".class")) {
            String name = export.source() + "." + file.replace(".class", "");
            api.add(Class.forName(name, false, getClass().getClassLoader()));
          }
        }
      }
    }
    // The program implements the types of `spi`, and only Talma calls them.
    api.removeIf(it -> !isPublic(it) || it.getPackageName().equals("dev.talma.spi"));
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
  }

  private void addHandles() {
    api.stream()
        .filter(it -> !isValue(it) && holdsHandle(it, new HashSet<>()))
        .forEach(handles::add);
    methods()
        .map(Method::getReturnType)
        .filter(it -> it.isInterface() && api.contains(it) && !isValue(it))
        .toList()
        .forEach(handles::add);
  }

  private static boolean isValue(Class<?> type) {
    return type.isRecord()
        || Throwable.class.isAssignableFrom(type)
        || (type.isInterface() && type.isSealed());
  }

  private boolean holdsHandle(Class<?> type, Set<Class<?>> seen) {
    return handles.stream().anyMatch(it -> it.isAssignableFrom(type))
        || (type.getName().startsWith("dev.talma.")
            && seen.add(type)
            && Stream.of(type.getDeclaredFields())
                .filter(it -> !Modifier.isStatic(it.getModifiers()))
                .map(Field::getType)
                .anyMatch(it -> holdsHandle(it, seen)));
  }

  private Stream<Method> methods() {
    return api.stream()
        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
        .filter(it -> Modifier.isPublic(it.getModifiers()) && !it.isSynthetic())
        .filter(it -> !Set.of("toString", "equals", "hashCode").contains(it.getName()))
        .filter(it -> inputs(it).noneMatch(Context.class::isAssignableFrom))
        .filter(it -> inputs(it).anyMatch(handles::contains));
  }

  private static Stream<Class<?>> inputs(Method method) {
    return Stream.concat(
        Stream.of(method.getDeclaringClass())
            .filter(_ -> !Modifier.isStatic(method.getModifiers())),
        Stream.of(method.getGenericParameterTypes()).flatMap(ReachingMethods::classesIn));
  }

  /// {@return the class of a parameter, and that of the elements of a collection}
  private static Stream<Class<?>> classesIn(Type type) {
    return switch (type) {
      case Class<?> plain -> Stream.of(plain);
      case WildcardType wildcard -> classesIn(wildcard.getUpperBounds()[0]);
      case ParameterizedType generic when generic.getRawType() instanceof Class<?> raw ->
          Iterable.class.isAssignableFrom(raw)
              ? Stream.concat(Stream.of(raw), classesIn(generic.getActualTypeArguments()[0]))
              : Stream.of(raw);
      default -> Stream.of();
    };
  }
}
