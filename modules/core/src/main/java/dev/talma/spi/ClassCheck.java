package dev.talma.spi;

import dev.talma.internal.StartChecks;
import java.lang.reflect.Type;
import java.util.List;

/// Tells a starting system whether values of a class can be stored or sent. The codec provides this
/// service; programs do not implement it.
public interface ClassCheck {
  /// {@return a warning for each part of the type that works, but perhaps not as expected}
  ///
  /// @param type the type of the values
  /// @param place where the program uses the type, such as `the state of the actor type "cart"`
  /// @param isStored true for a store, false for other nodes
  /// @throws IllegalArgumentException if the type cannot be stored or sent
  List<String> check(Type type, String place, boolean isStored);

  /// Logs what is wrong with a type that a module will store, such as the input of a workflow.
  ///
  /// @param type the type of the values
  /// @param place as for [#check]
  static void report(Type type, String place) {
    StartChecks.report(type, place);
  }
}
