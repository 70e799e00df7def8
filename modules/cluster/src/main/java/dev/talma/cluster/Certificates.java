package dev.talma.cluster;

import dev.talma.cluster.internal.transport.DevelopmentAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Makes certificates for development and tests: an authority, and a certificate for each node. In
/// production, use the authority and the tools of your organisation. Each node needs three files:
/// its certificate, its key and the certificate of the authority (see [Tls#pem]).
///
/// The first call of `create` makes the files `authority.pem` and `authority-key.pem`, and later
/// calls use them again. Every call makes new files `NAME.pem` and `NAME-key.pem` for each node.
/// Only the user that runs this class can read the keys. The keys use the curve P-256. The
/// certificate of the authority is valid for ten years, the certificate of a node for one year.
public final class Certificates {
  private Certificates() {}

  /// A node that needs a certificate.
  ///
  /// @param name the name of the node and of its files: letters, digits, dots, dashes and
  ///   underscores
  /// @param hosts the host names and IP addresses to which other nodes connect; an empty list means
  ///   localhost, `127.0.0.1` and `::1`
  public record Node(String name, List<String> hosts) {
    /// Rejects a name that cannot be a file name, and an entry of `hosts` that is neither a host
    /// name nor an IP address.
    public Node {
      if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}") || name.startsWith("authority")) {
        throw new IllegalArgumentException(
            "The name of a node with a certificate has up to 63 letters, digits, dots, dashes and"
                + " underscores and does not begin with \"authority\", but this is \""
                + name
                + "\"");
      }
      hosts = hosts.isEmpty() ? List.of("localhost", "127.0.0.1", "::1") : List.copyOf(hosts);
      for (String host : hosts) {
        if (!host.matches("[A-Za-z0-9.:_-]{1,253}")) {
          throw new IllegalArgumentException(
              "\""
                  + host
                  + "\", for the node "
                  + name
                  + ", is neither a host name nor an IP address");
        }
      }
    }

    /// {@return the node that a string describes}
    ///
    /// @param text `name`, or `name=host,host`
    public static Node parse(String text) {
      int equals = text.indexOf('=');
      return equals < 0
          ? new Node(text, List.of())
          : new Node(
              text.substring(0, equals), Arrays.asList(text.substring(equals + 1).split(",", -1)));
    }
  }

  /// Makes a certificate for each node. If the directory contains no authority, this method first
  /// makes an authority.
  ///
  /// *Threading*: blocks for about 1 s for each certificate, because it runs the JDK's `keytool`.
  ///
  /// @param directory the directory for the files; created if it does not exist
  /// @param nodes the nodes that need certificates
  /// @return the TLS settings for each node, in the order of the nodes
  /// @throws IOException if a file cannot be written, or if `keytool` is missing or fails
  public static List<Tls> create(Path directory, List<Node> nodes) throws IOException {
    var authority = DevelopmentAuthority.in(directory);
    List<Tls> files = new ArrayList<>();
    for (Node node : nodes) {
      files.add(authority.sign(node));
    }
    return files;
  }

  /// Makes certificates from the command line, and prints the names of the files.
  ///
  /// @param arguments the directory, then for each node `NAME` or `NAME=HOST,HOST`
  /// @throws IOException if a file cannot be written, or if `keytool` is missing or fails
  public static void main(String[] arguments) throws IOException {
    if (arguments.length < 2) {
      System.err.println(
          "Makes certificates for development. Usage: DIRECTORY NAME[=HOST,HOST...]...");
      System.exit(2);
    }
    List<Node> nodes = Arrays.stream(arguments).skip(1).map(Node::parse).toList();
    for (Tls tls : create(Path.of(arguments[0]), nodes)) {
      System.out.println(tls.certificate() + " " + tls.key() + " " + tls.authority());
    }
  }
}
