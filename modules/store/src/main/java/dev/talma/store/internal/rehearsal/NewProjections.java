package dev.talma.store.internal.rehearsal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.store.internal.projection.EventFeed;
import dev.talma.store.internal.projection.ProjectionActors;
import dev.talma.store.internal.rehearsal.Findings.Sort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Finds, for a [Rehearsal], the projections that will begin at the first stored event. If another
/// projection of their type is gone, that is a rename, and they would repeat its work.
final class NewProjections {
  private record Start(Sort sort, String cause) {}

  private final List<ProjectionActors> projections;
  private final RehearsalRows rows;
  private final Set<String> ignored;

  /// The new projections of each type of actors.
  private final Map<String, List<Start>> starts = new HashMap<>();

  NewProjections(List<ActorType<?>> types, RehearsalRows rows, Set<String> ignored) {
    this.projections = types.stream().flatMap(it -> ProjectionActors.of(it).stream()).toList();
    this.rows = rows;
    this.ignored = ignored;
  }

  /// Called for each stored event of an actor.
  void count(ActorId actor, Findings findings) {
    for (Start start : starts.computeIfAbsent(actor.type(), this::find)) {
      findings.addExactly(start.sort, RehearsalRows.Table.EVENT.kind, actor, start.cause);
    }
  }

  private List<Start> find(String type) {
    List<ProjectionActors> present =
        projections.stream().filter(it -> it.feed().type().name().equals(type)).toList();
    Set<String> known = present.isEmpty() ? Set.of() : rows.readers(type);
    Set<String> gone = new TreeSet<>(known);
    present.forEach(it -> gone.remove(it.feed().name()));
    gone.removeIf(name -> ignored.contains(EventFeed.actorType(name)));
    return present.stream()
        .filter(it -> !it.beginsNow() && !known.contains(it.feed().name()))
        .map(
            it ->
                "The new projection %s will apply these stored events".formatted(it.feed().name()))
        .map(
            fact ->
                gone.isEmpty()
                    ? new Start(Sort.NEW_PROJECTION, fact)
                    : new Start(
                        Sort.RENAMED_PROJECTION,
                        "%s. The program no longer has %s. If that is a rename, the work is done twice"
                            .formatted(fact, String.join(", ", gone))))
        .toList();
  }
}
