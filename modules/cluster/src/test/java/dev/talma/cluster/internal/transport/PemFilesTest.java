package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Certificates;
import dev.talma.cluster.Tls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PemFilesTest {
  @TempDir Path folder;

  private static KeyPair pair(String algorithm, int bits) throws Exception {
    var generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  private static String block(String name, String content) {
    return "-----BEGIN " + name + "-----\r\n" + content + "\r\n-----END " + name + "-----\r\n";
  }

  /// {@return a key in its traditional form} This is the third value inside PKCS#8.
  private static String traditional(KeyPair pair) {
    ByteBuffer in = ByteBuffer.wrap(pair.getPrivate().getEncoded());
    int _ = length(in);
    for (int i = 0; i < 2; i++) {
      int length = length(in);
      in.position(in.position() + length);
    }
    int length = length(in);
    byte[] key = Arrays.copyOfRange(in.array(), in.position(), in.position() + length);
    return block(
        pair.getPublic().getAlgorithm() + " PRIVATE KEY",
        Base64.getMimeEncoder().encodeToString(key));
  }

  private static int length(ByteBuffer in) {
    int first = in.getShort() & 0xFF;
    return switch (first) {
      case 0x81 -> in.get() & 0xFF;
      case 0x82 -> in.getShort();
      default -> first;
    };
  }

  private Path file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ".pem"), content);
  }

  @ParameterizedTest
  @CsvSource({"RSA, 1024", "EC, 256", "EC, 384", "EC, 521"})
  void traditionalKeyIsRead(String algorithm, int bits) throws Exception {
    KeyPair pair = pair(algorithm, bits);
    Path key = file(block("EC PARAMETERS", "BggqhkjOPQMBBw==") + traditional(pair));
    assertEquals(pair.getPrivate(), PemFiles.key(key, pair.getPublic()));
  }

  @Test
  void keyOfAnotherAlgorithmOrWithPasswordIsRefusedWithAdvice() throws Exception {
    KeyPair pair = pair("EC", 256);
    assertTrue(
        refusal(traditional(pair("RSA", 1024)), pair).contains("a key of the kind of the cert"));
    String headers = "Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA";
    assertTrue(refusal(block("EC PRIVATE KEY", headers), pair).contains("an encrypted key"));
    assertTrue(refusal(block("ENCRYPTED PRIVATE KEY", "AAAA"), pair).contains("an encrypted key"));
  }

  private String refusal(String content, KeyPair pair) throws IOException {
    Path key = file(content);
    return assertThrows(IllegalArgumentException.class, () -> PemFiles.key(key, pair.getPublic()))
        .getMessage();
  }

  @Test
  @Tag("long")
  void certificateAndKeyMayShareFileInAnyOrder() throws Exception {
    Tls apart = Certificates.create(folder, List.of(Certificates.Node.parse("a"))).getFirst();
    String certificate = Files.readString(apart.certificate());
    String key = Files.readString(apart.key());
    for (String both :
        List.of(
            certificate + key,
            (certificate + key).replace("\n", " \t\r\n "),
            "Bag Attributes\n" + key + certificate)) {
      assertEquals(PemFiles.read(apart), PemFiles.read(Tls.pem(file(both), apart.authority())));
    }
  }
}
