package dev.talma.store.internal.rehearsal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.store.internal.projection.EventFeed;
import dev.talma.store.internal.projection.ProjectionActors;
import dev.talma.store.internal.rehearsal.RehearsalFindings.Sort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the projections that have not run yet. If another projection of their type is gone, that
/// is a rename: they would repeat its work, or leave out what it has not done.
final class ProjectionRenameCheck {
  private record Start(Sort sort, String cause) {}

  private final List<ProjectionActors> projections;
  private final StoredValueScanner rows;
  private final Set<String> ignored;

  /// The new projections of each type of actors.
  private final Map<String, List<Start>> starts = new HashMap<>();

  private final Map<String, Map<String, Long>> readers = new HashMap<>();

  ProjectionRenameCheck(List<ActorType<?>> types, StoredValueScanner rows, Set<String> ignored) {
    this.projections = types.stream().flatMap(it -> ProjectionActors.of(it).stream()).toList();
    this.rows = rows;
    this.ignored = ignored;
  }

  /// Called for each stored event of an actor.
  void count(ActorId actor, RehearsalFindings findings) {
    for (Start start : starts.computeIfAbsent(actor.type(), this::find)) {
      findings.addExactly(start.sort, StoredValueScanner.Table.EVENT.kind, actor, start.cause);
    }
  }

  /// Reports the renamed projections that begin at the present.
  void findGaps(String type, RehearsalFindings findings) {
    for (ProjectionActors each : unknown(type).filter(ProjectionActors::beginsNow).toList()) {
      gone(type)
          .forEach((former, position) ->
              findings.addExactly(
                  Sort.RENAMED_PROJECTION,
                  "types",
                  new ActorId(EventFeed.actorType(each.feed().name()), ""),
                  """
                  The new projection %s begins at the present, and the program no longer has %s. If that is a \
                  rename, it leaves out the events that %2$s has not applied by then. Up to %d wait for it now\
                  """
                      .formatted(each.feed().name(), former, rows.eventsAfter(type, position))));
    }
  }

  private List<Start> find(String type) {
    return unknown(type)
        .filter(it -> !it.beginsNow())
        .map(it -> start(it.feed().name(), gone(type).keySet()))
        .toList();
  }

  private static Start start(String name, Set<String> gone) {
    String fact = "The new projection %s will apply these stored events".formatted(name);
    return gone.isEmpty()
        ? new Start(Sort.NEW_PROJECTION, fact)
        : new Start(
            Sort.RENAMED_PROJECTION,
            "%s. The program no longer has %s. If that is a rename, the work is done twice"
                .formatted(fact, String.join(", ", gone)));
  }

  private Map<String, Long> readers(String type) {
    return readers.computeIfAbsent(type, rows::readers);
  }

  private Stream<ProjectionActors> present(String type) {
    return projections.stream().filter(it -> it.feed().type().name().equals(type));
  }

  private Stream<ProjectionActors> unknown(String type) {
    return present(type).filter(it -> !readers(type).containsKey(it.feed().name()));
  }

  /// {@return the positions of the projections that the program no longer has}
  private Map<String, Long> gone(String type) {
    Map<String, Long> gone = new TreeMap<>(readers(type));
    present(type).forEach(it -> gone.remove(it.feed().name()));
    gone.keySet().removeIf(name -> ignored.contains(EventFeed.actorType(name)));
    return gone;
  }
}
