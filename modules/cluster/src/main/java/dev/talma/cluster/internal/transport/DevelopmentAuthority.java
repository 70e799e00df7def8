package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Certificates;
import dev.talma.cluster.Tls;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/// A certificate authority for development, whose files are in a directory. This class runs the
/// JDK's tool `keytool`, because the JDK has no other way to create certificates. After `keytool`
/// has run, this class converts the key store to PEM files.
public final class DevelopmentAuthority {
  private static final String AUTHORITY = "authority";
  private static final String PASSWORD = "secret"; // only this user can open the key store

  private final Path directory;

  private DevelopmentAuthority(Path directory) {
    this.directory = directory;
  }

  /// {@return the authority in a directory; creates it if there is none}
  ///
  /// @param directory the directory with the files of the authority
  /// @throws IOException if files cannot be written
  public static DevelopmentAuthority in(Path directory) throws IOException {
    Files.createDirectories(directory);
    var made = new DevelopmentAuthority(directory);
    if (!Files.exists(made.certificate(AUTHORITY)) || !Files.exists(made.key(AUTHORITY))) {
      String use = "-ext bc:critical=ca:true -ext ku:critical=keyCertSign,cRLSign -validity 3650";
      made.make(AUTHORITY, "Talma development authority", "-startdate -1d " + use);
    }
    return made;
  }

  /// {@return new files for a node}
  ///
  /// @param node the node
  /// @throws IOException if files cannot be written
  public Tls sign(Certificates.Node node) throws IOException {
    sign(node, "-1d", 366);
    return Tls.pem(certificate(node.name()), key(node.name()), certificate(AUTHORITY));
  }

  Path certificate(String name) {
    return directory.resolve(name + ".pem");
  }

  Path key(String name) {
    return directory.resolve(name + "-key.pem");
  }

  /// @param start when the certificate becomes valid, relative to now, in the format of keytool,
  ///   such as `-1H`
  /// @param days how many days the certificate is valid
  void sign(Certificates.Node node, String start, int days) throws IOException {
    String hosts =
        node.hosts().stream()
            .map(host -> (host.matches(".*:.*|[0-9.]+") ? "ip:" : "dns:") + host)
            .collect(Collectors.joining(","));
    String use =
        "-signer authority -ext eku=serverAuth,clientAuth -ext ku:critical=digitalSignature";
    String valid = " -startdate " + start + " -validity " + days;
    make(node.name(), node.name(), use + valid + " -ext san=" + hosts);
  }

  /// Makes a key and its certificate, and writes them to files.
  private void make(String file, String subject, String options) throws IOException {
    Path folder = Files.createTempDirectory("certificates"); // only this user can read it
    Path temporary = folder.resolve("store.p12");
    char[] password = PASSWORD.toCharArray();
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      if (!file.equals(AUTHORITY)) {
        X509Certificate own = PemFiles.certificates(certificate(AUTHORITY), AUTHORITY).getFirst();
        Certificate[] chain = {own};
        store.setKeyEntry(
            AUTHORITY, PemFiles.key(key(AUTHORITY), own.getPublicKey()), password, chain);
      }
      try (OutputStream out = Files.newOutputStream(temporary)) {
        store.store(out, password);
      }
      keytool(temporary, subject, options);
      store = KeyStore.getInstance(temporary.toFile(), password);
      write(key(file), "PRIVATE KEY", store.getKey("new", password).getEncoded());
      write(certificate(file), "CERTIFICATE", store.getCertificate("new").getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("The key of the authority cannot be used: " + e.getMessage(), e);
    } finally {
      Files.deleteIfExists(temporary);
      Files.deleteIfExists(folder);
    }
  }

  private static void keytool(Path store, String subject, String options) throws IOException {
    Path tool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    List<String> command = new ArrayList<>(List.of(tool.toString(), "-genkeypair"));
    command.add("-J-XX:TieredStopAtLevel=1"); // the tool ends before optimized code would help
    Collections.addAll(command, options.split(" ", -1));
    Collections.addAll(command, "-alias", "new", "-dname", "CN=" + subject);
    Collections.addAll(command, "-keyalg", "EC", "-groupname", "secp256r1");
    Collections.addAll(command, "-keystore", store.toString(), "-storepass", PASSWORD);
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new IOException(
          "Certificates are made with keytool, which this Java has not at "
              + tool
              + ". Run it with a whole JDK, or let the organisation's authority make them",
          e);
    }
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("keytool has failed: " + output.strip());
    }
  }

  private void write(Path file, String kind, byte[] der) throws IOException {
    // Only this user can read a file from createTempFile.
    Path draft =
        kind.equals("CERTIFICATE")
            ? directory.resolve(file.getFileName() + ".new")
            : Files.createTempFile(directory, "key", ".new");
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    Files.writeString(
        draft, "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, base64));
    Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
  }
}
