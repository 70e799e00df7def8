package dev.talma.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Measures messages and asks between two processes on one machine: from one thread in this process
/// to one actor in the other process.
///
/// Prints three kinds of samples. `sample message NS` is the time for a message without a reply.
/// `sample ask US` is the median time of an ask, if only one ask is pending. `sample ask-64 NS` is
/// the time for an ask, if 64 asks are always pending. [dev.talma.benchmarks.Main] runs this
/// program in a new JVM.
public final class MessagesProbe {
  private static final long ROUND = TimeUnit.MILLISECONDS.toNanos(400);

  private MessagesProbe() {}

  /// Measures one of the compared systems.
  ///
  /// @param args the system to measure: `pekko` or `handler`; `plain` or `tls`; the number of rounds
  public static void main(String... args) throws Exception {
    var directory = Files.createTempDirectory("talma-bench-");
    try {
      Optional<Certificates> certificates =
          args[1].equals("tls") ? Optional.of(Certificates.make(directory)) : Optional.empty();
      measure(args[0], certificates, Integer.parseInt(args[2]));
    } finally {
      delete(directory);
    }
    System.out.flush();
    Runtime.getRuntime()
        .halt(0); // the server process has ended, so a client thread may wait for ever
  }

  private static void measure(String side, Optional<Certificates> certificates, int rounds)
      throws Exception {
    try (var server = new ServerProcess(side, certificates)) {
      var load = new Load(Client.connect(side, certificates, server.address()));
      // warm-up, until both JVMs have compiled the code
      rounds("message", 20, rounds, () -> load.messagesFor(ROUND));
      rounds("ask", 4, rounds, () -> load.asks(ROUND));
      rounds("ask-64", 3, rounds, () -> load.manyAsks(ROUND));
    }
  }

  private interface Round {
    double run() throws Exception;
  }

  private static void rounds(String metric, int warmups, int count, Round round) throws Exception {
    for (int i = 0; i < warmups; i++) {
      double _ = round.run();
    }
    for (int i = 0; i < count; i++) {
      System.out.println("sample " + metric + " " + round.run());
    }
  }

  private static void delete(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(directory);
  }
}
