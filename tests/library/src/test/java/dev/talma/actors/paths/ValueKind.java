package dev.talma.actors.paths;

/// The class of an actor's state, and that of all other values of a case.
enum ValueKind {
  IMMUTABLE,
  MUTABLE,
  BEAN,
  /// The state is immutable, and all other values are mutable.
  MIXED;

  Bag newState() {
    return this == MIXED ? Bag.of() : newValue();
  }

  Bag newValue() {
    return switch (this) {
      case IMMUTABLE -> Bag.of();
      case MUTABLE, MIXED -> Bag.mutable();
      case BEAN -> new Bag.Bean();
    };
  }
}
