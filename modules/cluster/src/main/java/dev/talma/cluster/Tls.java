package dev.talma.cluster;

import dev.talma.cluster.internal.transport.PemFiles;
import dev.talma.plumbing.ConfiguredPath;
import java.nio.file.Path;
import java.util.Objects;

/// The certificate of a node, and the authority that the node trusts. The nodes of a cluster use
/// TLS 1.3, and both ends of a connection show their certificates.
///
/// *Trust*: every process with a certificate from the authority can join the cluster. So the
/// authority should sign certificates only for this cluster. The name in a certificate need not be
/// the name of the node. With [#verifyingHostNames()], the certificate of a node must name the host
/// to which other nodes connect.
///
/// *Renewal*: when the files have changed, the node reads them again before its next connection. If
/// the new files are not valid, the node logs that and continues with the old files. Open
/// connections stay open even if their certificates expire.
///
/// For development and tests, [Certificates] makes the files for TLS.
public final class Tls {
  private final Path certificate;
  private final Path key;
  private final Path authority;
  private final boolean verifiesHostNames;

  private Tls(Path certificate, Path key, Path authority, boolean verifiesHostNames) {
    this.certificate = ConfiguredPath.of(Objects.requireNonNull(certificate, "certificate"));
    this.key = ConfiguredPath.of(Objects.requireNonNull(key, "key"));
    this.authority = ConfiguredPath.of(Objects.requireNonNull(authority, "authority"));
    this.verifiesHostNames = verifiesHostNames;
  }

  /// {@return TLS settings from three files; this method reads and checks the files}
  ///
  /// @param certificate a PEM file with the certificate of this node, followed by the intermediate
  ///   certificates, if any. If the certificate restricts its use, it must allow the use by a
  ///   server and by a client
  /// @param key a PEM file with the private key, not encrypted: `BEGIN PRIVATE KEY`, `BEGIN RSA
  ///   PRIVATE KEY` or `BEGIN EC PRIVATE KEY`. It may be the file of the certificate
  /// @param authority a PEM file with the certificate of the authority; while you replace the
  ///   authority, the file contains the certificates of the old and the new authority
  /// @throws IllegalArgumentException if a file cannot be read, has another format, or does not
  ///   match the other files, or if the certificate is not valid now
  public static Tls pem(Path certificate, Path key, Path authority) {
    var tls = new Tls(certificate, key, authority, false);
    PemFiles.read(tls).check(tls);
    return tls;
  }

  /// {@return TLS settings from two files; otherwise as [#pem(Path, Path, Path)]}
  ///
  /// @param certificateAndKey a PEM file with the certificate of this node and its private key, in
  ///   any order
  /// @param authority a PEM file with the certificate of the authority
  /// @throws IllegalArgumentException if the files cannot be used
  public static Tls pem(Path certificateAndKey, Path authority) {
    return pem(certificateAndKey, certificateAndKey, authority);
  }

  /// {@return these settings with a check of host names} When this node connects to another node,
  /// the certificate of that node must contain the host to which this node connects, as a DNS name
  /// or an IP address. So a stolen certificate can be used only on its own host. But each node
  /// needs a certificate for its own host.
  public Tls verifyingHostNames() {
    return new Tls(certificate, key, authority, true);
  }

  /// {@return the file with this node's certificate}
  public Path certificate() {
    return certificate;
  }

  /// {@return the file with the private key}
  public Path key() {
    return key;
  }

  /// {@return the file with the certificate of the authority}
  public Path authority() {
    return authority;
  }

  /// {@return whether the certificate of another node must contain the host of that node}
  public boolean verifiesHostNames() {
    return verifiesHostNames;
  }

  /// {@return the names of the files}
  @Override
  public String toString() {
    return "TLS with the certificate " + certificate + " and the authority " + authority;
  }
}
