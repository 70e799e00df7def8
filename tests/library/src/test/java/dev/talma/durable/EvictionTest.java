package dev.talma.durable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.JavaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The memory of durable actors follows the load, not the number of names that were ever used.
@Tag("long")
@Timeout(180)
class EvictionTest {
  @ParameterizedTest
  @CsvSource({"Serial, cluster", "G1, alone", "G1, loops"})
  @Tag("DU-16")
  void unusedActorsLeaveFullHeapIfTheyLoseNothing(
      String collector, String kind, @TempDir Path folder) throws Exception {
    Map<String, String> options =
        Map.of("-Xmx256m", "-Xmx64m", "-XX:+UseSerialGC", "-XX:+Use" + collector + "GC");
    List<String> command =
        JavaProcess.command(
                System.getProperty("java.class.path"),
                SmallHeapProcess.class,
                folder.resolve("store.db").toString(),
                kind)
            .stream()
            .map(word -> options.getOrDefault(word, word))
            .toList();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertTrue(
          output.contains(SmallHeapProcess.DONE) && !output.contains("OutOfMemoryError"), output);
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }
}
