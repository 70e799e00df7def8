package dev.talma.workflow.internal.type;

import dev.talma.ActorType;
import dev.talma.durable.Storage;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Failure;
import java.lang.invoke.MethodType;

/// Converts the values of one workflow type in one system. The exceptions are those of
/// [Storage#codec] and [ValueCodec].
public record WorkflowCodecs(Storage storage, ActorType<?> owner) {
  /// The greatest length of a value. A result stands in the state as an escaped string, which the
  /// store must still accept.
  private static final int LONGEST = 8 * 1024 * 1024;

  public <T> ValueCodec<T> of(ValueType<T> type) {
    return storage.codec(owner, type.name(), type);
  }

  /// {@return the codec for a class of this module} Its values keep the name that they had in the
  /// public package.
  public <T> ValueCodec<T> own(Class<T> type) {
    return storage.codec(owner, storedName(type), ValueType.of(type));
  }

  static String storedName(Class<?> own) {
    return "dev.talma.workflow" + own.getName().substring(own.getPackageName().length());
  }

  public <T> Encoded write(ValueType<T> type, T value) {
    return bounded(type.name(), of(type), value);
  }

  /// As [#write(ValueType, Object)], for a value that a workflow has made, and so follows its effects.
  public <T> Encoded writeResult(ValueType<T> type, T value) {
    return bounded(type.name(), of(type).forResults(), value);
  }

  /// Stops at the limit, because the JSON of a huge value could fill the heap.
  public static <T> Encoded bounded(String type, ValueCodec<T> codec, T value) {
    return new Encoded(type, codec.writeUpTo(value, LONGEST).orElseThrow(() -> tooLong(type)));
  }

  private static IllegalArgumentException tooLong(String type) {
    return new IllegalArgumentException(
        "A %s has too many characters as JSON: a workflow stores up to %,d. Keep large data elsewhere, and pass its key"
            .formatted(type, LONGEST));
  }

  public static Encoded checked(String type, String json) {
    if (json.length() > LONGEST) {
      throw tooLong(type);
    }
    return new Encoded(type, json);
  }

  public <T> T read(ValueType<T> type, Encoded value) {
    return storage.codec(owner, value.type(), type).read(value.json());
  }

  /// As [#read], for the function of a workflow, which has to get the same value at each replay.
  public <T> T replay(ValueType<T> type, Encoded value) {
    return storage.codec(owner, value.type(), type).readRepeatably(value.json());
  }

  public Encoded write(Failure failure) {
    return new Encoded(Encoded.FAILED, own(Failure.class).write(failure));
  }

  public Encoded skipped(String request) {
    return new Encoded(Encoded.SKIPPED, of(ValueType.of(String.class)).write(request));
  }

  public Failure failure(Encoded value) {
    return own(Failure.class).read(value.json());
  }

  /// {@return the class of a type's values} `Int::class.java` of Kotlin is the primitive class.
  @SuppressWarnings("unchecked") // int.class is a Class<Integer>
  public static <T> Class<T> boxed(Class<T> type) {
    return (Class<T>) MethodType.methodType(type).wrap().returnType();
  }
}
