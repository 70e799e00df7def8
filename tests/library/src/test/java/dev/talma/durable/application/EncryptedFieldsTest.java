package dev.talma.durable.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.workflow.WorkflowType;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The recipe of `docs/guides/personal-data.md`.
@Tag("gate")
class EncryptedFieldsTest extends Service {
  private static final Map<String, SecretKey> KEYS = new ConcurrentHashMap<>();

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

  static {
    Converters.register(Personal.class, Sealed.class, it -> seal(it), it -> open(it));
  }

  /// Can change in place, and has no `equals`.
  static final class Pin {
    final char[] digits;

    Pin(String digits) {
      this.digits = digits.toCharArray();
    }
  }

  record Customer(Personal address, Pin pin) {}

  record Show(boolean changesPin) implements Request<Show, String> {}

  @Test
  void fieldIsUnreadableWithoutItsKeyAndAReadWritesNothing() throws Exception {
    KEYS.put("4711", KeyGenerator.getInstance("AES").generateKey());
    Converters.register(
        Pin.class,
        String.class,
        it -> new String(it.digits) + UUID.randomUUID(),
        it -> new Pin(it.substring(0, 2)));
    var address = new Personal("4711", Optional.of("Mill Lane"));
    var type =
        ActorType.of(
                "customer",
                Show.class,
                () ->
                    Actor.<Show, Customer>stateful(
                        () -> new Customer(address, new Pin("11")),
                        (state, show, ctx) -> {
                          if (show.changesPin()) {
                            state.pin().digits[0]++;
                          }
                          ctx.reply(
                              show,
                              state.address().text().orElse("erased")
                                  + " "
                                  + new String(state.pin().digits));
                          return state;
                        }))
            .withState(Customer.class)
            .durable();
    var letter = WorkflowType.resilient("letter", Personal.class, Personal.class, (to, _) -> to);
    try (ActorSystem system = start("first", type, letter.actors())) {
      var customer = system.actor(type, "4711");
      customer.ask(new Show(true));
      List<String> revision = sql("select revision from talma_state");
      assertEquals("Mill Lane 21", customer.ask(new Show(false)));
      assertEquals("Mill Lane 21", customer.ask(new Show(false)));
      assertEquals(revision, sql("select revision from talma_state"));
      customer.ask(new Show(true));
      assertEquals(address, letter.on(system, "1").start(address).start(address).result(PATIENCE));
    }
    assertFalse(
        sql("select body from talma_state union all select body from talma_entry")
            .toString()
            .contains("Mill Lane"));
    KEYS.remove("4711");
    ActorSystem system = start("second", type, letter.actors());
    assertEquals("erased 31", system.actor(type, "4711").ask(new Show(false)));
    assertEquals(Optional.empty(), letter.on(system, "1").result(PATIENCE).text());
  }
}
