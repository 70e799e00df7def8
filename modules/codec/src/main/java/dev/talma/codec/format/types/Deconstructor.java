package dev.talma.codec.format.types;

import java.lang.reflect.Type;
import java.util.List;
import java.util.function.BiFunction;

/// Takes apart a class that the codec treats as a record.
public interface Deconstructor {
  /// {@return the components, in their order}
  ///
  /// @param resolve converts the type and the name of a component
  List<LocalRecord.Component> components(BiFunction<Type, String, JavaType> resolve);

  /// {@return the constructor that takes all components, then those that take some of them}
  List<LocalRecord.Creator> constructors();
}
