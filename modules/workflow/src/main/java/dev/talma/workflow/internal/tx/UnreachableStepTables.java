package dev.talma.workflow.internal.tx;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which of the tables `talma_step` that steps have ever used a system does not reach.
///
/// A *place* is the address of a server, a database and a schema. The address changes with a move
/// or with another list of hosts, so a table is known by its *name*: the place without the address.
/// Tenants on several servers can have tables of one name. So a name stands for as many tables as
/// the steps of one system have used.
final class UnreachableStepTables {
  private UnreachableStepTables() {}

  /// {@return how many of the places have each name}
  static Map<String, Long> count(Collection<String> places) {
    return places.stream()
        .collect(Collectors.groupingBy(UnreachableStepTables::name, Collectors.counting()));
  }

  /// {@return the used places that may have a table which this system does not reach}
  ///
  /// @param tables the number of tables of each name; one if the name is missing
  static List<String> unreached(Set<String> used, Map<String, Long> tables, Set<String> reached) {
    Map<String, Long> found = count(reached);
    return used.stream()
        .filter(it -> !reached.contains(it))
        .filter(it -> found.getOrDefault(name(it), 0L) < tables.getOrDefault(name(it), 1L))
        .toList();
  }

  private static String name(String place) {
    return place.replaceFirst("//[^/ ]*", "//");
  }
}
