package dev.talma.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The process with the actor that receives the messages. The process prints the address of the
/// actor, and ends when its parent process ends.
public final class Server {
  /// The text before the address in the output.
  static final String READY = "ready ";

  private Server() {}

  /// Starts the server.
  ///
  /// @param args the system to measure: `pekko` or `handler`; the directory of the certificate, if
  ///   there is one
  public static void main(String... args) throws IOException {
    Optional<Certificates> certificates =
        args.length > 1 ? Optional.of(new Certificates(Path.of(args[1]))) : Optional.empty();
    var address =
        switch (args[0]) {
          case "pekko" -> PekkoSide.serve(certificates);
          case "handler" -> TalmaSide.serve(certificates);
          default -> throw new IllegalArgumentException(args[0]);
        };
    System.out.println(READY + address);
    while (System.in.read() >= 0) {
      Thread.onSpinWait(); // ignores the input, and waits for its end
    }
    Runtime.getRuntime().halt(0);
  }
}
