package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OptionsTest {

  private static List<String> rows(String... arguments) {
    return Options.parse(arguments).rows().stream().map(Row::name).toList();
  }

  @Test
  void without_a_name_all_rows_with_targets_are_measured_quickly() {
    var options = Options.parse();
    assertEquals(Options.Task.MEASURE, options.task());
    assertEquals(Effort.QUICK, options.effort());
    assertEquals(Set.of(Side.values()), options.sides());
    assertTrue(rows().contains("ping-pong"));
    assertFalse(rows().contains("skynet"));
  }

  @Test
  void names_choose_rows_in_the_order_given() {
    assertEquals(List.of("ring", "ping-pong"), rows("ring", "ping-pong", "ring"));
  }

  @Test
  void cluster_selects_exactly_the_cluster_rows() {
    assertEquals(
        Catalogue.rows().stream()
            .filter(row -> row.group() == Row.Group.CLUSTER)
            .map(Row::name)
            .toList(),
        rows("cluster"));
    assertFalse(rows().contains("cluster-messages"));
  }

  @Test
  void durable_selects_exactly_the_durable_rows() {
    assertEquals(
        List.of(
            "durable-sqlite",
            "durable-postgres",
            "durable-work-sqlite",
            "durable-work-postgres",
            "durable-events",
            "durable-kafka",
            "durable-in-place",
            "durable-beans",
            "durable-rows"),
        rows("durable"));
  }

  @Test
  void all_selects_every_row() {
    assertEquals(Catalogue.rows().stream().map(Row::name).toList(), rows("all"));
  }

  @Test
  void options_may_stand_anywhere() {
    var options =
        Options.parse(
            "--full", "ring", "--sides", "handler,beam", "--json", "out.json", "--collector", "z");
    assertEquals(Effort.FULL, options.effort());
    assertEquals(Set.of(Side.HANDLER, Side.BEAM), options.sides());
    assertEquals(Optional.of(Path.of("out.json")), options.json());
    assertTrue(options.forks().of(List.of()).contains("-XX:+UseZGC"));
    assertEquals(List.of("ring"), options.rows().stream().map(Row::name).toList());
  }

  @Test
  void jvm_flags_of_a_job_come_after_those_of_the_user() {
    var forks = Options.parse("--jvm", "-Xmx2g", "--compact-headers").forks();
    var flags = forks.of(List.of("-Xmx4g"));
    assertTrue(flags.contains("-XX:+UseCompactObjectHeaders"));
    assertEquals(List.of("-Xmx2g", "-Xmx4g"), flags.subList(flags.size() - 2, flags.size()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pingpong", "--fast", "--json", "--sides x", "--collector x"})
  void invalid_arguments_are_refused(String arguments) {
    assertThrows(
        Options.UsageException.class, () -> Options.parse(arguments.split(" ", -1)), arguments);
  }
}
