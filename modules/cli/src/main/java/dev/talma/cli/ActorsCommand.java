package dev.talma.cli;

import dev.talma.cluster.Cluster;
import dev.talma.observer.ObserverPage;
import dev.talma.observer.tables.ActorTables;
import dev.talma.observer.tables.ActorTables.Busy;
import dev.talma.observer.tables.ActorTables.Large;
import dev.talma.observer.tables.ActorTables.OfType;
import dev.talma.observer.tables.NodeTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Prints the three tables of the observer's view _Actors_. It asks the nodes as the page does.
@Command(
    name = "actors",
    description =
        "Watches the nodes that have talma-observer for some seconds, and lists their types of actors, the busiest actors and the largest ones.")
final class ActorsCommand implements Callable<Integer> {
  /// A node needs three looks for its busiest actors.
  private static final int MIN_SECONDS = 2;

  /// A node with very many actors looks less often than it is asked.
  private static final int MAX_FURTHER_LOOKS = 20;

  private static final int MAX_ROWS = 10;

  @Mixin private ClusterOptions client = new ClusterOptions();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "How long to watch, for the growth and the rates; 5 by default.")
  private int seconds = 5;

  @Mixin private ResultPrinter output = new ResultPrinter();

  private record Row<T>(String node, T fields) {}

  @Override
  public Integer call() throws InterruptedException {
    if (seconds < MIN_SECONDS) {
      throw CommandFailure.wrongUse("--seconds: at least " + MIN_SECONDS);
    }
    try (Cluster cluster = client.join()) {
      ObserverPage page = ObserverPage.of(cluster);
      Map<String, NodeTables> first = NodeTables.of(page);
      Map<String, NodeTables> last = first;
      for (int i = 0; i < seconds || (isMeasuring(last) && i < seconds + MAX_FURTHER_LOOKS); i++) {
        Thread.sleep(Duration.ofSeconds(1));
        last = NodeTables.of(page);
      }
      output.details(tables(first, last));
      if (busiest(last).size() > MAX_ROWS
          || rows(last, ActorTables::largest, Large::size).count() > MAX_ROWS) {
        output.remark(
            "The busiest and the largest actors are the first "
                + MAX_ROWS
                + ". The observer's page has more.");
      }
      output.remark(
          "The sizes are those of stashes, and of the JDK's plain collections in states and handlers. A loop's local variables, wrappers and other objects are unknown.");
      return last.values().stream().allMatch(it -> it.tables().isEmpty()) ? 1 : 0;
    }
  }

  private static boolean isMeasuring(Map<String, NodeTables> nodes) {
    return nodes.values().stream()
        .flatMap(it -> it.tables().stream())
        .anyMatch(it -> it.busiest().isEmpty());
  }

  /// @param first the first reply of each node
  /// @param last the last reply of each node
  static ResultFields tables(Map<String, NodeTables> first, Map<String, NodeTables> last) {
    List<ResultFields> missing = new ArrayList<>();
    last.forEach((node, reply) -> {
      if (reply.tables().isEmpty()) {
        missing.add(
            new ResultFields().and("node", node).and("reason", "no data: " + reply.reason()));
      }
    });
    return new ResultFields()
        .and(
            "types",
            rows(last, ActorTables::types, OfType::actors).map(it -> type(it, first)).toList())
        .and(
            "busiest",
            Busy.inOrder(busiest(last), Row::fields).stream()
                .limit(MAX_ROWS)
                .map(ActorsCommand::busy)
                .toList())
        .and(
            "largest",
            rows(last, ActorTables::largest, Large::size)
                .limit(MAX_ROWS)
                .map(ActorsCommand::large)
                .toList())
        .and("unknown", missing);
  }

  private static <T> Stream<Row<T>> rows(
      Map<String, NodeTables> nodes,
      Function<ActorTables, List<T>> table,
      ToDoubleFunction<T> weight) {
    return nodes.entrySet().stream()
        .flatMap(node ->
            node.getValue().tables().map(table).orElse(List.of()).stream()
                .map(it -> new Row<>(node.getKey(), it)))
        .sorted(
            Comparator.comparingDouble((Row<T> it) -> weight.applyAsDouble(it.fields)).reversed());
  }

  private static List<Row<Busy>> busiest(Map<String, NodeTables> nodes) {
    return rows(nodes, it -> it.busiest().orElse(List.of()), Busy::weight).toList();
  }

  private static ResultFields type(Row<OfType> row, Map<String, NodeTables> first) {
    OfType type = row.fields;
    Optional<Double> growth =
        Optional.ofNullable(first.get(row.node))
            .flatMap(NodeTables::tables)
            .map(tables ->
                type.actors()
                    - tables.types().stream()
                        .filter(it -> it.actorType().equals(type.actorType()))
                        .mapToDouble(OfType::actors)
                        .sum());
    var counts = new ResultFields();
    new TreeMap<>(type.handlers()).forEach(counts::and);
    String names =
        counts.values().entrySet().stream()
            .map(it -> it.getKey() + (counts.values().size() > 1 ? " (" + it.getValue() + ")" : ""))
            .collect(Collectors.joining(", "));
    return new ResultFields()
        .and("type", type.actorType())
        .and("node", row.node)
        .and("actors", type.actors())
        .and("growth", shown(growth, "%+.0f"))
        .and("rate", shown(type.rate(), "%.1f/s"))
        .and("handlers", new ResultFields.Shown(counts, names));
  }

  private static ResultFields busy(Row<Busy> row) {
    return new ResultFields()
        .and("actor", row.fields.path())
        .and("node", row.node)
        .and("busy", row.fields.inMessage())
        .and("computing", row.fields.computing())
        .and("rate", shown(Optional.of(row.fields.rate()), "%.1f/s"))
        .and("handler", row.fields.handler());
  }

  private static ResultFields large(Row<Large> row) {
    return new ResultFields()
        .and("actor", row.fields.path())
        .and("node", row.node)
        .and("field", row.fields.field())
        .and("elements", row.fields.size())
        .and("growth", shown(row.fields.growth(), "%+.0f/s"))
        .and("shared", row.fields.isShared())
        .and("handler", row.fields.handler());
  }

  private static ResultFields.Shown shown(Optional<Double> number, String format) {
    return new ResultFields.Shown(
        number, number.map(it -> String.format(Locale.ROOT, format, it)).orElse("unknown"));
  }
}
