package dev.talma.codec.format.json;

import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.TypeGraphWalker;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.durable.References;
import dev.talma.plumbing.ClassCheck;
import dev.talma.plumbing.Values;
import dev.talma.spi.PlainText;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Converts the keys of timers, and the names and contents of timeouts, for a move to another node. The
/// [form][UndeclaredValueFormat] is that of the store. But another node must not choose the class that this
/// node loads and constructs, so a name is only compared with [the classes that the actor's code
/// uses][UsedClasses].
///
/// *Threading*: any thread.
final class MovedValues implements ClassCheck.MovedValueCodec {
  private final UndeclaredValueFormat format;

  MovedValues(References references) {
    this.format = new UndeclaredValueFormat(type -> ActorJsonCodec.ofValues(type, references));
  }

  @Override
  public String write(Object value) {
    return attempt(() -> json(value));
  }

  private String json(Object value) {
    Class<?> type = Values.declaredClass(value);
    if (!type.isRecord()) { // a key may be a connection, which Jackson must not even inspect
      var walker = new TypeGraphWalker(UnaryOperator.identity(), false);
      walker.mayUseJackson = it -> it != type;
      var _ = walker.type(type, "the value");
    }
    return UndeclaredValueFormat.line(format.write(value));
  }

  @Override
  public Object read(String text, Class<?> code) {
    return read(text, name -> UsedClasses.find(code, name).orElseThrow(() -> unused(name, code)));
  }

  private Object read(String text, Function<String, Class<?>> classes) {
    return attempt(() -> format.read(JsonText.parse(text), classes));
  }

  /// No failure of one value may end a move.
  private static <T> T attempt(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (RuntimeException | LinkageError e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static MalformedException unused(String name, Class<?> code) {
    return new MalformedException(
        "The code of %s does not use the class %s. Match on that class where the machine handles the timeout"
            .formatted(TypeNormalizer.name(code), PlainText.of(name)));
  }

  /// See [ClassCheck#textOfKey]. The copy shows a class that is compared by identity, and a converter
  /// that encrypts with a random salt.
  Optional<String> textOfKey(Object key) {
    try {
      String text = write(key);
      Object copy = read(text, _ -> Values.declaredClass(key));
      return copy.equals(key) && write(copy).equals(text) ? Optional.of(text) : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
