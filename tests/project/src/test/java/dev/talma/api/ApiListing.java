package dev.talma.api;

import static java.lang.reflect.AccessFlag.ABSTRACT;
import static java.lang.reflect.AccessFlag.ANNOTATION;
import static java.lang.reflect.AccessFlag.ENUM;
import static java.lang.reflect.AccessFlag.FINAL;
import static java.lang.reflect.AccessFlag.INTERFACE;
import static java.lang.reflect.AccessFlag.STATIC;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassSignature;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodSignature;
import java.lang.classfile.Signature;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lists the API of one module, as lines of the form `subject: fact`. Each line is a fact on which
/// a user's program can rely, so a later version must have the line, too. A closed set is one line,
/// which changes with each addition: the components of a record, the constants of an enum, and the
/// subtypes of a sealed type. Lines with [#MUST_IMPLEMENT] are duties of the user instead, so a
/// later version must not add one to a released type.
///
/// The API is what is public or protected in the packages that the module exports to all,
/// without the [plumbing][#PLUMBING]. This class needs only the JDK, so that `java ApiListing.java FOLDER MODULE...` runs it.
final class ApiListing {
  static final String MUST_IMPLEMENT = ": must implement ";

  /// The beginnings of the lines about types and methods that are public only for Java's service loader,
  /// or for Talma's other modules. No user page shows them, so they can change in each release.
  private static final Pattern PLUMBING =
      Pattern.compile(
          """
          dev\\.talma\\.
          ( durable\\.(References|Translator)
          | observer\\.ObserverProtocol
          | otp\\.ServerProtocol
          | spring\\.SecurityReset
          | ActorType:\\scompanion
          )\\b\
          """,
          Pattern.COMMENTS);

  private static final Pattern SPRING_PROPERTY =
      Pattern.compile("\"name\": \"([^\"]+)\",\\s*\"type\": \"([^\"]+)\"");

  private final Map<String, ClassModel> classes = new HashMap<>();
  private final SortedSet<String> lines = new TreeSet<>();
  private final Optional<ModuleAttribute> module;

