package dev.talma.codec.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/// The source of a random record class, and random changes of it. Each field has a hidden id that
/// survives all changes, so a test knows which value belongs into which field.
final class RandomRecord {
  /// The value that a constructor for older data gives to a new number.
  static final String DEFAULT = "7";

  private static final List<String> TYPES =
      List.of("int", "long", "long", "Long", "String", "Optional<String>", "List<Long>");

  final List<Field> fields = new ArrayList<>();

  /// Whether all changes are of a kind that must be accepted.
  boolean isHarmless = true;

  private final Random random;
  private final List<String> removed = new ArrayList<>();
  private final List<Field> former;
  private String constructor = "";
  private int nextId = 1;

  /// @param knownAs the former name; empty if there is none, or if it is not declared
  record Field(int id, String name, String type, String knownAs) {}

  RandomRecord(Random random) {
    this.random = random;
    this.former = List.of();
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      fields.add(fresh());
    }
  }

  /// Makes the next version of a record.
  RandomRecord(RandomRecord old) {
    this.random = old.random;
    this.former = old.fields;
    this.nextId = old.nextId;
    fields.addAll(old.fields);
    for (int i = random.nextInt(3); i > 0 && !fields.isEmpty(); i--) {
      change(random.nextInt(fields.size()));
    }
    if (random.nextBoolean()) {
      addConstructor();
    }
  }

  private Field fresh() {
    int id = nextId++;
    return new Field(id, "f" + id, TYPES.get(random.nextInt(TYPES.size())), "");
  }

  boolean isNew(Field field) {
    return former.stream().noneMatch(each -> each.id == field.id);
  }

  private void change(int place) {
    Field field = fields.get(place);
    String stored = "f" + field.id;
    switch (random.nextInt(9)) {
      case 0, 1, 2 -> {
        Field added = fresh();
        fields.add(random.nextInt(fields.size() + 1), added);
        isHarmless &= !added.type.equals("String");
      }
      case 3 -> removed.add("\"f" + fields.remove(place).id + "\"");
      case 4 -> {
        fields.remove(place);
        isHarmless = false;
      }
      case 5 -> fields.set(place, new Field(field.id, "k" + field.id, field.type, stored));
      case 6 -> {
        fields.set(place, new Field(field.id, "r" + field.id, field.type, ""));
        isHarmless = false;
      }
      case 7 -> Collections.shuffle(fields, random);
      default -> {
        fields.set(place, new Field(field.id, field.name, fresh().type, field.knownAs));
        isHarmless = false;
      }
    }
  }

  /// Adds a constructor that lacks one field. Sometimes, it also changes a number.
  private void addConstructor() {
    if (fields.size() < 2) {
      return;
    }
    Field omitted = fields.get(random.nextInt(fields.size()));
    boolean computes = random.nextInt(3) == 0;
    isHarmless &= !computes;
    List<String> parameters = new ArrayList<>();
    List<String> arguments = new ArrayList<>();
    for (Field each : fields) {
      if (each.equals(omitted)) {
        arguments.add(expression(each.type, DEFAULT));
      } else {
        parameters.add(each.type + " p" + each.id);
        arguments.add("p" + each.id + (computes && each.type.equals("long") ? " * 100" : ""));
      }
    }
    constructor =
        "%s(" + String.join(", ", parameters) + ") { this(" + String.join(", ", arguments) + "); }";
  }

  /// {@return the source of the record}
  String source(String name) {
    String components =
        fields.stream()
            .map(it ->
                (it.knownAs.isEmpty() ? "" : "@KnownAs(\"" + it.knownAs + "\") ")
                    + it.type
                    + " "
                    + it.name)
            .collect(Collectors.joining(", "));
    return "@Removed({%s}) record %s(%s) { %s }"
        .formatted(String.join(", ", removed), name, components, constructor.formatted(name));
  }

  /// {@return the source of a value whose fields contain `base` plus their id}
  String value(String name, int base) {
    return fields.stream()
        .map(it -> expression(it.type, String.valueOf(base + it.id)))
        .collect(Collectors.joining(", ", "new " + name + "(", ")"));
  }

  private static String expression(String type, String number) {
    return switch (type) {
      case "int" -> number;
      case "String" -> "\"" + number + "\"";
      case "Optional<String>" -> "Optional.of(\"" + number + "\")";
      case "List<Long>" -> "List.of(" + number + "L)";
      default -> number + "L";
    };
  }
}
