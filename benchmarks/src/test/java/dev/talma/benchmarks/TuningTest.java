package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TuningTest {
  /// Pekko ignores a setting with a misspelled name, so the "tuned" column would show the defaults.
  @ParameterizedTest
  @ValueSource(strings = {"messages", "asks", "blocking", "mixed", "cluster", "durable"})
  void pekkoKnowsEachTunedSetting(String name) {
    Config known = ConfigFactory.defaultReference();
    Config tuned = ConfigFactory.parseResources("tuned/" + name + ".conf");
    assertFalse(tuned.isEmpty());
    for (var setting : tuned.entrySet()) {
      String path =
          setting.getKey().replace("separate-dispatcher", "pekko.actor.default-dispatcher");
      boolean isNotOfPekko = path.equals("busy-dispatcher") || path.contains(".db.properties.");
      assertTrue(isNotOfPekko || known.hasPath(path), path);
    }
  }

  @ParameterizedTest
  @CsvSource({"application, pekko.actor.default-dispatcher", "tuned/mixed, separate-dispatcher"})
  void busyActorsHaveTheirOwnDispatcherOnlyIfTuned(String resource, String dispatcher) {
    var system = ActorSystem.create("tuning", ConfigFactory.load(resource));
    try {
      assertEquals(dispatcher, system.dispatchers().lookup("busy-dispatcher").id());
    } finally {
      var _ = system.terminate();
      var _ = system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  @Test
  void tunedPeerRunsTheSameProgramWithFurtherOptions() {
    var job = new Job.Probe("Main", List.of("pekko"), List.of("-Xmx4g"));
    var line = Line.of("key", "title", "ns").with(Side.PEKKO, job, "metric");
    var row = new Row("row", "", Row.Group.CLASSIC, Row.Processes.ONE, List.of(line));

    var options = List.of("-Xmx4g", "-Dconfig.resource=tuned/asks.conf");
    assertEquals(
        Map.of(
            Side.PEKKO,
            new Line.Source(job, "metric"),
            Side.PEKKO_TUNED,
            new Line.Source(new Job.Probe("Main", List.of("pekko"), options), "metric")),
        Tuning.PEKKO_ASKS.addTo(row).lines().getFirst().sources());
    assertEquals(row, Tuning.BEAM_MESSAGES.addTo(row));
  }
}
