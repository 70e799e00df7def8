package dev.talma.postgres;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The PgBouncer that is installed on this machine, in transaction mode, on the loopback address.
/// It gives each transaction the server's connection that was unused for the longest time.
public final class PgBouncer implements AutoCloseable {
  private final Process process;
  private final Path settings;
  private final int port;

  private PgBouncer(Process process, Path settings, int port) {
    this.process = process;
    this.settings = settings;
    this.port = port;
  }

  /// {@return the program; empty if PgBouncer is not installed}
  public static Optional<Path> program() {
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    return Stream.concat(Stream.of(path.split(File.pathSeparator)), Stream.of("/usr/sbin"))
        .map(folder -> Path.of(folder, "pgbouncer"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /// {@return a new PgBouncer that accepts connections}
  ///
  /// @param serverPort the port of a [PostgresServer]
  /// @throws IOException if PgBouncer is not installed, or does not start
  public static PgBouncer start(int serverPort) throws IOException {
    Path program = program().orElseThrow(() -> new IOException("PgBouncer is not installed"));
    int port = FreePort.find();
    Path settings = Files.createTempFile("talma-pgbouncer", ".ini");
    boolean isRoot = System.getProperty("user.name").equals("root"); // which PgBouncer refuses
    Files.writeString(settings, text(serverPort, port) + (isRoot ? "user = nobody\n" : ""));
    Process process =
        new ProcessBuilder(program.toString(), settings.toString())
            .redirectErrorStream(true)
            .start();
    BufferedReader log = process.inputReader();
    StringBuilder said = new StringBuilder();
    while (said.indexOf("process up") < 0) {
      String line = log.readLine();
      if (line == null) {
        throw new IOException("PgBouncer has not started: " + said);
      }
      said.append(line).append('\n');
    }
    Thread.ofPlatform().daemon().start(() -> discard(log));
    return new PgBouncer(process, settings, port);
  }

  private static String text(int serverPort, int port) {
    return """
    [databases]
    * = host=127.0.0.1 port=%s user=postgres
    [pgbouncer]
    listen_addr = 127.0.0.1
    listen_port = %s
    unix_socket_dir =
    auth_type = any
    pool_mode = transaction
    server_round_robin = 1
    ignore_startup_parameters = extra_float_digits
    """
        .formatted(serverPort, port);
  }

  private static void discard(BufferedReader log) {
    try {
      log.transferTo(Writer.nullWriter());
    } catch (IOException _) {
      // PgBouncer has ended
    }
  }

  /// {@return the port for clients}
  public int port() {
    return port;
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    Files.delete(settings);
  }
}
