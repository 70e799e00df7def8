package dev.talma.workflow.internal.tx;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.jdbc.DirectReads;
import dev.talma.workflow.internal.model.WorkflowIdExtractor;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Names the workflow of a row in `talma_step`, and finds the rows whose keys no workflow can use.
///
/// The keys come from the id of a workflow, which its restarts and forks keep. The store has marks for
/// the forks, for the tables in use, and for the *signs* that tell its rows from those of other stores.
///
/// *Threading*: any thread calls [#of] and [#forked]; one thread at a time calls the rest.
final class StepRowOwners {
  private static final String SIGN = "sign/";
  private static final String FORK = "fork/";
  private static final String PLACE = "place/";
  private static final String TABLES = "tables/";

  /// The workflow that a row names.
  private record Owner(ActorId workflow, String id) {}

  private final Store store;
  private final String type;

  /// A step does not wait for the store, so it uses a new sign until the stored ones are read.
  private final String newSign = UUID.randomUUID().toString().substring(24);

  private volatile @Nullable String storedSign;
  private final Set<String> usedSigns = ConcurrentHashMap.newKeySet();
  private final Set<String> signs = new HashSet<>();

  StepRowOwners(Store store, String type) {
    this.store = store;
    this.type = type;
  }

  /// {@return the value of the column `workflow`}
  String of(String name, String id) {
    String sign = Objects.requireNonNullElse(storedSign, newSign);
    usedSigns.add(sign);
    return sign + " " + id + " " + URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  /// A type without any row needs no mark.
  void forked(String fork) {
    if (areKept() && !(usedSigns.isEmpty() && read().isEmpty())) {
      write(FORK, Set.of(fork), 1);
    }
  }

  /// What all systems have used: see [UnreachableStepTables].
  ///
  /// @param tables the number of tables for each name that has several
  record Used(Set<String> places, Map<String, Long> tables) {}

  /// Stores the signs and places of this system.
  ///
  /// @param written the places to which steps of this system have written
  Used share(Set<String> places, Set<String> written) {
    Map<String, Long> numbers = readNumbers();
    Set<String> marks = numbers.keySet();
    Map<String, Long> tables = new HashMap<>();
    values(marks, TABLES)
        .forEach(name -> tables.put(name, numbers.getOrDefault(key(TABLES, name), 1L)));
    UnreachableStepTables.count(written)
        .forEach((name, count) -> {
          if (count > tables.getOrDefault(name, 1L)) {
            write(TABLES, Set.of(name), count);
          }
        });
    Set<String> stored = values(marks, SIGN);
    Set<String> known = values(marks, PLACE);
    write(SIGN, usedSigns.stream().filter(it -> !stored.contains(it)).toList(), 1);
    write(PLACE, places.stream().filter(it -> !known.contains(it)).toList(), 1);
    signs.addAll(stored);
    signs.addAll(usedSigns);
    storedSign = signs.stream().findAny().orElse(null);
    return new Used(known, tables);
  }

  /// {@return the rows of this type and store whose workflows are gone, with all their forks}
  Map<String, String> unused(Map<String, String> rows) {
    Map<String, Owner> own = new HashMap<>();
    rows.forEach((key, owner) -> {
      String[] parts = owner.split(" ", -1);
      if (parts.length == 3 && signs.contains(parts[0])) {
        own.put(
            key,
            new Owner(
                new ActorId(type, URLDecoder.decode(parts[2], StandardCharsets.UTF_8)), parts[1]));
      }
    });
    if (!own.isEmpty()) {
      own.values().removeAll(stored(Set.copyOf(own.values())));
    }
    // A fork has its mark before its origin can go, so the forks are read after the origins.
    Set<String> seen = new HashSet<>();
    while (!own.isEmpty()) {
      List<String> forks = values(read(), FORK).stream().filter(seen::add).toList();
      if (forks.isEmpty()) {
        break;
      }
      for (String fork : forks) {
        stateOf(fork)
            .ifPresentOrElse(
                state -> own.values().removeIf(it -> WorkflowIdExtractor.mayBelongTo(state, it.id)),
                () -> write(FORK, Set.of(fork), 0));
      }
    }
    Map<String, String> unused = new HashMap<>(rows);
    unused.keySet().retainAll(own.keySet());
    return unused;
  }

  /// {@return the owners that the store still has} The beginnings of the states come in one call.
  private Set<Owner> stored(Set<Owner> owners) {
    List<ActorId> workflows = owners.stream().map(Owner::workflow).distinct().toList();
    Optional<Map<ActorId, String>> beginnings =
        DirectReads.of(store).map(it -> it.beginnings(workflows));
    return owners.stream()
        .filter(owner ->
            beginnings
                .flatMap(all -> isStoredByBeginning(owner, all.get(owner.workflow)))
                .orElseGet(() -> isStored(owner)))
        .collect(Collectors.toSet());
  }

  /// {@return empty if only the whole state can tell}
  private static Optional<Boolean> isStoredByBeginning(Owner owner, @Nullable String beginning) {
    return beginning == null
        ? Optional.of(false)
        : WorkflowIdExtractor.in(beginning).map(owner.id::equals);
  }

  private boolean isStored(Owner owner) {
    return stateOf(owner.workflow.name())
        .filter(it -> WorkflowIdExtractor.mayBelongTo(it, owner.id))
        .isPresent();
  }

  private Optional<String> stateOf(String name) {
    return store.read(new ActorId(type, name)).flatMap(Loaded::state);
  }

  /// Whether the store can keep marks. Without them, no row is known to be unused.
  boolean areKept() {
    return store.crashMarks().isPresent();
  }

  private Set<String> read() {
    return readNumbers().keySet();
  }

  private Map<String, Long> readNumbers() {
    return store.crashMarks().orElseThrow().read(type + "/steps");
  }

  private static String key(String kind, String value) {
    return kind + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
  }

  private static Set<String> values(Set<String> marks, String kind) {
    return marks.stream()
        .filter(it -> it.startsWith(kind))
        .map(it ->
            new String(
                Base64.getDecoder().decode(it.substring(kind.length())), StandardCharsets.UTF_8))
        .collect(Collectors.toSet());
  }

  private void write(String kind, Collection<String> values, long number) {
    if (!values.isEmpty()) {
      store
          .crashMarks()
          .orElseThrow()
          .write(
              type + "/steps",
              values.stream().collect(Collectors.toMap(it -> key(kind, it), _ -> number)));
    }
  }
}
