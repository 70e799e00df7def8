package dev.talma.actors.routers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import java.time.Month;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the routee of a key does not depend on the identity of an enum constant.
class EnumKeysTest {
  record Job(Object key) implements Request<Job, String> {}

  private record Shelf(long row, Object label, boolean isCold) {}

  record Mail(String address, Month month) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Mail mail && mail.address.equalsIgnoreCase(address);
    }

    @Override
    public final int hashCode() {
      return address.toLowerCase(Locale.ROOT).hashCode();
    }
  }

  private static final List<Function<Object, Object>> SHAPES =
      List.of(
          part -> Arrays.asList(7, null, part),
          part -> Set.of(7, part),
          part -> Map.of(part, 7, "other", part),
          Optional::of,
          part -> new Shelf(7L << 33, part, true),
          part -> List.of(new Shelf(1, new Shelf(2, List.of(part), false), true)));

  private final ActorSystem system = ActorSystem.create("shop");
  private final ActorRef<Job> pool =
      system.spawn(
          "pool",
          Router.pool(
              8,
              Actor.handler(Job.class, () -> (job, ctx) -> ctx.reply(job, ctx.self().name())),
              Routing.byKey(Job::key)));

  @AfterEach
  void close() {
    system.close();
  }

  private void assertSameWorker(Object one, Object other) {
    assertEquals(pool.ask(new Job(one)), pool.ask(new Job(other)), other::toString);
  }

  @Test
  @Tag("S-21")
  void enumCountsByItsNameAloneAndInsideOfOtherKeys() {
    for (Month month : Month.values()) {
      assertSameWorker(month.name(), month);
      SHAPES.forEach(shape -> assertSameWorker(shape.apply(month.name()), shape.apply(month)));
    }
  }

  @Test
  @Tag("S-21")
  void keyWithoutAnEnumCountsByItsHashCode() {
    for (Month month : Month.values()) {
      for (var shape : SHAPES) {
        Object key = shape.apply(month.name());
        assertSameWorker(key.hashCode(), key);
      }
    }
  }

  @Test
  @Tag("S-21")
  void equalRecordsWithTheirOwnHashCodeHaveOneWorker() {
    for (Month month : Month.values()) {
      assertSameWorker(new Mail("ada", Month.MAY), new Mail("Ada", month));
    }
  }
}
