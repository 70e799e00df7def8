package dev.talma.codec.format.types;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads a message in the wire format of Protocol Buffers, which Kotlin's metadata have.
final class KotlinMetadataProtobufReader {
  private final Map<Integer, Integer> numbers = new HashMap<>();
  private final Map<Integer, List<byte[]>> blocks = new HashMap<>();

  /// Reads the rest of the input.
  KotlinMetadataProtobufReader(ByteInput in) {
    while (in.remaining() > 0) {
      int key = in.varint();
      switch (key & 7) {
        case 0 -> numbers.put(key >>> 3, (int) in.varlong());
        case 1 -> in.fixedLong();
        case 2 -> blocks.computeIfAbsent(key >>> 3, _ -> new ArrayList<>()).add(in.bytes());
        case 5 -> in.fixedInt();
        default -> throw new MalformedException("a field has the unknown key " + key);
      }
    }
  }

  int number(int field, int absent) {
    return numbers.getOrDefault(field, absent);
  }

  List<Integer> packedNumbers(int field) {
    List<Integer> result = new ArrayList<>();
    for (byte[] block : blocks.getOrDefault(field, List.of())) {
      ByteInput in = ByteInput.of(block);
      while (in.remaining() > 0) {
        result.add(in.varint());
      }
    }
    return result;
  }

  List<KotlinMetadataProtobufReader> messages(int field) {
    return blocks.getOrDefault(field, List.of()).stream()
        .map(block -> new KotlinMetadataProtobufReader(ByteInput.of(block)))
        .toList();
  }

  /// @throws MalformedException if the field is absent
  KotlinMetadataProtobufReader message(int field) {
    return messages(field).stream()
        .findFirst()
        .orElseThrow(() -> new MalformedException("the field " + field + " is missing"));
  }
}
