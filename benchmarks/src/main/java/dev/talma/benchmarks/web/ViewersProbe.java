package dev.talma.benchmarks.web;

import dev.talma.postgres.FreePort;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Measures the time until the last viewer has an event, and the heap and CPU time for each viewer.
public final class ViewersProbe {
  /// The events, for all viewers together, in each round. The warm-up has as many rounds again.
  private static final int EVENTS_PER_ROUND = 40_000;

  private ViewersProbe() {}

  /// Prints the samples.
  ///
  /// @param args `sink`, `local` or `remote`; the numbers of viewers, ascending; the number of rounds
  public static void main(String[] args) throws IOException {
    List<Integer> numbers = Stream.of(args).skip(1).map(Integer::valueOf).toList();
    List<Integer> sizes = numbers.subList(0, numbers.size() - 1);
    if (!args[0].equals("remote")) {
      try (var server = new WebServer("--talma.cluster.enabled=false")) {
        measure(
            List.of(server), args[0].equals("sink") ? "/sink" : "/actor", sizes, numbers.getLast());
      }
      return;
    }
    String address = "127.0.0.1:" + FreePort.find();
    String seeds = "--talma.cluster.seeds=" + address;
    try (var owner =
            new WebServer("--talma.cluster.node=owner", "--talma.cluster.bind=" + address, seeds);
        var front =
            new WebServer("--talma.cluster.node=front", "--talma.cluster.client=true", seeds)) {
      measure(List.of(owner, front), "/actor", sizes, numbers.getLast());
    }
  }

  /// @param servers the first one has the source of the events, and the last one has the viewers
  private static void measure(List<WebServer> servers, String path, List<Integer> sizes, int rounds)
      throws IOException {
    try (var audience = new Audience(servers.getLast().port, path)) {
      audience.growTo(1); // loads the classes
      long emptyHeap = servers.stream().mapToLong(WebServer::heap).sum();
      for (int size : sizes) {
        audience.growTo(size);
        int events = rounds * Math.ceilDiv(EVENTS_PER_ROUND, size);
        for (int i = 0; i < events; i++) {
          send(servers.getFirst(), path + "/" + i, audience, size);
        }
        long cpuBefore = servers.stream().mapToLong(WebServer::cpuNanos).sum();
        for (int i = 0; i < events; i++) {
          long start = System.nanoTime();
          send(servers.getFirst(), path + "/" + i, audience, size);
          IO.println("sample time-" + size + " " + (System.nanoTime() - start) / 1e6);
        }
        long cpu = servers.stream().mapToLong(WebServer::cpuNanos).sum() - cpuBefore;
        IO.println("sample cpu-" + size + " " + cpu / 1e3 / events / size);
        long heap = servers.stream().mapToLong(WebServer::heap).sum() - emptyHeap;
        IO.println("sample heap-" + size + " " + heap / 1e3 / (size - 1));
      }
    }
  }

  private static void send(WebServer source, String path, Audience audience, int size)
      throws IOException {
    CompletableFuture<String> sent = source.post(path);
    audience.awaitEvents(size);
    sent.join();
  }
}
