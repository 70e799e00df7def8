package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.codec.Converters;
import dev.talma.codec.format.json.CodecCheck;
import dev.talma.codec.format.types.JacksonSwitch;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores beans that Lombok itself has generated. The test compiles them, so no other class needs it.
/// The manual shows `Cart` and `Item`.
@Tag("gate")
class LombokTest {
  private static final String SOURCE =
      """
      import com.fasterxml.jackson.annotation.JsonIgnore;
      import dev.talma.codec.Stored;
      import java.time.Instant;
      import java.util.*;
      import lombok.*;
      import lombok.experimental.SuperBuilder;
      import lombok.extern.jackson.Jacksonized;
      import tools.jackson.databind.annotation.*;

      @Data
      class Cart {
        private List<Item> items = new ArrayList<>();
        @JsonIgnore @Stored private String coupon; // stored, but not in your web API
      }

      @Value @Builder @Jacksonized
      class Item {
        String sku;
        @Builder.Default UUID id = UUID.randomUUID();
      }

      public class Shop {
        @Value @Builder @JsonDeserialize(builder = Line.LineBuilder.class)
        public static class Line {
          String sku;
          @Builder.Default int count = 1;
          @Singular List<String> tags;
          @JsonPOJOBuilder(withPrefix = "") public static class LineBuilder {}
        }
        @Value public static class Money { long cents; String currency; }
        @Data @NoArgsConstructor @SuperBuilder
        public static class Audited { private Instant createdAt; private boolean isDeleted; }
        @Data @NoArgsConstructor @SuperBuilder @EqualsAndHashCode(callSuper = true)
        public static class Order extends Audited {
          private String eMail;
          private Boolean isGift;
          private Money total;
          private Cart cart;
          @Builder.Default private List<Line> lines = new ArrayList<>();
        }
        @Data public static class Counter implements java.util.function.IntSupplier, Runnable {
          private int count;
          @Getter(lazy = true) private final int total = 10 * count;
          public void run() { count++; }
          @JsonIgnore public int getAsInt() { return getTotal(); }
        }
        public static Object order() {
          Cart cart = new Cart();
          cart.setCoupon("spring");
          cart.getItems().add(Item.builder().sku("jam").build());
          return Order.builder().cart(cart).createdAt(Instant.EPOCH).isDeleted(true).eMail("ada").isGift(true)
              .total(new Money(80, "EUR")).lines(List.of(Line.builder().sku("tea").tag("hot").build())).build();
        }
      }
      """;

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private static String jarOf(String name) throws Exception {
    return Path.of(Class.forName(name).getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
  }

  @Test
  @Tag("CC-13")
  void beansSurviveARestart(@TempDir Path folder) throws Exception {
    String jars =
        String.join(
            File.pathSeparator,
            jarOf("lombok.Data"),
            jarOf("dev.talma.codec.Stored"),
            jarOf("tools.jackson.databind.ObjectMapper"),
            jarOf("tools.jackson.core.JsonParser"),
            jarOf("com.fasterxml.jackson.annotation.JsonAlias"));
    Files.writeString(folder.resolve("lombok.config"), "lombok.jacksonized.jacksonVersion += 3");
    Path source = Files.writeString(folder.resolve("Shop.java"), SOURCE);
    assertEquals(
        0,
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(
                System.out,
                System.err,
                "-proc:full",
                "-parameters",
                "-cp",
                jars,
                source.toString()));
    Converters.useJackson();
    try (var loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      Object order = loader.loadClass("Shop").getMethod("order").invoke(null);
      Class<?> type = order.getClass();
      assertEquals(List.of(), new CodecCheck().check(type, "the state", true));
      String text = Versions.plain(type).writeState(order);
      assertEquals("", Versions.refusal(type, type));
      var loaded = Versions.stored(type, type).loadState(text);
      assertEquals(order, loaded.state());
      assertEquals(text, loaded.writer().write(loaded.state()).text());

      Object counter = loader.loadClass("Shop$Counter").getConstructor().newInstance();
      var counters = Versions.plain(counter.getClass());
      Object read = counters.readState(counters.writeState(counter));
      for (Object each : List.of(counter, read)) {
        ((Runnable) each).run();
        assertEquals(10, ((IntSupplier) each).getAsInt());
      }
    }
  }
}
