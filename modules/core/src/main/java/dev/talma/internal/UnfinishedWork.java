package dev.talma.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The numbers of a warning about the work that a shutdown has waited for in vain.
///
/// @param byType how many actors of each type have such work
public record UnfinishedWork(
    ActorCell<?> example, long messages, long tasks, Map<String, Long> byType) {
  static Optional<UnfinishedWork> of(List<ActorRuntime<?>> busy) {
    long tasks = busy.stream().filter(ShutdownAcceptedWork::isTask).count();
    long all = busy.stream().mapToLong(ShutdownAcceptedWork::backlog).sum();
    Map<String, Long> byType = new TreeMap<>();
    busy.forEach(it -> byType.merge(Telemetry.typeOf(it.worksFor()), 1L, Long::sum));
    return busy.stream()
        .findFirst()
        .map(it -> new UnfinishedWork(it, Math.max(0, all - tasks), tasks, byType));
  }
}
