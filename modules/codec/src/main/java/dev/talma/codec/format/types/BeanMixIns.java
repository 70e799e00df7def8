package dev.talma.codec.format.types;

import dev.talma.codec.Stored;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets Talma's copy of a mapper see the fields with [Stored]. It gives their class a mix-in with
/// `@JsonIgnore(false) @JsonProperty`, which needs no class of Jackson at compile time. For the
/// lean mapper of [CheckedBeanWriter], the mix-in also gives each computed or
/// [lazy][LazyGetters] getter `@JsonIgnore`, and the field of a lazy getter takes the getter's place.
final class BeanMixIns extends ClassLoader {
  private static final String IGNORE = "com.fasterxml.jackson.annotation.JsonIgnore";
  private static final String PROPERTY = "com.fasterxml.jackson.annotation.JsonProperty";

  private final Class<?> bean;

  private BeanMixIns(@Nullable ClassLoader jackson, Class<?> bean) {
    super(jackson);
    this.bean = bean;
  }

  /// The parameters of a builder's methods can be classes of the program.
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    return Class.forName(name, false, bean.getClassLoader());
  }

  /// {@return a `MixInResolver`}
  ///
  /// @param own returns the program's mix-in for a class, which comes first, or null
  /// @param isLean whether computed getters get `@JsonIgnore`
  static Object resolver(
      Class<?> type, Function<Object, ? extends @Nullable Object> own, boolean isLean) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "findMixInClassFor" ->
                  own.apply(arguments[0]) instanceof Class<?> chosen
                      ? chosen
                      : new BeanMixIns(type.getClassLoader(), (Class<?>) arguments[0])
                          .define(isLean);
              case "hasMixIns" -> true;
              case "copy", "snapshot" -> proxy;
              default -> method.invoke(own, arguments); // a method of Object
            });
  }

  private @Nullable Class<?> define(boolean isLean) {
    Map<Method, List<Field>> lazy = isLean ? LazyGetters.declaredBy(bean) : Map.of();
    List<Field> fields =
        Stream.concat(
                storedFields(bean).stream(),
                Stream.of(bean.getDeclaredFields())
                    .filter(it -> isWrittenByOneOf(lazy.keySet(), it)))
            .distinct()
            .toList();
    Map<Method, Field> setters = settersOfBuilder();
    List<Method> computed =
        isLean && JacksonBridge.isBean(bean)
            ? Stream.of(bean.getDeclaredMethods())
                .filter(it -> isComputed(it) || lazy.containsKey(it))
                .toList()
            : List.of();
    if (fields.isEmpty() && setters.isEmpty() && computed.isEmpty()) {
      return null;
    }
    var ignore = RuntimeVisibleAnnotationsAttribute.of(Annotation.of(ClassDesc.of(IGNORE)));
    byte[] bytes =
        ClassFile.of()
            .build(
                ClassDesc.of("StoredFields"),
                type -> {
                  type.withFlags(ClassFile.ACC_PUBLIC | ClassFile.ACC_ABSTRACT);
                  fields.forEach(each ->
                      type.withField(
                          each.getName(),
                          ConstantDescs.CD_Object,
                          field -> field.with(annotations(each))));
                  setters.forEach((each, field) ->
                      type.withMethod(
                          each.getName(),
                          MethodType.methodType(Object.class, each.getParameterTypes())
                              .describeConstable()
                              .orElseThrow(),
                          ClassFile.ACC_PUBLIC | ClassFile.ACC_ABSTRACT,
                          method -> method.with(annotations(field))));
                  computed.forEach(each ->
                      type.withMethod(
                          each.getName(),
                          MethodTypeDesc.of(ConstantDescs.CD_Object),
                          ClassFile.ACC_PUBLIC | ClassFile.ACC_ABSTRACT,
                          method -> method.with(ignore)));
                });
    return defineClass(null, bytes, 0, bytes.length);
  }

  /// Whether the lean text can do without a getter: its field takes its place under the same property, or
  /// nothing reads that property.
  static boolean canHide(Method getter) {
    return !isRead(getter)
        || Stream.of(getter.getDeclaringClass().getDeclaredFields())
            .anyMatch(it -> isWrittenByOneOf(Set.of(getter), it));
  }

  /// Whether a setter takes the property of a getter, or a field or parameter with `@JsonProperty`.
  private static boolean isRead(Method getter) {
    String name = getter.getName().replaceFirst("^(get|is)", "");
    Class<?> bean = getter.getDeclaringClass();
    return Stream.of(bean.getMethods()).anyMatch(it -> it.getName().equalsIgnoreCase("set" + name))
        || Stream.<AnnotatedElement>concat(
                OptionalLibraryReflection.instanceFields(bean),
                Stream.of(bean.getDeclaredConstructors())
                    .flatMap(it -> Stream.of(it.getParameters())))
            .flatMap(it -> OptionalLibraryReflection.annotation(it, PROPERTY).stream())
            .anyMatch(it ->
                name.equalsIgnoreCase((String) OptionalLibraryReflection.element(it, "value")));
  }

  private static boolean isWrittenByOneOf(Set<Method> getters, Field field) {
    return getters.stream().anyMatch(it -> OptionalLibraryReflection.isGetter(it, field))
        && !Modifier.isTransient(field.getModifiers())
        && !IgnoredFields.isIgnored(field)
        && BeanAdvice.element(field, "JsonProperty", "access").noneMatch("WRITE_ONLY"::equals);
  }

  private static List<Field> storedFields(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(it -> it.isAnnotationPresent(Stored.class))
        .toList();
  }

  /// {@return the methods of a builder that set the stored fields of its outer class} `@Jacksonized`
  /// copies the `@JsonIgnore` or `READ_ONLY` of a field to such a method.
  private Map<Method, Field> settersOfBuilder() {
    Map<Method, Field> all = new HashMap<>();
    Class<?> outer = bean.getSimpleName().endsWith("Builder") ? bean.getDeclaringClass() : null;
    for (Field field : outer == null ? List.<Field>of() : storedFields(outer)) {
      Stream.of(bean.getDeclaredMethods())
          .filter(it -> it.getName().equals(field.getName()) && !it.isSynthetic())
          .filter(it -> it.getParameterCount() == 1)
          .forEach(it -> all.put(it, field));
    }
    return all;
  }

  static boolean hasComputedGetter(Class<?> type) {
    return Stream.concat(
            Stream.of(type.getMethods()),
            OptionalLibraryReflection.lineage(type)
                .flatMap(it -> Stream.of(it.getDeclaredMethods())))
        .anyMatch(it -> JacksonBridge.isBean(it.getDeclaringClass()) && isComputed(it));
  }

  /// A wrong answer costs only time, because each text is read back.
  private static boolean isComputed(Method getter) {
    String name = getter.getName().replaceFirst("^(get|is)", "").toLowerCase(Locale.ROOT);
    Class<?> bean = getter.getDeclaringClass();
    return getter.getParameterCount() == 0
        && name.length() < getter.getName().length()
        && (getter.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT)) == 0
        && !getter.isSynthetic()
        && OptionalLibraryReflection.annotation(getter, IGNORE)
            .filter(it -> OptionalLibraryReflection.element(it, "value").equals(true))
            .isEmpty()
        && !isRead(getter)
        && OptionalLibraryReflection.lineage(bean)
            .flatMap(it -> Stream.of(it.getDeclaredFields()))
            .map(it -> it.getName().replace("_", "").toLowerCase(Locale.ROOT))
            .noneMatch(it -> it.equals(name) || it.equals("is" + name));
  }

  private static RuntimeVisibleAnnotationsAttribute annotations(Field field) {
    String name =
        OptionalLibraryReflection.annotation(field, PROPERTY)
            .or(() ->
                OptionalLibraryReflection.getter(field)
                    .flatMap(it -> OptionalLibraryReflection.annotation(it, PROPERTY)))
            .map(it -> (String) OptionalLibraryReflection.element(it, "value"))
            .orElse("");
    return RuntimeVisibleAnnotationsAttribute.of(
        Annotation.of(ClassDesc.of(IGNORE), AnnotationElement.ofBoolean("value", false)),
        Annotation.of(ClassDesc.of(PROPERTY), AnnotationElement.ofString("value", name)));
  }
}
