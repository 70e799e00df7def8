package dev.talma.cli;

import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that secure the connections to a cluster.
final class TlsOptions {
  private static final String KEY = "-key.pem";
  private static final String AUTHORITY = "authority";

  @Option(names = "--tls", paramLabel = "DIR", description = "The folder of the command cert.")
  private @Nullable Path folder;

  @Option(names = "--cert", paramLabel = "FILE", description = "A certificate, instead of --tls.")
  private @Nullable Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "Its key, unless --cert has it.")
  private @Nullable Path key;

  @Option(names = "--ca", paramLabel = "FILE", description = "The authority of the cluster.")
  private @Nullable Path authority;

  @Option(
      names = "--insecure",
      description = "Allows connections without TLS to other machines and other accounts.")
  private boolean isInsecure;

  ClusterSettings applyTo(ClusterSettings settings) {
    ClusterSettings allowed = isInsecure ? settings.withInsecure() : settings;
    if (certificate == null && key == null && authority == null) {
      return folder == null ? allowed : allowed.withTls(inFolder(folder));
    }
    if (certificate == null || authority == null || folder != null) {
      throw CommandFailure.wrongUse("Use either --tls, or --cert with --ca");
    }
    return allowed.withTls(Tls.pem(certificate, key == null ? certificate : key, authority));
  }

  /// {@return the certificate for `client` or, if there is none, any other certificate}
  private static Tls inFolder(Path folder) {
    List<String> names;
    try (Stream<Path> files = Files.list(folder)) {
      names =
          files
              .map(file -> file.getFileName().toString())
              .filter(file -> file.endsWith(KEY) && !file.startsWith(AUTHORITY))
              .map(file -> file.substring(0, file.length() - KEY.length()))
              .sorted()
              .toList();
    } catch (IOException _) {
      throw CommandFailure.failed("--tls: " + folder + " cannot be read");
    }
    if (names.isEmpty()) {
      throw CommandFailure.failed(
          "--tls: there is no certificate in %1$s. This makes one: talma cert %1$s client"
              .formatted(folder));
    }
    String name = names.contains("client") ? "client" : names.getFirst();
    return Tls.pem(
        folder.resolve(name + ".pem"),
        folder.resolve(name + KEY),
        folder.resolve(AUTHORITY + ".pem"));
  }
}
