package dev.talma.codec.format.types;

import dev.talma.codec.format.types.BeanShape.Bean;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/// Inserts the initial values of new properties into the text of older classes. Jackson passes null or
/// zero to a creator for a property that the text lacks. So with `@AllArgsConstructor`, a new field
/// `limit = 100` would be 0, unless `{"name":"ada"}` becomes `{"name":"ada","limit":100}`.
public final class InitialValues {
  private static final JsonFactory FACTORY =
      JsonFactory.builder().disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES).build();

  private final char[] text;
  private final JsonParser in;
  private final BiPredicate<Bean, String> isWanted;
  private final StringBuilder result = new StringBuilder(0);

  /// How many characters of the text are in the result.
  private int copied;

  private InitialValues(char[] text, JsonParser in, BiPredicate<Bean, String> isWanted) {
    this.text = text;
    this.in = in;
    this.isWanted = isWanted;
  }

  /// {@return a text with the initial values of the properties that it lacks}
  ///
  /// @param isWanted gets each such property of a bean that has a creator
  public static String insert(BeanShape shape, String text, BiPredicate<Bean, String> isWanted) {
    char[] chars = text.toCharArray();
    try (JsonParser in = parser(chars, 0)) {
      var values = new InitialValues(chars, in, isWanted);
      in.nextToken();
      values.visit(shape);
      return values.copied == 0
          ? text
          : values.result.append(text, values.copied, text.length()).toString();
    } catch (JacksonException _) {
      return text; // the mapper reports it
    }
  }

  /// {@return a function that completes the texts of other nodes} No history says which properties are
  /// new. So a property is new if the current classes would have written it.
  static UnaryOperator<String> forMessages(SubstituteConversion conversion) {
    Set<Bean> beans = new HashSet<>();
    conversion.shape.collect(beans);
    Map<Bean, Set<String>> lost = new HashMap<>();
    beans.forEach(it -> lost.put(it, lostInCreator(it)));
    lost.values().removeIf(Set::isEmpty);
    if (lost.isEmpty()) {
      return UnaryOperator.identity();
    }
    BiPredicate<Bean, String> isLost = (bean, it) -> lost.getOrDefault(bean, Set.of()).contains(it);
    return text -> {
      Set<List<Object>> lacking = lacking(conversion.shape, text, isLost);
      if (lacking.isEmpty()) {
        return text;
      }
      conversion
          .rewrite(text)
          .ifPresent(own -> lacking.removeAll(lacking(conversion.shape, own, isLost)));
      return insert(conversion.shape, text, (bean, it) -> lacking.contains(List.of(bean, it)));
    };
  }

  private static Set<List<Object>> lacking(
      BeanShape shape, String text, BiPredicate<Bean, String> counts) {
    Set<List<Object>> all = new HashSet<>();
    String _ =
        insert(
            shape,
            text,
            (bean, name) -> {
              if (counts.test(bean, name)) {
                all.add(List.of(bean, name));
              }
              return false;
            });
    return all;
  }

  /// {@return the properties with an initial value for which the creator has no value of its own}
  private static Set<String> lostInCreator(Bean bean) {
    Set<String> names = new HashSet<>(of(bean).keySet());
    if (!names.isEmpty()) {
      Optional<Map<String, String>> blank = bean.blank.get().map(InitialValues::properties);
      names.removeIf(name ->
          blank
              .map(it -> !it.getOrDefault(name, "").matches("null|false|0|0\\.0"))
              .orElse(bean.sparse.contains(name)));
    }
    return names;
  }

  /// Whether a property has an initial value, and `@JsonInclude` leaves out its null. Then a text cannot
  /// show whether the property is new or null.
  public static boolean isAmbiguous(Bean bean, String property) {
    return of(bean).containsKey(property)
        && bean.blank.get().filter(it -> !properties(it).containsKey(property)).isPresent();
  }

  /// {@return the JSON of each property of a new bean that is not null; none if Jackson needs no help}
  private static Map<String, String> of(Bean bean) {
    Map<String, String> all =
        properties(bean.initial == null ? "{}" : bean.initial.get().orElse("{}"));
    all.values().removeIf("null"::equals);
    return all;
  }

  private static Map<String, String> properties(String object) {
    Map<String, String> all = new LinkedHashMap<>();
    try (JsonParser in = parser(object.toCharArray(), 0)) {
      boolean hasMore = in.nextToken() == JsonToken.START_OBJECT && in.nextName() != null;
      while (hasMore) {
        String name = in.currentName();
        in.nextToken();
        int start = offset(in);
        in.skipChildren();
        hasMore = in.nextToken() == JsonToken.PROPERTY_NAME;
        all.put(name, object.substring(start, offset(in)).strip().replaceFirst(",$", ""));
      }
    }
    return all;
  }

  /// Begins at the first token of a value, and ends at its last token.
  private void visit(BeanShape shape) {
    JsonToken first = in.currentToken();
    switch (shape) {
      case BeanShape.Many(BeanShape element, _) when first.isStructStart() ->
          visitParts(element, false);
      case BeanShape.Choice choice when first.isStructStart() -> visit(choice);
      case Bean bean when first == JsonToken.START_OBJECT -> visit(bean);
      default -> in.skipChildren();
    }
  }

  private void visitParts(BeanShape shape, boolean hasIds) {
    BeanShape next = hasIds ? BeanShape.Leaf.OTHER : shape;
    for (JsonToken token = in.nextToken(); !token.isStructEnd(); token = in.nextToken()) {
      if (token.isStructStart()) {
        visit(next);
      } else if (hasIds && shape instanceof BeanShape.Choice choice) {
        next = choice.byId().apply(in.getString());
      }
    }
  }

  private void visit(BeanShape.Choice choice) {
    if (choice.isWrapped() || in.currentToken() == JsonToken.START_ARRAY) {
      visitParts(choice, true);
      return;
    }
    BeanShape chosen = BeanShape.Leaf.OTHER;
    try (JsonParser ahead = parser(text, offset(in))) {
      ahead.nextToken();
      for (String name = ahead.nextName(); name != null; name = ahead.nextName()) {
        if (ahead.nextToken() == JsonToken.VALUE_STRING && name.equals(choice.property())) {
          chosen = choice.byId().apply(ahead.getString());
          break;
        }
        ahead.skipChildren();
      }
    }
    visit(chosen);
  }

  private void visit(Bean bean) {
    Set<String> names = new HashSet<>();
    for (String name = in.nextName(); name != null; name = in.nextName()) {
      names.add(name);
      in.nextToken();
      visit(bean.stored.getOrDefault(bean.former.getOrDefault(name, name), BeanShape.Leaf.OTHER));
    }
    if (bean.initial == null || names.containsAll(bean.stored.keySet())) {
      return;
    }
    List<String> wanted =
        bean.lackingIn(names).stream().filter(it -> isWanted.test(bean, it)).toList();
    Map<String, String> initial = wanted.isEmpty() ? Map.of() : of(bean); // an own id for each bean
    String comma = names.isEmpty() ? "" : ",";
    for (String name : wanted) {
      if (initial.containsKey(name)) {
        result.append(text, copied, offset(in) - copied);
        copied = offset(in);
        String quoted = name.replace("\\", "\\\\").replace("\"", "\\\"");
        result.append(comma).append('"').append(quoted).append("\":").append(initial.get(name));
        comma = ",";
      }
    }
  }

  private static JsonParser parser(char[] text, int start) {
    return FACTORY.createParser(ObjectReadContext.empty(), text, start, text.length - start);
  }

  private static int offset(JsonParser in) {
    return (int) in.currentTokenLocation().getCharOffset();
  }
}
