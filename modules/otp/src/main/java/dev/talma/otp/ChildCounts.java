package dev.talma.otp;

/// The numbers of a supervisor's children at one moment. Immutable. Two instances are never equal.
public final class ChildCounts {
  private final int active;
  private final int supervisors;
  private final int workers;

  ChildCounts(int active, int supervisors, int workers) {
    this.active = active;
    this.supervisors = supervisors;
    this.workers = workers;
  }

  /// {@return the number of children, whether they run or not}
  public int specs() {
    return supervisors + workers;
  }

  /// {@return the number of children that run}
  public int active() {
    return active;
  }

  /// {@return the number of children that are supervisors, whether they run or not}
  public int supervisors() {
    return supervisors;
  }

  /// {@return the number of children that are not supervisors, whether they run or not}
  public int workers() {
    return workers;
  }

  /// {@return the numbers, such as `3 specs, 2 active, 1 supervisors, 2 workers`}
  @Override
  public String toString() {
    return "%d specs, %d active, %d supervisors, %d workers"
        .formatted(specs(), active, supervisors, workers);
  }
}
