package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Tls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The contents of a node's PEM files. Netty can read these files, too. But only this class says in
/// its error messages what is wrong with which file, and what to do.
///
/// @param chain the certificate of the node, followed by the intermediate certificates
/// @param key the private key of the node
/// @param authorities the certificates of the trusted authorities
public record PemFiles(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {
  private static final int LONGEST = 1 << 20;
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN ([A-Z ]*)PRIVATE KEY-----(.*?)-----END", Pattern.DOTALL);
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", Pattern.DOTALL);

  /// {@return the contents of the files}
  ///
  /// @param tls the names of the files
  /// @throws IllegalArgumentException if a file cannot be read, or has another format; the message
  ///   names the file, and says what to do
  public static PemFiles read(Tls tls) {
    List<X509Certificate> chain = certificates(tls.certificate(), "certificate");
    PrivateKey key = key(tls.key(), chain.getFirst().getPublicKey());
    return new PemFiles(chain, key, certificates(tls.authority(), "authority"));
  }

  static List<X509Certificate> certificates(Path file, String what) {
    try {
      var found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(onlyCertificates(bytes(file, what))));
      if (found.isEmpty()) {
        throw new CertificateException("there is no BEGIN CERTIFICATE");
      }
      return found.stream().map(X509Certificate.class::cast).toList();
    } catch (CertificateException e) {
      String why = " holds no certificate in PEM form: " + e.getMessage();
      throw new IllegalArgumentException("The " + what + " file " + file + why, e);
    }
  }

  /// {@return the certificates of a file without its other blocks, such as a key; the whole file if
  /// it has no certificate in PEM form}
  private static byte[] onlyCertificates(byte[] file) {
    String blocks =
        CERTIFICATE
            .matcher(new String(file, StandardCharsets.ISO_8859_1))
            .results()
            .map(block -> block.group().replaceAll("\\s*\\R\\s*", "\n") + "\n")
            .collect(Collectors.joining());
    return blocks.isEmpty() ? file : blocks.getBytes(StandardCharsets.ISO_8859_1);
  }

  static PrivateKey key(Path file, PublicKey of) {
    Matcher found = KEY.matcher(new String(bytes(file, "key"), StandardCharsets.ISO_8859_1));
    if (!found.find()) {
      throw new IllegalArgumentException(
          "The key file " + file + " holds no private key in PEM form (BEGIN PRIVATE KEY)");
    }
    String form = found.group(1) + "PRIVATE KEY";
    if (form.startsWith("ENCRYPTED") || found.group(2).contains("Proc-Type:")) {
      throw new IllegalArgumentException(
          "The key file %s holds an encrypted key. Remove its password: openssl pkey -in OLD -out NEW"
              .formatted(file));
    }
    boolean isTraditional = form.equals("RSA PRIVATE KEY") || form.equals("EC PRIVATE KEY");
    if (!isTraditional && !form.equals("PRIVATE KEY")) {
      throw new IllegalArgumentException(
          ("The key file %s holds a key of the form \"%s\". Turn it into PKCS#8:"
                  + " openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW")
              .formatted(file, form));
    }
    try {
      byte[] der = Base64.getMimeDecoder().decode(found.group(2));
      return KeyFactory.getInstance(of.getAlgorithm())
          .generatePrivate(
              new PKCS8EncodedKeySpec(isTraditional ? Pkcs8KeyConverter.wrap(der, of) : der));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "The key file %s does not hold a key of the kind of the certificate's, %s: %s"
              .formatted(file, of.getAlgorithm(), e.getMessage()),
          e);
    }
  }

  private static byte[] bytes(Path file, String what) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(LONGEST + 1);
      if (bytes.length > LONGEST) {
        throw new IllegalArgumentException(
            "The %s file %s has more than %,d bytes, which is the limit. Keep only the needed certificates and keys in it"
                .formatted(what, file, LONGEST));
      }
      return bytes;
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException("The " + what + " file " + file + " does not exist", e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The " + what + " file " + file + " cannot be read: " + e, e);
    }
  }

  /// Checks that the files belong together, and that the certificate is valid now.
  ///
  /// @param tls the names of the files, for the error message
  /// @throws IllegalArgumentException if a check fails
  public void check(Tls tls) {
    String own = "The certificate " + tls.certificate();
    try {
      chain.getFirst().checkValidity();
      if (!isPair(chain.getFirst().getPublicKey(), key)) {
        throw new IllegalArgumentException(
            "The key " + tls.key() + " is not that of the certificate " + tls.certificate());
      }
      var parameters =
          new PKIXParameters(
              authorities.stream().map(a -> new TrustAnchor(a, null)).collect(Collectors.toSet()));
      parameters.setRevocationEnabled(false);
      var path =
          CertificateFactory.getInstance("X.509")
              .generateCertPath(chain.stream().filter(c -> !authorities.contains(c)).toList());
      var _ = CertPathValidator.getInstance("PKIX").validate(path, parameters);
    } catch (CertificateExpiredException e) {
      throw new IllegalArgumentException(
          own + " has expired (" + e.getMessage() + "). Renew it", e);
    } catch (CertificateNotYetValidException e) {
      throw new IllegalArgumentException(
          own + " is not valid yet (" + e.getMessage() + "). Is this machine's clock right?", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "%s was not signed by the authority %s, or those in between are missing from its file: %s"
              .formatted(own, tls.authority(), e.getMessage()),
          e);
    }
  }

  private static boolean isPair(PublicKey open, PrivateKey secret) {
    try {
      String algorithm = open.getAlgorithm();
      Signature signature =
          Signature.getInstance(
              switch (algorithm) {
                case "EC" -> "SHA256withECDSA";
                case "RSA" -> "SHA256withRSA";
                default -> algorithm;
              });
      signature.initSign(secret);
      byte[] signed = signature.sign();
      signature.initVerify(open);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
