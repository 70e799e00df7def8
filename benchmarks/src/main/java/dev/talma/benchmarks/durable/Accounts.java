package dev.talma.benchmarks.durable;

/// The accounts of the benchmark. Each account is a durable actor.
interface Accounts extends AutoCloseable {
  /// The number of accounts. Each account has one caller.
  int COUNT = 1_000;

  /// Adds 1 to an account. {@return the number of changes of this account} The change is on disk
  /// when the method returns.
  long change(int account);

  /// Waits until the changes of an account have had all their effects. The time counts.
  ///
  /// @param changes the last result of [#change]
  default void finish(int account, long changes) {}

  @Override
  default void close() {}
}
