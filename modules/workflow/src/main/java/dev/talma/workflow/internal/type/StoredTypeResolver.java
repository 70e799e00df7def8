package dev.talma.workflow.internal.type;

import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.model.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the present type for a stored [name][ValueType#name()], such as
/// `java.util.List<com.example.Room>`.
public record StoredTypeResolver(List<ClassLoader> loaders) {

  /// {@return the types that the code of a workflow can see}
  public static StoredTypeResolver of(WorkflowDefinition<?, ?> type) {
    Stream<ClassLoader> ofClasses =
        Stream.concat(Stream.of(type.body().getClass()), type.declaredClasses().stream())
            .map(Class::getClassLoader);
    return new StoredTypeResolver(
        Stream.concat(
                ofClasses,
                Stream.of(
                    Thread.currentThread().getContextClassLoader(),
                    StoredTypeResolver.class.getClassLoader()))
            .filter(Objects::nonNull)
            .distinct()
            .toList());
  }

  /// {@return empty if the program has no class of this name any more}
  public Optional<ValueType<?>> find(String name) {
    String plain = name.replaceFirst("^\\?(extends|super)", "");
    int open = plain.indexOf('<');
    if (open < 0 || !plain.endsWith(">")) {
      return load(plain).map(ValueType::of);
    }
    List<ValueType<?>> arguments = new ArrayList<>();
    for (int i = open + 1, from = i, depth = 0; i < plain.length(); i++) {
      char next = plain.charAt(i);
      if (depth == 0 && (next == ',' || next == '>')) {
        Optional<ValueType<?>> argument = find(plain.substring(from, i));
        if (argument.isEmpty()) {
          return Optional.empty();
        }
        arguments.add(argument.get());
        from = i + 1;
      }
      depth += next == '<' ? 1 : next == '>' ? -1 : 0;
    }
    return load(plain.substring(0, open))
        .filter(raw -> raw.getTypeParameters().length == arguments.size())
        .map(raw -> ValueType.generic(raw, arguments.toArray(ValueType<?>[]::new)));
  }

  private Optional<Class<?>> load(String name) {
    if (name.endsWith("[]")) {
      return load(name.substring(0, name.length() - 2)).map(Class::arrayType);
    }
    if (name.equals(WorkflowCodecs.storedName(Failure.class))) {
      return Optional.of(Failure.class);
    }
    for (ClassLoader loader : loaders) {
      try {
        return Optional.of(Class.forName(name, false, loader));
      } catch (ClassNotFoundException _) {
        // the next loader may have it
      }
    }
    return Optional.ofNullable(Class.forPrimitiveName(name));
  }
}
