import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorSystem;
import dev.talma.codec.Converters;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

static final Map<String, SecretKey> KEYS = new ConcurrentHashMap<>();

record Personal(String person, Optional<String> text) {}

record Sealed(String person, byte[] iv, byte[] data) {}

static Sealed seal(Personal value) {
  SecretKey key = KEYS.get(value.person());
  if (key == null || value.text().isEmpty()) {
    return new Sealed(value.person(), new byte[0], new byte[0]);
  }
  byte[] iv = new byte[12];
  new SecureRandom().nextBytes(iv);
  byte[] clear = value.text().get().getBytes(UTF_8);
  return new Sealed(value.person(), iv, crypt(Cipher.ENCRYPT_MODE, key, iv, clear));
}

static Personal open(Sealed sealed) {
  SecretKey key = KEYS.get(sealed.person());
  if (key == null || sealed.data().length == 0) {
    return new Personal(sealed.person(), Optional.empty());
  }
  byte[] clear = crypt(Cipher.DECRYPT_MODE, key, sealed.iv(), sealed.data());
  return new Personal(sealed.person(), Optional.of(new String(clear, UTF_8)));
}

static byte[] crypt(int mode, SecretKey key, byte[] iv, byte[] data) {
  try {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(128, iv));
    return cipher.doFinal(data);
  } catch (GeneralSecurityException e) {
    throw new IllegalStateException(e);
  }
}

void main() throws GeneralSecurityException {
  Converters.register(Personal.class, Sealed.class, it -> seal(it), it -> open(it));
  KEYS.put("4711", KeyGenerator.getInstance("AES").generateKey());

  var letters = WorkflowType.resilient("letter", Personal.class, Personal.class, (to, _) -> to);
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(letters.actors()))) {
    var letter = letters.on(system, "1").start(new Personal("4711", Optional.of("Mill Lane")));
    IO.println("With the key: " + letter.result(Duration.ofMinutes(1)).text());
    KEYS.remove("4711");
    IO.println("Without the key: " + letter.result(Duration.ofMinutes(1)).text());
  }
}
