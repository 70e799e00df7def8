package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.plain;
import static dev.talma.codec.format.Versions.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.talma.codec.Converters;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.codec.format.types.UnwritableException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// The zone of a time and the comparator of a collection belong to the value of a bean's field.
@Tag("CC-13")
class ZonesAndComparatorsTest {
  private static final String PATTERN = "yyyy-MM-dd'T'HH:mm:ssXXX";
  private static final OffsetDateTime TOKYO = OffsetDateTime.parse("2030-01-01T01:00+09:00");

  static class Times {
    public OffsetDateTime plain;
    public ZonedDateTime zoned;

    @JsonFormat(pattern = PATTERN)
    public OffsetDateTime withOffset;

    @JsonFormat(pattern = PATTERN, timezone = "UTC")
    public OffsetDateTime inUtc;

    @JsonFormat(shape = JsonFormat.Shape.NUMBER)
    public ZonedDateTime asNumber;
  }

  static class Sorted {
    public TreeSet<String> names;
    public Map<String, String> headers;
    public Queue<Integer> jobs;
    private Set<String> byLength = byLength(Set.of());

    public Set<String> getByLength() {
      return byLength;
    }

    public void setByLength(Set<String> all) {
      byLength = byLength(all);
    }

    private static Set<String> byLength(Set<String> all) {
      return sorted(Comparator.comparingInt(String::length), all);
    }
  }

  record Ranking(TreeSet<String> names) {
    Ranking {
      Objects.requireNonNull(names);
    }
  }

  record Restoring(TreeSet<String> names) {
    Restoring {
      names = sorted(Comparator.reverseOrder(), names);
    }
  }

  @SuppressWarnings("NonApiType") // Jackson converts a component only if it has this class
  private static TreeSet<String> sorted(Comparator<String> order, Set<String> all) {
    var set = new TreeSet<>(order);
    set.addAll(all);
    return set;
  }

  @BeforeEach
  void turnOn() {
    Converters.useJackson(
        JsonMapper.builder().defaultTimeZone(TimeZone.getTimeZone("America/Lima")).build());
  }

  @AfterEach
  void turnOff() {
    JacksonSwitch.turnOff();
  }

  private static <T> T with(T bean, Consumer<T> change) {
    change.accept(bean);
    return bean;
  }

  private static void assertRejectedUnlessItIsAResult(String part, Object value) {
    JsonTranslator json = plain(value.getClass());
    assertFails(IllegalArgumentException.class, part, () -> json.snapshot(value, false));
    assertFails(IllegalArgumentException.class, part, () -> json.values().write(value));
    assertFails(UnwritableException.class, part, () -> sent(value, value.getClass()));
    String result = json.values().forResults().write(value);
    assertEquals(value.getClass(), json.values().readRepeatably(result).getClass());
  }

  @Test
  void zoneInTheTextComesBack() {
    var times = new Times();
    times.plain = TOKYO;
    times.zoned = ZonedDateTime.parse("2030-07-01T12:00+02:00[Europe/Berlin]");
    times.withOffset = TOKYO;
    times.inUtc = TOKYO.withOffsetSameInstant(ZoneOffset.UTC);
    assertEquals(GeneratedBean.dump(times), GeneratedBean.dump(sent(times, Times.class)));
  }

  @Test
  void timeWhoseFormatHasAnotherZoneIsRejected() {
    assertRejectedUnlessItIsAResult(
        "Times.inUtc. Convert the time to the zone Z", with(new Times(), it -> it.inUtc = TOKYO));
    assertRejectedUnlessItIsAResult(
        "Times.asNumber", with(new Times(), it -> it.asNumber = TOKYO.toZonedDateTime()));
  }

  @Test
  void collectionThatLosesItsOrderIsRejected() {
    TreeSet<String> reversed = sorted(Comparator.reverseOrder(), Set.of("a", "bb"));
    assertRejectedUnlessItIsAResult("Sorted.names", with(new Sorted(), it -> it.names = reversed));
    assertRejectedUnlessItIsAResult(
        "Sorted.byLength", with(new Sorted(), it -> it.byLength = reversed));
    assertRejectedUnlessItIsAResult(
        "Sorted.headers",
        with(new Sorted(), it -> it.headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER)));
    assertRejectedUnlessItIsAResult(
        "Sorted.jobs", with(new Sorted(), it -> it.jobs = new PriorityQueue<>(List.of(2, 1))));
    assertRejectedUnlessItIsAResult("TreeSet", new Ranking(reversed));
  }

  @Test
  void collectionThatGetsItsOrderBackIsAccepted() {
    var bean = new Sorted();
    bean.names = sorted(Comparator.naturalOrder(), Set.of("b", "a"));
    bean.setByLength(Set.of("aaa", "b"));
    var read = (Sorted) sent(bean, Sorted.class);
    read.byLength.add("cc");
    assertEquals(List.of("b", "cc", "aaa"), List.copyOf(read.byLength));

    var restoring = new Restoring(new TreeSet<>(Set.of("a", "b")));
    assertEquals("b", ((Restoring) sent(restoring, Restoring.class)).names.first());
    assertTrue(plain(Restoring.class).snapshot(restoring, false).isPresent());
  }

  static class Slot {
    @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss", timezone = "Europe/Berlin")
    public ZonedDateTime at;
  }

  static class RepairedSlot {
    @JsonFormat(
        pattern = "yyyy-MM-dd HH:mm:ss",
        timezone = "Europe/Berlin",
        without = JsonFormat.Feature.WRITE_DATES_WITH_ZONE_ID)
    public ZonedDateTime at;
  }

  @Test
  void adviceForAZonedTimeWithAPatternKeepsTheTime() {
    var time = ZonedDateTime.parse("2026-03-04T00:30:07+01:00[Europe/Berlin]");
    Versions.assertFails(
        IllegalArgumentException.class,
        "WRITE_DATES_WITH_ZONE_ID to the @JsonFormat of at",
        () -> plain(Slot.class).writeState(with(new Slot(), it -> it.at = time)));
    var slot = with(new RepairedSlot(), it -> it.at = time);
    assertEquals(time, ((RepairedSlot) sent(slot, RepairedSlot.class)).at);
  }

  record Trimming(String title, TreeSet<String> names) {
    Trimming {
      title = title.strip();
    }
  }

  @Test
  void constructorThatOnlyTrimsAStringRestoresNoComparator() {
    var value = new Trimming("all", sorted(Comparator.reverseOrder(), Set.of("a", "b")));
    Versions.assertFails(
        IllegalArgumentException.class,
        "sort the entries again",
        () -> plain(Trimming.class).writeState(value));
  }
}
