package dev.talma.postgres;

import dev.talma.support.Tier;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A PostgreSQL server with an empty database and the default settings, so each commit waits for
/// the disk. The server runs the programs that are installed on this machine. By default, it
/// listens only on the loopback address, and its data are in the folder for temporary files.
public final class PostgresServer implements AutoCloseable {
  /// The user of the PostgreSQL processes if this JVM runs as root, because PostgreSQL refuses to
  /// run as root.
  private static final String NOBODY = "nobody";

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private static final String STOP_AT_END_OF_INPUT =
      """
      read -r _
      read -r pid <"$1/postmaster.pid" && kill -QUIT "$pid" && kill -CONT "$pid" && sleep 2
      rm -rf "$1"
      """;

  private final Path programs;
  private final Path data;
  private final int port;
  private final String host;

  /// Waits for the end of its input. A JVM that is killed, or has no memory left, runs no hook.
  private final Process watchdog;

  /// The processes that were killed or frozen; empty while the server runs.
  private volatile List<ProcessHandle> halted = List.of();

  private PostgresServer(Path programs, String host) throws IOException {
    this.host = host;
    // A folder of the PATH may have links to only some of the programs.
    this.programs = Objects.requireNonNull(programs.resolve("initdb").toRealPath().getParent());
    this.data = Files.createTempDirectory("talma-postgres");
    this.port = FreePort.find();
    this.watchdog =
        new ProcessBuilder("sh", "-c", STOP_AT_END_OF_INPUT, "watchdog", data.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectErrorStream(true)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    if (IS_ROOT) {
      var users = data.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(data, users.lookupPrincipalByName(NOBODY));
    }
  }

  /// {@return the folder with PostgreSQL's programs; empty if PostgreSQL is not installed} The
  /// environment variable `TALMA_POSTGRES` can name the folder. Without the variable, this method
  /// searches the `PATH`, and then the folders of Debian's packages.
  public static Optional<Path> programs() {
    String named = System.getenv("TALMA_POSTGRES");
    if (named != null) {
      return Optional.of(Path.of(named));
    }
    Stream<Path> path =
        Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator))
            .map(Path::of);
    return Stream.concat(path, debianFolders())
        .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
        .findFirst();
  }

  /// {@return the folders of all versions that Debian's packages can install, the newest first}
  private static Stream<Path> debianFolders() {
    return IntStream.iterate(99, version -> version >= 10, version -> version - 1)
        .mapToObj("/usr/lib/postgresql/%d/bin"::formatted)
        .map(Path::of);
  }

  /// {@return a new server} The server runs until it is closed, or until this JVM ends.
  ///
  /// @throws IOException if PostgreSQL is not installed, or does not start
  public static PostgresServer start() throws IOException {
    return start("127.0.0.1");
  }

  /// {@return a new server that trusts its whole subnet} Use it only in a private network
  /// namespace.
  ///
  /// @param host the address at which the server listens
  /// @throws IOException if PostgreSQL is not installed, or does not start
  public static PostgresServer start(String host) throws IOException {
    return start(host, "");
  }

  /// {@return a new server whose commits do not wait for the disk} They survive a kill of the
  /// server, but not a crash of the machine.
  ///
  /// @throws IOException if PostgreSQL is not installed, or does not start
  public static PostgresServer startWithoutFlush() throws IOException {
    return start("127.0.0.1", "fsync = off\n");
  }

  private static PostgresServer start(String host, String settings) throws IOException {
    Tier.rejectIfQuick("PostgreSQL");
    PostgresServer server =
        new PostgresServer(
            programs().orElseThrow(() -> new IOException("PostgreSQL is not installed")), host);
    server.run(
        "initdb",
        "--username=postgres",
        "--auth=trust",
        "--encoding=UTF8",
        "--locale=C",
        "--no-sync");
    Files.writeString(server.data.resolve("postgresql.conf"), settings, StandardOpenOption.APPEND);
    Files.writeString(
        server.data.resolve("pg_hba.conf"), "host all,replication all samenet trust\n");
    server.launch();
    return server;
  }

  /// {@return a standby with the present data of this server}
  ///
  /// @param follows whether the standby gets the later commits, too
  /// @throws IOException if the standby does not start
  public PostgresServer standby(boolean follows) throws IOException {
    PostgresServer standby = new PostgresServer(programs, host);
    standby.run(
        "pg_basebackup",
        "-h",
        host,
        "-p",
        "" + port,
        "-U",
        "postgres",
        "-D",
        ".",
        "-RN",
        "-c",
        "fast");
    if (!follows) {
      Files.writeString(standby.data.resolve("postgresql.auto.conf"), "");
    }
    standby.launch();
    return standby;
  }

  /// Makes this standby a primary.
  ///
  /// @throws IOException if this server is no standby
  public void promote() throws IOException {
    run("pg_ctl", "promote");
  }

  /// {@return a JDBC URL that leads to whichever of two servers is the primary}
  ///
  /// @param other the other server
  public String urlWith(PostgresServer other) {
    return "jdbc:postgresql://%s:%d,%s:%d/postgres?user=postgres&targetServerType=primary"
        .formatted(host, port, other.host, other.port);
  }

  private void launch() throws IOException {
    String options =
        "-h %s -p %d -c unix_socket_directories='' -c max_connections=400".formatted(host, port);
    run("pg_ctl", "start", "--log=" + data.resolve("log"), "--options=" + options);
  }

  /// Runs a program of PostgreSQL to its end.
  private void run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(data.toFile()).redirectErrorStream(true);
    builder.environment().put("PGDATA", data.toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " has failed: " + output);
    }
  }

  /// {@return the JDBC URL of the database} The URL stays the same after a restart.
  public String url() {
    return "jdbc:postgresql://%s:%d/postgres?user=postgres".formatted(host, port);
  }

  /// Kills all processes of the server at once, so that they cannot clean up. Then starts the
  /// server again with the same data.
  public void restartAfterKill() throws IOException {
    kill();
    launch();
    halted = List.of();
  }

  /// Kills all processes of the server at once, so that they cannot clean up.
  public void kill() throws IOException {
    if (halted.isEmpty()) {
      freeze(); // so that the server starts no further process
    }
    halted.forEach(ProcessHandle::destroyForcibly);
    halted.forEach(each -> each.onExit().join());
  }

  /// Stops all processes of the server. The kernel still accepts connections, and nothing answers.
  public void freeze() throws IOException {
    long main = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
    ProcessHandle handle = ProcessHandle.of(main).orElseThrow();
    sendStop(List.of(handle));
    halted = Stream.concat(Stream.of(handle), handle.descendants()).toList();
    sendStop(halted);
  }

  private static void sendStop(List<ProcessHandle> processes) throws IOException {
    var kill = new ProcessBuilder("sh", "-c", "kill -STOP \"$@\"", "freeze");
    processes.forEach(each -> kill.command().add(Long.toString(each.pid())));
    var _ = kill.start().onExit().join(); // a process may have ended meanwhile
  }

  /// {@return the port at which the server listens}
  public int port() {
    return port;
  }

  /// Stops the server and deletes its data. If another thread is closing the server, waits for it.
  @Override
  public synchronized void close() {
    if (!Files.exists(data)) {
      return; // closed before
    }
    try {
      if (!halted.isEmpty()) {
        restartAfterKill(); // only a start frees the shared memory of a killed server
      }
      if (Files.exists(data.resolve("postmaster.pid"))) {
        run("pg_ctl", "stop", "--mode=immediate");
      }
      try (Stream<Path> files = Files.walk(data)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
      watchdog.destroy();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
