package dev.talma.benchmarks.cluster;

import dev.talma.cluster.Address;
import dev.talma.postgres.FreePort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A process with a [BenchNode].
final class NodeProcess implements AutoCloseable {
  final String name;
  final int port;
  private final Process process;

  /// @param port 0 for a free port
  NodeProcess(String name, int port, BenchNode.Setup setup) throws IOException {
    this.name = name;
    this.port = port;
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx96m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(BenchNode.class.getName(), name, String.valueOf(port)));
    command.addAll(setup.arguments());
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  /// {@return three free addresses}
  static List<String> seeds() throws IOException {
    List<String> seeds = new ArrayList<>();
    while (seeds.size() < 3) {
      seeds.add("127.0.0.1:" + FreePort.find());
    }
    return seeds;
  }

  /// {@return the port for the node with an index; 0 if it is no seed}
  static int port(BenchNode.Setup setup, int index) {
    return index < setup.seeds().size() ? Address.parse(setup.seeds().get(index)).port() : 0;
  }

  private String ask(String line) throws IOException {
    Writer out = process.outputWriter();
    out.write(line + "\n");
    out.flush();
    BufferedReader in = process.inputReader();
    return Optional.ofNullable(in.readLine())
        .orElseThrow(() -> new IOException(name + " has ended"));
  }

  void awaitMembers(int count) throws IOException {
    if (!Boolean.parseBoolean(ask("members " + count))) {
      throw new IllegalStateException(name + " does not see " + count + " members");
    }
  }

  void freeze() throws IOException, InterruptedException {
    if (new ProcessBuilder("kill", "-STOP", String.valueOf(process.pid())).start().waitFor() != 0) {
      throw new IOException("kill -STOP has failed");
    }
  }

  /// Ends the process with `kill -9`, and does not wait.
  void kill() {
    process.destroyForcibly();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
