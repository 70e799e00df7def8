package dev.talma.otp;

/// Decides which children a [Supervisor] restarts after the crash of a child.
public enum Strategy {
  /// Restarts only the child that has crashed. Use this strategy for children that are independent.
  ONE_FOR_ONE,

  /// Restarts all children. Use this strategy for children that need each other.
  ONE_FOR_ALL,

  /// Restarts the child that has crashed, and the children that started after it. Use this strategy
  /// if each child needs the children that started before it.
  REST_FOR_ONE
}
