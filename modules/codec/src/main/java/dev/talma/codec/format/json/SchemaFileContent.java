package dev.talma.codec.format.json;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The content of a [dev.talma.codec.SchemaFile]: for each actor type a list of versions, oldest
/// first. A version has the field `store` with its [ActorTypeStoredSchema], and the field `nodes`
/// with its [ActorTypeWireSchema]. Each of the two can be missing.
public final class SchemaFileContent {
  private static final String STORE = "store";
  private static final String NODES = "nodes";

  private final Map<String, JsonNode> types;
  private boolean hasChanged;

  /// Reads a file.
  ///
  /// @param text the content of the file
  /// @throws MalformedException if the text is no JSON object
  public SchemaFileContent(String text) {
    this.types = new TreeMap<>(SchemaCompatibility.fields(JsonText.parse(text)));
  }

  /// {@return whether a version was added}
  public boolean hasChanged() {
    return hasChanged;
  }

  /// {@return the content of the file}
  public String text() {
    return JsonText.write(new Fields(types)) + "\n";
  }

  /// Adds the present version of a type, unless it is known or refused.
  ///
  /// @return why it is refused
  ///
  /// @param type the type
  /// @param withNodes whether the version must also fit nodes with the former versions
  /// @throws MalformedException if the entry of the type is invalid
  public Optional<String> add(ActorType<?> type, boolean withNodes) {
    if (!(types.getOrDefault(type.name(), new Items(List.of())) instanceof Items(var versions))) {
      throw new MalformedException("the entry " + type.name() + " is no array");
    }
    Map<String, JsonNode> present = new LinkedHashMap<>();
    Optional<String> problem = Optional.empty();
    if (type.isDurable()) {
      ActorJsonCodec json = new ActorJsonCodec(type, new NoReferences());
      present.put(STORE, JsonText.parse(json.schema()));
      problem = storeProblem(json, versions);
      if (type.companion().isEmpty()) { // the messages of a workflow's actor are not the program's
        problem = problem.or(() -> removal(json, versions));
      }
    }
    if (withNodes) {
      ActorTypeWireSchema schema = ActorTypeWireSchema.of(type);
      present.put(NODES, schema.json());
      problem = problem.or(() -> nodeProblem(schema, versions));
    }
    boolean isKnown =
        versions.stream()
            .anyMatch(
                it -> SchemaCompatibility.fields(it).entrySet().containsAll(present.entrySet()));
    if (problem.isEmpty() && !isKnown && !present.isEmpty()) {
      List<JsonNode> all = new ArrayList<>(versions);
      all.add(new Fields(present));
      types.put(type.name(), new Items(all));
      hasChanged = true;
    }
    return problem.map(why -> "Actor type \"" + type.name() + "\": " + why);
  }

  private static Optional<String> storeProblem(ActorJsonCodec json, List<JsonNode> versions) {
    List<String> schemas = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < versions.size(); i++) {
      JsonNode schema = SchemaCompatibility.fields(versions.get(i)).get(STORE);
      if (schema != null && !schemas.contains(JsonText.write(schema))) {
        schemas.add(JsonText.write(schema));
        numbers.add(i + 1);
      }
    }
    return json.history(schemas)
        .problem()
        .map(it ->
            ("a store with data of version %d would refuse the classes. %s. If that version was"
                    + " never deployed, delete it from the file")
                .formatted(numbers.get(it.schema()), it.sentence()));
  }

  /// Compares new classes with the latest version alone. So a removal is reported once, and classes
  /// that are in the file already keep passing.
  private static Optional<String> removal(ActorJsonCodec json, List<JsonNode> versions) {
    List<JsonNode> schemas =
        versions.stream()
            .flatMap(it -> Stream.ofNullable(SchemaCompatibility.fields(it).get(STORE)))
            .toList();
    return schemas.isEmpty()
            || schemas.stream()
                .map(BeanHistory::withoutMarks)
                .anyMatch(BeanHistory.withoutMarks(JsonText.parse(json.schema()))::equals)
        ? Optional.empty()
        : json.removal(schemas.getLast());
  }

  private static Optional<String> nodeProblem(
      ActorTypeWireSchema present, List<JsonNode> versions) {
    for (int i = 0; i < versions.size(); i++) {
      JsonNode older = SchemaCompatibility.fields(versions.get(i)).get(NODES);
      Optional<String> mismatch =
          older == null ? Optional.empty() : present.misfit(ActorTypeWireSchema.read(older));
      if (mismatch.isPresent()) {
        return Optional.of(
            ("a node with version %d would refuse data. %s. If that version never runs beside the"
                    + " present classes, delete its field \"%s\" from the file")
                .formatted(i + 1, mismatch.get(), NODES));
      }
    }
    return Optional.empty();
  }

  /// The check converts no values, so it needs no references.
  static final class NoReferences implements References {
    @Override
    public ActorId identify(ActorRef<?> reference) {
      throw new IllegalStateException("The check of schemas writes no values");
    }

    @Override
    public ActorRef<?> refer(ActorId actor) {
      throw new IllegalStateException("The check of schemas reads no values");
    }
  }
}
