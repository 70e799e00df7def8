package dev.talma.codec.format.json;

import dev.talma.codec.format.types.IgnoredFields;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalShape;
import dev.talma.codec.format.types.Refusal;
import dev.talma.codec.format.types.TypeWalk;
import dev.talma.codec.format.wire.ValueTransfer;
import dev.talma.spi.ClassCheck;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Tells a starting system which classes the codec refuses.
public final class CodecCheck implements ClassCheck {
  /// Called by the service loader.
  public CodecCheck() {}

  @Override
  public Optional<Transfer> transfer(Type type) {
    return Optional.of(new ValueTransfer(type));
  }

  @Override
  public List<String> check(Type type, String place, boolean isStored) {
    TypeWalk walk = new TypeWalk(UnaryOperator.identity(), !isStored);
    try {
      JavaType found = walk.type(type, place);
      if (!isStored) {
        return List.of();
      }
      var _ = new JsonConverters(new KnownSchemas.NoReferences()).of(found, place);
    } catch (IllegalArgumentException e) {
      throw Refusal.in(place, e);
    }
    List<String> warnings = new ArrayList<>(walk.warnings);
    for (LocalShape each : walk.shapes().values()) {
      if (each instanceof LocalRecord record) {
        IgnoredFields.of(record).forEach(warnings::add);
      }
    }
    return warnings;
  }
}