  private ApiListing(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        ClassModel type = ClassFile.of().parse(file);
        classes.put(type.thisClass().asInternalName(), type);
      }
    }
    module =
        Optional.ofNullable(classes.remove("module-info"))
            .flatMap(info -> info.findAttribute(Attributes.module()));
  }

  /// Writes a listing for each module that has an API.
  ///
  /// @param args a new folder for the listings, and then the folders of the compiled modules
  public static void main(String[] args) throws IOException {
    Path folder = Files.createDirectory(Path.of(args[0]));
    for (Path module : Stream.of(args).skip(1).map(Path::of).toList()) {
      SortedSet<String> listing = ofModule(module);
      if (!listing.isEmpty()) {
        Files.writeString(
            folder.resolve(module.getFileName() + ".txt"), String.join("\n", listing) + "\n");
      }
    }
  }

  /// {@return the API of a Maven module; empty if it has no sources} Fails unless it is compiled.
  static SortedSet<String> ofModule(Path module) throws IOException {
    boolean hasSources = Files.isDirectory(module.resolve("src/main/java"));
    return hasSources ? of(module.resolve("target/classes")) : new TreeSet<>();
  }

  /// {@return the API of the classes in a folder}
  static SortedSet<String> of(Path root) throws IOException {
    ApiListing listing = new ApiListing(root);
    listing.module.ifPresent(listing::listModule);
    listing.classes.values().stream().filter(listing::isApi).forEach(listing::listType);
    listing.listSpringProperties(root.resolve("META-INF/spring-configuration-metadata.json"));
    listing.lines.removeIf(line -> PLUMBING.matcher(line).lookingAt());
    return listing.lines;
  }

  private void listModule(ModuleAttribute info) {
    String subject = "module " + info.moduleName().name().stringValue();
    lines.add(subject + ": exists");
    info.requires().stream()
        .filter(required -> required.has(AccessFlag.TRANSITIVE))
        .forEach(each -> lines.add(subject + ": requires transitive " + each.requires().name()));
  }

  private void listSpringProperties(Path metadata) throws IOException {
    if (Files.exists(metadata)) {
      String json = Files.readString(metadata);
      SPRING_PROPERTY
          .matcher(json.substring(json.indexOf("\"properties\"")))
          .results()
          .forEach(found -> lines.add("property " + found.group(1) + ": " + found.group(2)));
    }
  }

  private void listType(ClassModel type) {
    String subject = name(type.thisClass());
    boolean extendable = isExtendable(type);
    lines.add(subject + ": " + kind(type) + typeParameters(signature(type).typeParameters()));
    if (extendable) {
      lines.add(subject + ": can be extended");
    }
    if (!type.flags().has(ABSTRACT) && hasConstructor(type)) {
      lines.add(subject + ": can be instantiated");
    }
    listClosedSets(subject, type);

    Set<String> seen = new HashSet<>();
    for (ClassModel each : withSupertypes(type).toList()) {
      // A supertype that is API has lines of its own.
      boolean listed = each == type || !isApi(each);
      for (Signature.ClassTypeSig parent : supertypes(each)) {
        ClassModel known = classes.get(parent.className());
        if (known == null || isApi(known)) {
          lines.add(subject + ": is a " + (each == type ? text(parent) : name(parent.className())));
        }
        if (known == null && extendable) {
          lines.add(subject + MUST_IMPLEMENT + "the methods of " + name(parent.className()));
        }
      }
      for (FieldModel field : each.fields()) {
        if (listed && isVisible(field.flags().flags()) && !field.flags().has(ENUM)) {
          lines.add(subject + ": " + text(field));
        }
      }
      for (MethodModel method : each.methods()) {
        boolean inherited = each != type;
        if (!isVisible(method.flags().flags())
            || (inherited && method.methodName().equalsString("<init>"))
            || !seen.add(call(method))) {
          continue;
        }
        if (listed) {
          lines.add(subject + ": " + text(method, extendable));
        }
        if (extendable
            && method.flags().has(ABSTRACT)
            && method.findAttribute(Attributes.annotationDefault()).isEmpty()) {
          lines.add(subject + MUST_IMPLEMENT + call(method));
        }
      }
    }
  }

  /// Lists what a user's `switch` or record pattern can cover completely.
  private void listClosedSets(String subject, ClassModel type) {
    type.findAttribute(Attributes.record())
        .map(record ->
            record.components().stream()
                .map(each -> text(Signature.of(each.descriptorSymbol())) + " " + each.name())
                .collect(joining(", ")))
        .ifPresent(components -> lines.add(subject + ": components (" + components + ")"));
    if (type.flags().has(ENUM)) {
      Stream<String> constants =
          type.fields().stream()
              .filter(field -> field.flags().has(ENUM))
              .map(field -> field.fieldName().stringValue());
      lines.add(subject + ": constants " + constants.sorted().collect(joining(", ")));
    }
    List<ClassModel> cases = cases(type).toList();
    if (!cases.isEmpty() && cases.stream().allMatch(this::isApi)) {
      Stream<String> names = cases.stream().map(each -> name(each.thisClass()));
      lines.add(subject + ": permits " + names.distinct().sorted().collect(joining(", ")));
    }
  }

  /// {@return the permitted subtypes} The subtypes of a hidden sealed type stand for that type.
  private Stream<ClassModel> cases(ClassModel type) {
    return type.findAttribute(Attributes.permittedSubclasses()).stream()
        .flatMap(permits -> permits.permittedSubclasses().stream())
        .map(entry -> classes.get(entry.asInternalName()))
        .flatMap(each -> !isApi(each) && isSealed(each) ? cases(each) : Stream.of(each));
  }

  /// {@return a type and its supertypes in this module, the superclasses first}
  private Stream<ClassModel> withSupertypes(ClassModel type) {
    return Stream.concat(
        Stream.of(type),
        supertypes(type).stream()
            .flatMap(parent -> Stream.ofNullable(classes.get(parent.className())))
            .flatMap(this::withSupertypes));
  }

  private boolean isApi(ClassModel type) {
    Optional<InnerClassInfo> nested = nesting(type);
    if (nested.isPresent()) {
      return isVisible(nested.get().flags())
          && nested
              .get()
              .outerClass()
              .filter(outer -> isApi(classes.get(outer.asInternalName())))
              .isPresent();
    }
    return isVisible(type.flags().flags()) && isExported(type.thisClass().asSymbol().packageName());
  }

  private boolean isExported(String name) {
    return module
        .map(info ->
            info.exports().stream()
                .filter(export -> export.exportsTo().isEmpty())
                .anyMatch(export -> export.exportedPackage().asSymbol().name().equals(name)))
        .orElse(!List.of(name.split("\\.")).contains("internal"));
  }

  private static Optional<InnerClassInfo> nesting(ClassModel type) {
    return type.findAttribute(Attributes.innerClasses()).stream()
        .flatMap(inner -> inner.classes().stream())
        .filter(info -> info.innerClass().name().equalsString(type.thisClass().asInternalName()))
        .findFirst();
  }

  private static boolean isVisible(Set<AccessFlag> flags) {
    return (flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED))
        && !flags.contains(AccessFlag.SYNTHETIC);
  }

  private static boolean isSealed(ClassModel type) {
    return type.findAttribute(Attributes.permittedSubclasses()).isPresent();
  }

  private static boolean isExtendable(ClassModel type) {
    return !type.flags().has(FINAL)
        && !isSealed(type)
        && (type.flags().has(INTERFACE) || hasConstructor(type));
  }

  private static boolean hasConstructor(ClassModel type) {
    return type.methods().stream()
        .anyMatch(
            each -> each.methodName().equalsString("<init>") && isVisible(each.flags().flags()));
  }

  private static String kind(ClassModel type) {
    if (type.flags().has(INTERFACE)) {
      return type.flags().has(ANNOTATION) ? "annotation" : "interface";
    }
    return nesting(type).filter(info -> !info.has(STATIC)).isPresent() ? "inner class" : "class";
  }

  private static ClassSignature signature(ClassModel type) {
    return type.findAttribute(Attributes.signature())
        .map(generic -> generic.asClassSignature())
        .orElseGet(() ->
            ClassSignature.of(
                Signature.ClassTypeSig.of(type.superclass().orElseThrow().asSymbol()),
                type.interfaces().stream()
                    .map(each -> Signature.ClassTypeSig.of(each.asSymbol()))
                    .toArray(Signature.ClassTypeSig[]::new)));
  }

  /// {@return the direct supertypes, without `Object`}
  private static List<Signature.ClassTypeSig> supertypes(ClassModel type) {
    List<Signature.ClassTypeSig> all = new ArrayList<>(signature(type).superinterfaceSignatures());
    all.addFirst(signature(type).superclassSignature());
    all.removeIf(each -> each.className().equals("java/lang/Object"));
    return all;
  }

  // --- the text of a line

  private static String text(FieldModel field) {
    Signature type =
        field
            .findAttribute(Attributes.signature())
            .map(generic -> generic.asTypeSignature())
            .orElse(Signature.of(field.fieldTypeSymbol()));
    return modifiers(field.flags().flags(), true)
        + (text(type) + " " + field.fieldName())
        + field
            .findAttribute(Attributes.constantValue())
            .map(value -> " = " + value.constant().constantValue())
            .orElse("");
  }

  private static String text(MethodModel method, boolean extendable) {
    MethodSignature signature =
        method
            .findAttribute(Attributes.signature())
            .map(generic -> generic.asMethodSignature())
            .orElse(MethodSignature.of(method.methodTypeSymbol()));
    Stream<String> thrown =
        signature.throwableSignatures().isEmpty()
            ? method.findAttribute(Attributes.exceptions()).stream()
                .flatMap(each -> each.exceptions().stream())
                .map(ApiListing::name)
            : signature.throwableSignatures().stream().map(ApiListing::text);
    return modifiers(method.flags().flags(), extendable)
        + (method.methodName() + typeParameters(signature.typeParameters()))
        + signature.arguments().stream().map(ApiListing::text).collect(joining(", ", "(", ")"))
        + (method.flags().has(AccessFlag.VARARGS) ? " varargs" : "")
        + (" -> " + text(signature.result()))
        + thrown.sorted().map(each -> " throws " + each).collect(joining());
  }

  /// {@return the name of a method and its erased parameters}
  private static String call(MethodModel method) {
    return method.methodName()
        + method.methodTypeSymbol().parameterList().stream()
            .map(each -> text(Signature.of(each)))
            .collect(joining(", ", "(", ")"));
  }

  private static String modifiers(Set<AccessFlag> flags, boolean withFinal) {
    return (flags.contains(AccessFlag.PROTECTED) ? "protected " : "")
        + (flags.contains(STATIC) ? "static " : "")
        + (withFinal && flags.contains(FINAL) ? "final " : "");
  }

  private static String typeParameters(List<Signature.TypeParam> parameters) {
    return parameters.isEmpty()
        ? ""
        : parameters.stream().map(ApiListing::text).collect(joining(", ", "<", ">"));
  }

  private static String text(Signature.TypeParam parameter) {
    String bounds =
        Stream.concat(parameter.classBound().stream(), parameter.interfaceBounds().stream())
            .map(ApiListing::text)
            .collect(joining(" & "));
    return parameter.identifier() + (bounds.equals("Object") ? "" : " extends " + bounds);
  }

  private static String text(Signature type) {
    return switch (type) {
      case Signature.BaseTypeSig base ->
          ClassDesc.ofDescriptor(base.signatureString()).displayName();
      case Signature.ArrayTypeSig array -> text(array.componentSignature()) + "[]";
      case Signature.TypeVarSig variable -> variable.identifier();
      case Signature.ClassTypeSig named ->
          named.outerType().map(outer -> text(outer) + ".").orElse("")
              + name(named.className())
              + (named.typeArgs().isEmpty()
                  ? ""
                  : named.typeArgs().stream()
                      .map(ApiListing::text)
                      .collect(joining(", ", "<", ">")));
    };
  }

  private static String text(Signature.TypeArg argument) {
    return switch (argument) {
      case Signature.TypeArg.Unbounded _ -> "?";
      case Signature.TypeArg.Bounded bounded ->
          switch (bounded.wildcardIndicator()) {
            case NONE -> text(bounded.boundType());
            case EXTENDS -> "? extends " + text(bounded.boundType());
            case SUPER -> "? super " + text(bounded.boundType());
          };
    };
  }

  private static String name(ClassEntry type) {
    return name(type.asInternalName());
  }

  private static String name(String internal) {
    return internal.replaceFirst("^java/lang/(?=[A-Z])", "").replace('/', '.');
  }
}
