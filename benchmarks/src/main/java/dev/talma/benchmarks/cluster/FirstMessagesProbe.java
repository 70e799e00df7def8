package dev.talma.benchmarks.cluster;

import java.util.Optional;

/// Measures the first 100,000 messages between two new JVMs on one machine. Both JVMs have not
/// compiled the code yet, so these messages are slower than later messages. The measured time does
/// not include the connection.
///
/// Prints `sample message NS`. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class FirstMessagesProbe {
  private static final int MESSAGES = 100_000;

  private FirstMessagesProbe() {}

  /// Measures one of the compared systems.
  ///
  /// @param args the system to measure: `pekko` or `handler`
  public static void main(String... args) throws Exception {
    try (var server = new ServerProcess(args[0], Optional.empty())) {
      var load = new Load(Client.connect(args[0], Optional.empty(), server.address()));
      System.out.println("sample message " + load.messages(MESSAGES));
    }
    System.out.flush();
    Runtime.getRuntime()
        .halt(0); // the server process has ended, so a client thread may wait for ever
  }
}
