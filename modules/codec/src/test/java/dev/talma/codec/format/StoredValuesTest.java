package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.plain;
import static dev.talma.codec.format.Versions.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.codec.KnownAs;
import dev.talma.durable.UnreadableStateException;
import java.time.DayOfWeek;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A value comes back as it was stored.
class StoredValuesTest {
  record Gaps(List<String> list, Map<String, Long> map, int last) {}

  record Last(int last) {}

  record Week(Queue<String> jobs, EnumSet<DayOfWeek> days, EnumMap<DayOfWeek, Long> hours) {}

  record Mail(String address) {}

  record Lowered(String address, int bounces) {
    Lowered {
      address = address.replace('A', 'a');
    }
  }

  record Invited(String address, UUID code) {
    Invited(String address) {
      this(address, UUID.randomUUID());
    }
  }

  @KnownAs("Reason")
  enum Cause {
    @KnownAs("UNPAID")
    LATE
  }

  private static final Gaps GAPS =
      new Gaps(Arrays.asList("a", null), Collections.singletonMap("k", null), 7);

  @Test
  @Tag("CC-1")
  void nullsSurviveTheStoreAndTheWire() {
    assertEquals(GAPS, Versions.upgraded(GAPS, Gaps.class));
    assertEquals(GAPS, Versions.sent(GAPS, Gaps.class));
    assertEquals(new Last(7), Versions.sent(GAPS, Last.class));
  }

  @Test
  @Tag("CC-2")
  void queuesAndEnumCollectionsKeepTheirKind() {
    var json = plain(Week.class);
    String text = "{\"jobs\":[\"b\",\"a\",\"b\"],\"days\":[\"FRIDAY\"],\"hours\":{\"MONDAY\":8}}";
    Week week = (Week) json.readState(text);
    assertEquals(text, json.writeState(week));
    assertEquals(week, Versions.sent(week, Week.class));
    assertEquals(week, json.snapshot(week, false).orElseThrow().copy());
    assertFails(
        IllegalArgumentException.class,
        "plain queue",
        () -> json.writeState(new Week(new PriorityQueue<>(), week.days, week.hours)));
  }

  @Test
  @Tag("DU-61")
  void changedValueIsUnreadableUnlessRelease13HasAcceptedTheRecord() {
    String text = "{\"address\":\"Ada\"}";
    assertFails(
        UnreadableStateException.class,
        "@FromFields",
        () -> stored(Mail.class, Lowered.class).readState(text));
    var upgraded =
        plain(Lowered.class)
            .withHistory(
                List.of(
                    Versions.withoutMarks(Mail.class),
                    Versions.withoutMarks(Lowered.class),
                    plain(Lowered.class).schema()));
    assertEquals(new Lowered("ada", 0), upgraded.readState(text));
  }

  @Test
  @Tag("DU-61")
  void randomDefaultIsStoredAndNeverReplayed() {
    String text = "{\"address\":\"ada\"}";
    var json = stored(Mail.class, Invited.class);
    assertTrue(json.loadState(text).writer().hasUnstoredDefaults());
    assertFails(
        UnreadableStateException.class, "at each read", () -> json.values().readRepeatably(text));
    assertEquals(
        new Lowered("ada", 0), stored(Mail.class, Lowered.class).values().readRepeatably(text));
  }

  @Test
  @Tag("DU-64")
  void valuesOfTimeoutsMayBeRecordsAndMayBeRenamed() {
    var json = plain(Long.class);
    Map<String, Object> values = Map.of("name", Cause.LATE, "content", GAPS);
    assertEquals(values, json.readValues(json.writeValues(values)));
    assertEquals(
        Optional.of(Cause.LATE),
        json.renamedConstant(StoredValuesTest.class.getName() + "$Reason", "UNPAID"));
  }
}
