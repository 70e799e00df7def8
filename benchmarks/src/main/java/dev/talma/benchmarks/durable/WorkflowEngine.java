package dev.talma.benchmarks.durable;

/// Runs workflows of three steps. Each engine stores the start, each step before the next one, and
/// the end.
interface WorkflowEngine extends AutoCloseable {

  /// Starts a workflow whose name is its input, and waits for its stored result. Each step appends
  /// a `+`.
  String run(String name);

  /// {@return an SQL query for the number of workflows that have ended with a result}
  String countOfResults();

  /// Waits until the engine has no work left in the background.
  default void rest() {}

  @Override
  void close();
}
