package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.codec.KnownAs;
import dev.talma.codec.format.json.CodecCheck;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.internal.named.TimerKeyEncoder;
import dev.talma.plumbing.ClassCheck;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Currency;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The texts with which the keys of timers and the values of timeouts move.
class MovedValuesTest {
  private static final Currency EURO = Currency.getInstance("EUR");

  record Key(Object part) {}

  @KnownAs("Reservation")
  record Hold(long cents) {}

  private final ClassCheck.MovedValueCodec codec =
      new CodecCheck()
          .movedValues(
              new References() {
                @Override
                public ActorId identify(ActorRef<?> reference) {
                  throw new AssertionError(reference);
                }

                @Override
                public ActorRef<?> refer(ActorId actor) {
                  throw new AssertionError(actor);
                }
              });

  private static String text(Object key) {
    return TimerKeyEncoder.text(key).orElseThrow();
  }

  @Test
  void keysThatOlderNodesKnowKeepTheirTexts() {
    String text = text(new Key(List.of("=a", 7L, DayOfWeek.MONDAY, LocalDate.of(2027, 5, 1))));
    assertEquals(
        "dev.talma.cluster.moves.MovedValuesTest$Key[java.util.List[java.lang.String/2/=a, java.lang.Long/1/7, java.time.DayOfWeek/6/MONDAY, java.time.LocalDate/10/2027-05-01]]",
        text);
    assertFalse(TimerKeyEncoder.isValueKey(text));
  }

  @Test
  void anyFurtherPartMakesAValueKey() {
    Stream.of(EURO, Optional.empty(), Optional.of("a"), Set.of(), Map.of("a", 1))
        .flatMap(part -> Stream.of(part, new Key(List.of("a", part))))
        .forEach(key -> assertTrue(TimerKeyEncoder.isValueKey(text(key)), key::toString));
  }

  @Test
  void orderCountsOnlyInAList() {
    List<Locale> both = List.of(Locale.UK, Locale.FRANCE);
    assertEquals(text(new LinkedHashSet<>(both)), text(new LinkedHashSet<>(both.reversed())));
    assertNotEquals(text(both), text(both.reversed()));
    assertNotEquals(text(Map.of("a", "b")), text(Map.of("b", "a")));
  }

  @Test
  void keyThatIsComparedByIdentityHasNoText() {
    Stream.of(new Object(), Pattern.compile("a"), new byte[0], (Runnable) () -> {})
        .flatMap(part -> Stream.of(part, new Key(Optional.of(part))))
        .forEach(key -> assertEquals(Optional.empty(), TimerKeyEncoder.text(key)));
  }

  @Test
  void recordIsReadIfTheCodeUsesItsClass() {
    for (Object each : List.of(new Hold(5), new ActorId("seat", "1"), EURO)) {
      assertEquals(each, codec.read(codec.write(each), MovedValuesTest.class));
    }
    assertTrue(codec.write(new Hold(5)).contains("$Reservation"));
  }

  @Test
  void otherNodeCannotChooseAClassThatTheCodeDoesNotUse() {
    String text = codec.write(new Hold(5));
    var refusal =
        assertThrows(
            IllegalArgumentException.class, () -> codec.read(text, MovedTimeoutsTest.class));
    assertTrue(refusal.getMessage().contains("does not use the class"), refusal::getMessage);
  }
}
