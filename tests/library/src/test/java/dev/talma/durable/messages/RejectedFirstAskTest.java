package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorType;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A rolled back ask stores an initial state only if that state may have an id or a time.
class RejectedFirstAskTest {
  record Get(boolean throwsRejection) implements Request<Get, String> {}

  @Rejection
  static final class NotFound extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  record Blank(
      int count,
      BigDecimal price,
      boolean isOpen,
      DayOfWeek day,
      String name,
      UUID id,
      List<String> stops,
      Map<String, Integer> seats,
      Optional<String> note) {}

  record Nested(Blank blank, Optional<LocalDate> since) {}

  record Code(String text) {}

  record Secret(int number) {}

  record Reference(UUID id) {}

  record Deck(List<Integer> cards) {}

  private static final Blank BLANK =
      new Blank(
          0,
          BigDecimal.ZERO,
          true,
          DayOfWeek.FRIDAY,
          "",
          null,
          new ArrayList<>(),
          Map.of(),
          Optional.empty());

  static List<Record> blankStates() {
    return List.of(BLANK, new Nested(BLANK, Optional.empty()));
  }

  static List<Record> otherStates() {
    return List.of(
        new Nested(BLANK, Optional.of(LocalDate.EPOCH)),
        new Code("4f2a"),
        new Secret(7),
        new Reference(new UUID(0, 0)),
        new Deck(List.of(0)));
  }

  private static <S> List<String> storedAfter(Get request, Class<S> state, Object initial) {
    ActorType<Get> trips =
        ActorType.stateful(
                "trip",
                Get.class,
                state,
                () -> state.cast(initial),
                (trip, get, ctx) -> {
                  if (get.throwsRejection) {
                    throw new NotFound();
                  }
                  ctx.fail(get, new NotFound());
                  return trip;
                })
            .durable();
    try (var system =
        TestSystem.create(
            "ride", t -> t.withSystem(s -> s.withStore(new MemoryStore()).withTypes(trips)))) {
      for (int i = 0; i < 2; i++) {
        assertThrows(RequestFailedException.class, () -> system.actor(trips, "typo").ask(request));
      }
      return system.names(trips, "", 9);
    }
  }

  @ParameterizedTest
  @MethodSource("blankStates")
  @Tag("DU-25")
  void blankStateIsNotStored(Record initial) {
    assertEquals(List.of(), storedAfter(new Get(true), initial.getClass(), initial));
  }

  @ParameterizedTest
  @MethodSource("otherStates")
  @Tag("DU-25")
  void stateThatMayBeRandomIsStored(Record initial) {
    assertEquals(List.of("typo"), storedAfter(new Get(true), initial.getClass(), initial));
  }

  @Test
  @Tag("DU-25")
  void failureWithoutARollbackStoresABlankState() {
    assertEquals(List.of("typo"), storedAfter(new Get(false), Blank.class, BLANK));
  }
}
