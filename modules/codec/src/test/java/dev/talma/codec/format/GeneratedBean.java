package dev.talma.codec.format;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The source of a bean with Lombok's annotations. The class is always `Order`, within an interface
/// that has the name of the shape.
///
/// @param onClass the annotations of the class
/// @param onFields the modifiers and annotations of each field
/// @param fields the declarations of the fields, without modifiers
/// @param members further code of the class
record GeneratedBean(
    String name, String onClass, String onFields, List<String> fields, String members) {
  private static final String IMPORTS =
      """
      import com.fasterxml.jackson.annotation.*;
      import dev.talma.codec.Stored;
      import java.math.*;
      import java.time.*;
      import java.util.*;
      import lombok.*;
      import lombok.experimental.SuperBuilder;
      import lombok.extern.jackson.Jacksonized;
      import static com.fasterxml.jackson.annotation.JsonInclude.Include.*;
      import static com.fasterxml.jackson.annotation.JsonProperty.Access.*;

      enum Status { NEW, PAID }
      """;

  /// No initial value is a constant, because the compiler would put it into the getter.
  private static final List<String> FIELDS =
      List.of(
          "int count = Math.abs(7)",
          "String note = \"a\".strip()",
          "List<String> tags = new ArrayList<>(List.of(\"x\"))",
          "UUID id = new UUID(1, 1)");

  private static final String NAMES = "{\"count\", \"note\", \"tags\", \"id\"}";

  /// {@return a bean for each way to create and access it, without Jackson's annotations}
  static List<GeneratedBean> creators() {
    String defaults = "@Builder.Default";
    return List.of(
        of("Public", "", "public"),
        of("Setters", "@Data", "private"),
        of("Getters", "@Getter", "private"),
        of(
            "AllArgs",
            "@Data @Builder @NoArgsConstructor @AllArgsConstructor",
            defaults + " private"),
        of("Super", "@Data @SuperBuilder @NoArgsConstructor", defaults + " private"),
        of("Built", "@Value @Builder", defaults),
        of("ByBuilder", "@Value @Builder @Jacksonized", defaults),
        of("Fixed", "@Value @Builder @Jacksonized", ""));
  }

  private static GeneratedBean of(String name, String onClass, String onFields) {
    return new GeneratedBean(name, onClass, onFields, FIELDS, "");
  }

  /// {@return this bean with each annotation, and with each kind of getter}
  Stream<GeneratedBean> variants() {
    return Stream.of(
        this,
        with("Ignored", "", "@JsonIgnore"),
        with("Stored", "", "@JsonIgnore @Stored"),
        with("ReadOnly", "", "@JsonProperty(access = READ_ONLY)"),
        with("Listed", "@JsonIgnoreProperties(value = " + NAMES + ", allowGetters = true)", ""),
        with("NonNull", "@JsonInclude(NON_NULL)", ""),
        with("NonEmpty", "@JsonInclude(NON_EMPTY)", ""),
        withMember("Computing", "public int getTotal() { return 2 * count; }"),
        withMember("Throwing", "public String getFirst() { return tags.getFirst(); }"),
        withMember(
            "Emptying",
            "public int getAndClear() { if (tags != null) tags.clear(); return count; }"));
  }

  GeneratedBean with(String suffix, String forClass, String forFields) {
    return new GeneratedBean(
        name + suffix, forClass + " " + onClass, forFields + " " + onFields, fields, members);
  }

  private GeneratedBean withMember(String suffix, String member) {
    return new GeneratedBean(name + suffix, onClass, onFields, fields, member);
  }

  GeneratedBean withFields(String suffix, String... declarations) {
    return new GeneratedBean(name + suffix, onClass, onFields, List.of(declarations), members);
  }

  /// {@return the changes of a new bean that give each field a fresh, a null and an empty value}
  Map<String, Change> changes() {
    Map<String, Change> all = new LinkedHashMap<>();
    all.put("initial", new Change("", null));
    if (fields.equals(FIELDS)) {
      all.put("count", new Change("count", 3));
      all.put("zero", new Change("count", 0));
      all.put("note", new Change("note", "b"));
      all.put("no-note", new Change("note", null));
      all.put("empty-note", new Change("note", ""));
      all.put("tags", new Change("tags", List.of("y", "y")));
      all.put("no-tags", new Change("tags", null));
      all.put("empty-tags", new Change("tags", List.of()));
      all.put("id", new Change("id", new UUID(2, 2)));
    } else if (fields.getFirst().startsWith("LocalDateTime time")) {
      all.put("second", new Change("time", LocalDateTime.of(2027, 1, 9, 8, 7, 6)));
    }
    return all;
  }

  /// Gives one field of a new bean a value; none if the name is empty.
  record Change(String field, @Nullable Object value) {
    Object newBean(Class<?> type) {
      try {
        Object bean = create(type);
        if (!field.isEmpty()) {
          Field changed = type.getDeclaredField(field);
          changed.setAccessible(true);
          changed.set(bean, value instanceof List<?> all ? new ArrayList<>(all) : value);
        }
        return bean;
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(e.getMessage(), e);
      }
    }

    private static Object create(Class<?> type) throws ReflectiveOperationException {
      if (Stream.of(type.getConstructors()).anyMatch(it -> it.getParameterCount() == 0)) {
        return type.getConstructor().newInstance();
      }
      Object builder = type.getMethod("builder").invoke(null);
      return builder.getClass().getMethod("build").invoke(builder);
    }
  }

  /// {@return the fields of a bean} Uses neither Talma, nor Jackson, nor a getter.
  static Map<String, String> dump(Object bean) {
    Map<String, String> all = new TreeMap<>();
    for (Field each : bean.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(each.getModifiers())) {
        try {
          each.setAccessible(true);
          all.put(each.getName(), String.valueOf(each.get(bean)));
        } catch (IllegalAccessException e) {
          throw new LinkageError(e.getMessage(), e);
        }
      }
    }
    return all;
  }

  private String source() {
    return """
    interface %s {
      %s class Order { %s %s }
      record Get() implements dev.talma.Request<Get, Order> {}
    }
    """
        .formatted(
            name,
            onClass,
            fields.stream().map(it -> onFields + " " + it + ";").collect(Collectors.joining(" ")),
            members);
  }

  /// Compiles beans with Lombok, and with the names of parameters, as Spring Boot does.
  static URLClassLoader compile(Collection<GeneratedBean> beans, Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "beans");
    Files.writeString(
        folder.resolve("lombok.config"),
        """
        config.stopBubbling = true
        lombok.jacksonized.jacksonVersion += 2
        lombok.jacksonized.jacksonVersion += 3
        """);
    Path source =
        Files.writeString(
            folder.resolve("Beans.java"),
            IMPORTS + beans.stream().map(GeneratedBean::source).collect(Collectors.joining()));
    String jars =
        Stream.of(
                "lombok.Data",
                "dev.talma.Request",
                "dev.talma.codec.Stored",
                "tools.jackson.databind.ObjectMapper",
                "tools.jackson.core.JsonParser",
                "com.fasterxml.jackson.databind.ObjectMapper",
                "com.fasterxml.jackson.core.JsonParser",
                "com.fasterxml.jackson.annotation.JsonAlias")
            .map(GeneratedBean::jarOf)
            .collect(Collectors.joining(File.pathSeparator));
    var errors = new StringWriter();
    var out = new PrintWriter(errors);
    String[] arguments = {"-proc:full", "-parameters", "-nowarn", "-cp", jars, source.toString()};
    if (ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments) != 0) {
      throw new AssertionError(errors);
    }
    return new URLClassLoader(
        new URL[] {folder.toUri().toURL()}, GeneratedBean.class.getClassLoader());
  }

  private static String jarOf(String name) {
    try {
      URL place = Class.forName(name).getProtectionDomain().getCodeSource().getLocation();
      return Path.of(place.toURI()).toString();
    } catch (ClassNotFoundException | java.net.URISyntaxException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  /// @param simpleName `Order` or `Get`
  Class<?> load(ClassLoader loader, String simpleName) {
    try {
      return loader.loadClass(name + "$" + simpleName);
    } catch (ClassNotFoundException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  /// {@return all shapes whose values the laws are about}
  static List<GeneratedBean> all() {
    GeneratedBean data = creators().get(1);
    return Stream.concat(
            creators().stream().flatMap(GeneratedBean::variants),
            Stream.of(
                data.withFields("Time", "LocalDateTime time = LocalDateTime.of(2027, 1, 9, 8, 7)")
                    .with("Minutes", "", "@JsonFormat(pattern = \"yyyy-MM-dd HH:mm\")"),
                data.withFields("Time", "LocalDateTime time = LocalDateTime.of(2027, 1, 9, 8, 7)")
                    .with("Seconds", "", "@JsonFormat(pattern = \"yyyy-MM-dd HH:mm:ss\")"),
                data.withFields(
                    "Values",
                    "BigDecimal price = new BigDecimal(\"1.50\")",
                    "Status status = Status.PAID",
                    "Map<String, Long> counts = Map.of(\"a\", 1L)",
                    "Set<UUID> ids = Set.of(new UUID(1, 1))")))
        .toList();
  }
}
