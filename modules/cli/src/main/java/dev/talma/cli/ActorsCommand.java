package dev.talma.cli;

import dev.talma.cluster.Cluster;
import dev.talma.observer.ObserverPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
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

  /// As on the page.
  private static final double WEIGHT_OF_RATE = 1e-4;

  @Mixin private ClusterOptions client = new ClusterOptions();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "How long to watch, for the growth and the rates; 5 by default.")
  private int seconds = 5;

  @Mixin private ResultPrinter output = new ResultPrinter();

  private record Row(String node, JsonInput fields) {}

  @Override
  public Integer call() throws InterruptedException {
    if (seconds < MIN_SECONDS) {
      throw CommandFailure.wrongUse("--seconds: at least " + MIN_SECONDS);
    }
    try (Cluster cluster = client.join()) {
      ObserverPage page = ObserverPage.of(cluster);
      Map<String, JsonInput> first = look(page);
      Map<String, JsonInput> last = first;
      for (int i = 0; i < seconds || (isMeasuring(last) && i < seconds + MAX_FURTHER_LOOKS); i++) {
        Thread.sleep(Duration.ofSeconds(1));
        last = look(page);
      }
      output.details(tables(first, last));
      output.remark(
          "The sizes are those of stashes, and of the JDK's plain collections in states and handlers. A loop's local variables, wrappers and other objects are unknown.");
      return last.values().stream().allMatch(it -> it.get("tables").isMissing()) ? 1 : 0;
    }
  }

  private static Map<String, JsonInput> look(ObserverPage page) {
    var call = new ObserverPage.Call("POST", "ask", _ -> Optional.empty(), "{\"type\":\"Pulse\"}");
    var visitor = new ObserverPage.Visitor("", "the command line", false, Map.of());
    return JsonInput.parse(page.serve(call, visitor).body()).get("nodes").fields();
  }

  private static boolean isMeasuring(Map<String, JsonInput> nodes) {
    return nodes.values().stream()
        .map(it -> it.get("tables"))
        .anyMatch(it -> !it.isMissing() && it.get("busiest").isMissing());
  }

  /// @param first the first reply of each node
  /// @param last the last reply of each node
  static ResultFields tables(Map<String, JsonInput> first, Map<String, JsonInput> last) {
    List<ResultFields> missing = new ArrayList<>();
    last.forEach(
        (node, reply) -> {
          if (reply.get("tables").isMissing()) {
            String reason = reply.text("reason");
            missing.add(
                new ResultFields()
                    .and("node", node)
                    .and(
                        "reason",
                        "no data: " + (reason.isEmpty() ? "This node runs release 12" : reason)));
          }
        });
    return new ResultFields()
        .and(
            "types",
            rows(last, "types", it -> it.number("actors")).map(it -> type(it, first)).toList())
        .and(
            "busiest",
            rows(last, "busiest", ActorsCommand::weight)
                .limit(MAX_ROWS)
                .map(ActorsCommand::busy)
                .toList())
        .and(
            "largest",
            rows(last, "largest", it -> it.number("size"))
                .limit(MAX_ROWS)
                .map(ActorsCommand::large)
                .toList())
        .and("unknown", missing);
  }

  private static Stream<Row> rows(
      Map<String, JsonInput> nodes, String table, ToDoubleFunction<JsonInput> weight) {
    return nodes.entrySet().stream()
        .flatMap(
            node ->
                node.getValue().get("tables").get(table).elements().stream()
                    .map(it -> new Row(node.getKey(), it)))
        .sorted(Comparator.comparingDouble((Row it) -> weight.applyAsDouble(it.fields)).reversed());
  }

  private static double weight(JsonInput row) {
    return row.number("inMessage") + row.number("computing") + row.number("rate") * WEIGHT_OF_RATE;
  }

  private static ResultFields type(Row row, Map<String, JsonInput> first) {
    String type = row.fields.text("actorType");
    double actors = row.fields.number("actors");
    Optional<Double> growth =
        Optional.ofNullable(first.get(row.node))
            .map(it -> it.get("tables"))
            .filter(it -> !it.isMissing())
            .map(
                tables ->
                    actors
                        - tables.get("types").elements().stream()
                            .filter(it -> it.text("actorType").equals(type))
                            .mapToDouble(it -> it.number("actors"))
                            .sum());
    JsonInput handlers = row.fields.get("handlers");
    var counts = new ResultFields();
    handlers.fields().keySet().stream()
        .sorted()
        .forEach(it -> counts.and(it, Math.round(handlers.number(it))));
    String names =
        counts.values().entrySet().stream()
            .map(it -> it.getKey() + (counts.values().size() > 1 ? " (" + it.getValue() + ")" : ""))
            .collect(Collectors.joining(", "));
    return new ResultFields()
        .and("type", type)
        .and("node", row.node)
        .and("actors", Math.round(actors))
        .and("growth", shown(growth, "%+.0f"))
        .and("rate", shown(row.fields.numberIfAny("rate"), "%.1f/s"))
        .and("handlers", new ResultFields.Shown(counts, names));
  }

  private static ResultFields busy(Row row) {
    return new ResultFields()
        .and("actor", row.fields.text("path"))
        .and("node", row.node)
        .and("busy", row.fields.number("inMessage"))
        .and("computing", row.fields.number("computing"))
        .and("rate", shown(row.fields.numberIfAny("rate"), "%.1f/s"))
        .and("handler", row.fields.text("handler"));
  }

  private static ResultFields large(Row row) {
    return new ResultFields()
        .and("actor", row.fields.text("path"))
        .and("node", row.node)
        .and("field", row.fields.text("field"))
        .and("elements", Math.round(row.fields.number("size")))
        .and("growth", shown(row.fields.numberIfAny("growth"), "%+.0f/s"))
        .and("shared", Boolean.parseBoolean(row.fields.text("isShared")))
        .and("handler", row.fields.text("handler"));
  }

  private static ResultFields.Shown shown(Optional<Double> number, String format) {
    return new ResultFields.Shown(
        number, number.map(it -> String.format(Locale.ROOT, format, it)).orElse("unknown"));
  }
}
