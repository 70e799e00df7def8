package dev.talma.benchmarks.cluster;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Sends messages and requests with Talma or with Pekko. The receiving actor is in the server
/// process.
interface Client extends AutoCloseable {
  /// The number of messages after which the receiving actor sends a report. Each report contains
  /// the number of all messages that the actor has handled.
  int BATCH = 1_000;

  /// {@return a client that is connected to the server}
  ///
  /// @param side the system to measure: `pekko` or `handler`
  static Client connect(String side, Optional<Certificates> certificates, String server)
      throws InterruptedException {
    return switch (side) {
      case "pekko" -> PekkoSide.connect(certificates, server);
      case "handler" -> TalmaSide.connect(certificates, server);
      default -> throw new IllegalArgumentException(side);
    };
  }

  /// Sends a new message of 100 bytes.
  void send(long number);

  /// {@return the number of handled messages, from the actor's last report}
  long handled();

  /// Sends a request, and waits for the reply.
  long ask(long number);

  /// Sends a request, and does not wait for the reply.
  CompletionStage<Long> askAsync(long number);

  @Override
  void close();
}
