package dev.talma.admission;

/// Code that each new process runs by itself, and that cannot be parked: the initialization code of an
/// actor, or a page of a projection. If it has ended as many processes as a poison message, one process
/// does not run it, and the next one tries again.
///
/// @param name see [WorkGate.Item#name()]
/// @param id see [WorkGate.Item#id()]
/// @param kind names the code in messages
public record UnattendedWork(String name, String id, String kind) implements WorkGate.Item {
  @Override
  public WorkGate.Past past() {
    return WorkGate.Past.OLD;
  }

  @Override
  public WorkGate.Demand demand() {
    return WorkGate.Demand.NONE;
  }

  /// No concurrency limit may hold it back, because callers may wait for it.
  @Override
  public boolean isNested() {
    return true;
  }
}
